{{- /* (list $ ROLE NAMESPACE RULES) */}}
{{- define "platform.role" }}
{{- $role := index . 1 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: {{ $role }}, namespace: {{ index . 2 }} }
rules: {{- toYaml (last .) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: {{ $role }}, namespace: {{ index . 2 }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role }} }
subjects: [{ kind: ServiceAccount, name: {{ $role }}, namespace: {{ include "platform.namespace" . }} }]
{{- end }}
{{- define "platform.rights" }}
mesh-coordinator:
  - { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [game-server], verbs: [get, patch] }
  - { apiGroups: [""], resources: [pods], verbs: [watch] }
prometheus:
  - { apiGroups: [""], resources: [pods], verbs: [list, watch] }
kube-state-metrics:
  - { apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list, watch] }
  - { apiGroups: [apps], resources: [deployments, statefulsets], verbs: [list, watch] }
  - { apiGroups: [batch], resources: [cronjobs], verbs: [list, watch] }
fluent-bit:
  - { apiGroups: [""], resources: [pods], verbs: [get] }
{{- end }}
{{- range $role := include "platform.roles" . | splitList " " }}
{{- $rules := get (include "platform.rights" $ | fromYaml) $role }}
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
{{- $onNodes := dict }}
{{- if include "platform.readsNodes" . }}{{ $_ := set $onNodes "game-server" "{ apiGroups: [''], resources: [nodes], verbs: [get] }" }}{{ end }}
{{- if include "platform.runs" (list $ "prometheus") }}
{{- $_ := set $onNodes "prometheus" "{ apiGroups: [''], resources: [nodes, nodes/metrics], verbs: [get, list, watch] }" }}
{{- end }}
{{- range $role, $rule := $onNodes }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: {{ $.Values.namespace }}-{{ $role }} }
rules: [{{ $rule }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: {{ $.Values.namespace }}-{{ $role }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $.Values.namespace }}-{{ $role }} }
subjects: [{ kind: ServiceAccount, name: {{ $role }}, namespace: {{ include "platform.namespace" (list $ $role) }} }]
{{- end }}
