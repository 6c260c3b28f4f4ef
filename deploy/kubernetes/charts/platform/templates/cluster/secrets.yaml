{{- $provider := .Values.secrets.provider }}
{{- if ne $provider "helm" }}
{{- range $name, $secret := include "platform.secrets" . | fromYaml }}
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
---
apiVersion: external-secrets.io/v1
kind: ClusterSecretStore
metadata: { name: {{ .Values.namespace }} }
spec:
  conditions: [{ namespaces: [{{ .Values.namespace }}, {{ .Values.monitoringNamespace }}] }]
  provider:
    {{ $provider }}: {{ get .Values.secrets.stores $provider | required "platform.secrets.provider must be helm or one of platform.secrets.stores." | toJson }}
{{- end }}
