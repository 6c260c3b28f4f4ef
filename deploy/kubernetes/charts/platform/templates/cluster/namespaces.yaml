{{- /*
A hook creates a missing namespace, so no revision lists it. One that exists is left alone, unless release 1.2 or an earlier one created it.
Helm itself creates the release's. The node exporter and Fluent Bit have to see their node. All other pods would pass as restricted.
*/}}
{{- range $name, $profile := dict .Values.namespace "restricted" .Values.monitoringNamespace "privileged" }}
{{- $live := lookup "v1" "Namespace" "" $name }}
{{- $isMissing := and (not $live) (dig "createNamespaces" true (omit $.Values)) (not (and $.Values.found.cluster (eq $name $.Release.Namespace))) }}
{{- /*
Helm deletes a namespace that the last revision listed and this one does not, if another tool has removed its annotations. So a ConfigMap records that it
is listed.
*/}}
{{- $isListed := include "platform.owns" (list $ $live) }}{{ $record := print $.Release.Name "-owns-namespace" }}
{{- if not (dig "metadata" "annotations" "helm.sh/resource-policy" "" $live) }}
{{- $isListed = or $isListed (include "platform.owns" (list $ (lookup "v1" "ConfigMap" $name $record))) }}
{{- end }}
{{- if $isListed }}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $record }}, namespace: {{ $name }} }
{{- end }}
{{- if or $isMissing $isListed }}
---
apiVersion: v1
kind: Namespace
metadata:
  name: {{ $name }}
  labels: { pod-security.kubernetes.io/enforce: {{ $profile }} }
  annotations:
    {{- include "platform.kept" $ | nindent 4 }}
    {{- if and $isMissing $.Values.found.cluster }}
    {{- /* The default policy would first delete a namespace that has appeared meanwhile. */}}
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-2"
    helm.sh/hook-delete-policy: hook-failed
    {{- end }}
{{- end }}
{{- end }}
