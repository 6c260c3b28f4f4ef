{{- /* Each secret has the role whose namespace it is in, the keys that the chart generates, and those that the operator gives. */}}
{{- $apiKeys := list }}{{ range .Values.services }}{{ $apiKeys = append $apiKeys (print . "-api-key") }}{{ end }}
{{- $secrets := dict
  "mesh-secrets" (dict "role" "ops" "generated" (concat (include "platform.meshKeys" . | fromYamlArray) $apiKeys) "given" (list "database-licence"))
  "monitoring-secrets" (dict "role" "grafana" "generated" (list "grafana-password") "given" (list "slack-url" "pagerduty-key")) }}
{{- if include "platform.usesOperator" . }}{{ $_ := set $secrets "monitoring-secrets" (dict "role" "grafana") }}{{ end }}
{{- range $apiKeys }}
{{- if eq (include "platform.secretOfApiKey" (list $ .)) . }}{{ $_ := set $secrets . (dict "role" "ops" "generated" (list .)) }}{{ end }}
{{- end }}

{{- $provider := .Values.secrets.provider }}
{{- range $name, $secret := $secrets }}
{{- $data := dict }}
{{- if eq $provider "helm" }}
{{- /* Without a cluster no key is generated: each rendering would give another. */}}
{{- range $secret.generated }}{{ $_ := set $data . (empty $.Values.found.cluster | ternary "" (randAlphaNum 48 | b64enc)) }}{{ end }}
{{- range $secret.given }}{{ $_ := set $data . "" }}{{ end }}
{{- else if $secret.generated }}
{{- /* One missing property fails a whole ExternalSecret, so each optional key has its own, named after it. The others must outlive theirs. */}}
{{- $targets := dict $name $secret.generated }}
{{- range $secret.given }}{{ if not (has . $.Values.secrets.omit) }}{{ $_ := set $targets . (list .) }}{{ end }}{{ end }}
{{- range $target, $keys := $targets }}
{{ include "platform.object" (list $ $secret.role "external-secrets.io/v1/ExternalSecret" $target) }}
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: {{ $.Values.namespace }} }
  target: { name: {{ $target }}, creationPolicy: {{ eq $target $name | ternary "Orphan" "Owner" }} }
  data:
    {{- range $keys }}
    - { secretKey: {{ . }}, remoteRef: { key: {{ quote $.Values.secrets.key }}, property: {{ . }} } }
    {{- end }}
{{- end }}
{{- end }}
{{- include "platform.keptSecret" (list $ $secret.role $name $data) }}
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
