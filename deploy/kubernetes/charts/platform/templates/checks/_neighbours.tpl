{{/* Like _changes.tpl, for what others have put into the cluster. */}}
{{- define "platform.checkNeighbours" }}
{{- $namespace := .Values.monitoringNamespace }}{{ $roles := list }}{{ $taken := list }}
{{- range include "platform.roles" . | splitList " " }}
{{- if eq (include "platform.namespace" (list $ .)) $namespace }}{{ $roles = append $roles . }}{{ end }}
{{- end }}
{{- range concat ((lookup "v1" "ServiceAccount" $namespace "").items | default list) ((lookup "v1" "Service" $namespace "").items | default list) }}
{{- if and (has .metadata.name $roles) (not (dig "metadata" "labels" "planetary-survival/role" "" .)) (not (include "platform.owns" (list $ .))) }}
{{- $taken = append $taken .metadata.name }}
{{- end }}
{{- end }}
{{- with $taken }}

The namespace {{ $namespace }} has its own {{ uniq . | join ", " }}. To use your monitoring, set platform.monitoring.provider to prometheus-operator.
To run the chart's beside it, set platform.monitoringNamespace to another name.
{{- end }}
{{- $profile := dig "metadata" "labels" "pod-security.kubernetes.io/enforce" "privileged" (lookup "v1" "Namespace" "" $namespace) }}
{{- range list "node-exporter" "fluent-bit" }}
{{- if and (has . $roles) (ne $profile "privileged") }}
{{- include "platform.warn" (list $ (printf "%s cannot start in %s, which enforces the %s pod security profile. Add it to platform.monitoring.omit." . $namespace $profile)) }}
{{- end }}
{{- end }}
{{- $ports := values (.Values.front.nodePorts | default dict) | compact | toStrings }}
{{- range $service := and $ports (lookup "v1" "Service" "" "").items }}
{{- range $service.spec.ports }}
{{- if and (has (toString .nodePort) $ports) (not (include "platform.owns" (list $ $service))) }}

The Service {{ $service.metadata.namespace }}/{{ $service.metadata.name }} has the node port {{ .nodePort }}. Choose another in platform.front.nodePorts.
{{- end }}
{{- end }}
{{- end }}
{{- if and (include "platform.usesOperator" .) (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Prometheus") }}
{{- $wanted := list }}{{ $labels := .Values.monitoring.prometheus.labels | default dict }}
{{- range (lookup "monitoring.coreos.com/v1" "Prometheus" (include "platform.otherPrometheus" .) "").items }}
{{- $selector := merge dict (dig "podMonitorSelector" "matchLabels" dict .spec) (dig "ruleSelector" "matchLabels" dict .spec) }}
{{- $wanted = append $wanted (deepEqual (merge dict $selector $labels) $labels | ternary "" (toJson $selector)) }}
{{- end }}
{{- if not $wanted }}
{{- include "platform.warn" (list . (printf "There is no Prometheus in %s, and no other may scrape the mesh. Set platform.monitoring.prometheus.namespace." (include "platform.otherPrometheus" .))) }}
{{- else if not (has "" $wanted) }}
{{- include "platform.warn" (list . (print "Your Prometheus ignores the mesh's monitors and rules. Set platform.monitoring.prometheus.labels to " (first $wanted) ".")) }}
{{- end }}
{{- end }}
{{- end }}
