{{- /* (list $ ROLE NAMESPACE RULES): gives a role rights in a namespace, or in the whole cluster if that is empty. */}}
{{- define "platform.role" }}
{{- $role := index . 1 }}{{ $space := index . 2 }}{{ $kind := empty $space | ternary "ClusterRole" "Role" }}
{{- $name := empty $space | ternary (print (first .).Values.namespace "-" $role) $role }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata: { name: {{ $name }}{{ with $space }}, namespace: {{ . }}{{ end }} }
rules: {{- toYaml (last .) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata: { name: {{ $name }}{{ with $space }}, namespace: {{ . }}{{ end }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $name }} }
subjects: [{ kind: ServiceAccount, name: {{ $role }}, namespace: {{ include "platform.namespace" . }} }]
{{- end }}
{{- range $role := include "platform.roles" . | splitList " " }}
{{- $rules := get ($.Files.Get "files/rights.yaml" | fromYaml) $role }}
{{ include "platform.object" (list $ $role "v1/ServiceAccount") }}
  {{- /* Argo CD runs the hook that backs up before it applies anything else. */}}
  {{- $isHook := and (eq $role "ops") (not $.Values.found.cluster) }}
  {{- with merge ($isHook | ternary (dict "helm.sh/hook" "pre-install,pre-upgrade") dict) (get $.Values.accounts $role | default dict) }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: {{ or $rules (and (eq $role "game-server") (include "platform.readsNodes" $)) | empty | not }}
{{- with $.Values.pullSecrets }}
imagePullSecrets: [{{ range . }}{ name: {{ . }} }, {{ end }}]
{{- end }}
{{- if $rules }}
{{- range compact (list $.Values.namespace (eq $role "prometheus" | ternary $.Values.monitoringNamespace "")) }}
{{- include "platform.role" (list $ $role . $rules) }}
{{- end }}
{{- end }}
{{- end }}
{{- if include "platform.readsNodes" . }}
{{- include "platform.role" (list $ "game-server" "" (fromYamlArray "[{ apiGroups: [''], resources: [nodes], verbs: [get] }]")) }}
{{- end }}
{{- if include "platform.runs" (list $ "prometheus") }}
{{- $rules := fromYamlArray "[{ apiGroups: [''], resources: [nodes, nodes/metrics], verbs: [get, list, watch] }]" }}
{{- include "platform.role" (list $ "prometheus" "" $rules) }}
{{- end }}
