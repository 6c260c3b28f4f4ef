{{- /*
A job adds the keys that are missing, so no revision or rendered file has one, and no tool that applies the chart owns their secrets.
It is no hook, which kubectl does not know: pods wait for their secrets. A job cannot be changed, so each has another name.
*/}}
{{- $namespace := .Values.namespace }}{{ $args := list }}{{ $names := dict $namespace list }}{{ $secrets := dict }}
{{- if eq .Values.secrets.provider "helm" }}{{ $secrets = include "platform.secrets" . | fromYaml }}{{ end }}
{{- if include "platform.storesBackups" . }}
{{- $_ := set $secrets "backup-store" (dict "role" "ops" "generated" (list "password")) }}
{{- end }}
{{- range $name, $secret := $secrets }}
{{- $space := include "platform.namespace" (list $ $secret.role) }}
{{- $args = append $args (printf "--keys=%s/%s=%s" $space $name (join "," $secret.generated)) }}
{{- $_ := set $names $space (append (get $names $space | default list) $name) }}
{{- end }}
{{- if eq .Values.certificates.provider "helm" }}
{{- range $name, $one := include "platform.certificates" . | fromYaml }}
{{- $args = append $args (printf "--certificate=%s=%s" $name (prepend $one.names $one.user | join ",")) }}
{{- $_ := set $names $namespace (concat (get $names $namespace) (list "internal-authority" $name) | uniq) }}
{{- end }}
{{- end }}
{{- if $args }}
{{- range $space, $own := $names }}
{{- $rules := list (dict "apiGroups" (list "") "resources" (list "secrets") "resourceNames" $own "verbs" (list "get" "create" "patch")) }}
{{- if eq $space $namespace }}{{ $rules = concat $rules (include "platform.rightsForKeys" $ | fromYamlArray) }}{{ end }}
{{- include "platform.role" (list $ "ops-keys" $space $rules) }}
{{- end }}
{{- $pod := include "platform.pod" (list $ "ops-keys") }}{{ $container := include "platform.container" (list $ "ops") }}
{{- $mark := list $pod $container $args .Values.pullSecrets .Release.Revision | toJson | sha256sum | trunc 8 }}
{{ include "platform.object" (list $ "ops-keys" "batch/v1/Job" (print "ops-keys-" $mark)) }}
spec:
  backoffLimit: 10
  template:
    {{- $pod | nindent 4 }}
      automountServiceAccountToken: true
      restartPolicy: Never
      containers: {{- $container | nindent 8 }}
          args: {{- concat (list "secrets" (print "--namespace=" $namespace)) $args | toYaml | nindent 12 }}
{{- end }}

{{- /* To tell a world from a new installation. */}}
{{- define "platform.rightsForKeys" }}
- { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list] }
- { apiGroups: [""], resources: [serviceaccounts], resourceNames: [ops-keys], verbs: [get, patch] }
{{- end }}
