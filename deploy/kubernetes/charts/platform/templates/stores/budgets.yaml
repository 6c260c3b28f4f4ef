{{- range compact (list (and (not (.Values.external).cache) "redis") (and .Values.database.replicas "cockroachdb")) }}
{{ include "platform.object" (list $ . "policy/v1/PodDisruptionBudget" (print . "-budget")) }}
spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow, selector: { matchLabels: {{ include "platform.label" . }} } }
{{- end }}
