{{- /* By the role in whose namespace they lie: what can be drawn, and what only others can give. */}}
{{- define "platform.secrets" }}
mesh-secrets:
  role: ops
  drawn: [mesh-secret, ticket-secret, account-keys, database-password, cache-password, backup-key
    {{- range .Values.services }}, {{ . }}-api-key{{ end }}]
  given: [database-licence]
monitoring-secrets: { role: grafana, drawn: [grafana-password], given: [slack-url, pagerduty-key] }
{{- end }}
{{- $provider := .Values.secrets.provider }}
{{- range $name, $secret := include "platform.secrets" . | fromYaml }}
{{- if eq $provider "helm" }}
{{- $kept := (lookup "v1" "Secret" (include "platform.namespace" (list $ $secret.role)) $name).data | default dict }}
{{ include "platform.object" (list $ $secret.role "v1/Secret" $name) }}
  annotations: { helm.sh/resource-policy: keep }
data:
  {{- range $secret.drawn }}
  {{ . }}: {{ or (get $kept .) (and (include "platform.installs" $) (randAlphaNum 48 | b64enc)) | quote }}
  {{- end }}
  {{- range $secret.given }}
  {{ . }}: {{ get $kept . | quote }}
  {{- end }}
{{- else }}
{{- /* One missing property fails a whole ExternalSecret, so each optional key has its own, named after it. */}}
{{- $targets := dict $name $secret.drawn }}
{{- range $secret.given }}{{ if not (has . $.Values.secrets.omit) }}{{ $_ := set $targets . (list .) }}{{ end }}{{ end }}
{{- range $target, $keys := $targets }}
{{ include "platform.object" (list $ $secret.role "external-secrets.io/v1/ExternalSecret" $target) }}
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: {{ $.Values.namespace }} }
  target: { name: {{ $target }}, creationPolicy: Owner }
  data:
    {{- range $keys }}
    - { secretKey: {{ . }}, remoteRef: { key: {{ $.Values.secrets.key }}, property: {{ . }} } }
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if ne $provider "helm" }}
---
apiVersion: external-secrets.io/v1
kind: ClusterSecretStore
metadata: { name: {{ .Values.namespace }} }
spec:
  conditions: [{ namespaces: [{{ .Values.namespace }}, {{ .Values.monitoringNamespace }}] }]
  provider:
    {{ $provider }}: {{ get .Values.secrets.stores $provider | required "platform.secrets.provider must be helm or one of platform.secrets.stores." | toJson }}
{{- end }}
