{{- /*
Game servers are only ever added here: the leading coordinator empties one before it gives it back. Utilisation is in percent of what a pod asks for.
An autoscaler overlooks a tenth, so slow ticks ask for a fifth more servers. More coordinators bear no more load: their number is only held.
*/}}
{{- define "platform.scaling" }}
game-server:
  kind: StatefulSet
  utilisation: { cpu: 70, memory: 75 }
  queries:
    - { name: players, type: AverageValue, threshold: 40, query: sum(active_players) }
    - { name: ticks, type: Value, threshold: 1, query: "1.2 * (avg(avg_over_time(server_fps_avg[1m])) < bool 88)" }
  down: { selectPolicy: Disabled }
mesh-coordinator:
  kind: StatefulSet
  utilisation: { cpu: 70 }
  down: { selectPolicy: Disabled }
gateway:
  kind: Deployment
  utilisation: { cpu: 70 }
  down: { stabilizationWindowSeconds: 600, policies: [{ type: Pods, value: 1, periodSeconds: 120 }] }
{{- end }}
{{- range $role, $rule := include "platform.scaling" . | fromYaml }}
{{- $pods := get $.Values.scaling $role | default (dict "min" $.Values.coordinators "max" $.Values.coordinators) }}
{{- $behavior := dict "scaleUp" (dict "stabilizationWindowSeconds" 60) "scaleDown" $rule.down }}
{{- if eq $.Values.scaling.provider "keda" }}
{{ include "platform.object" (list $ $role "keda.sh/v1alpha1/ScaledObject") }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: {{ $rule.kind }}, name: {{ $role }} }
  minReplicaCount: {{ $pods.min }}
  maxReplicaCount: {{ $pods.max }}
  advanced: { horizontalPodAutoscalerConfig: { behavior: {{ toJson $behavior }} } }
  triggers:
    {{- range $what, $percent := $rule.utilisation }}
    - { type: {{ $what }}, metricType: Utilization, metadata: { value: "{{ $percent }}" } }
    {{- end }}
    {{- range $rule.queries }}
    - type: prometheus
      name: {{ .name }}
      metricType: {{ .type }}
      metadata:
        {{- if include "platform.usesOperator" $ }}
        serverAddress: {{ $.Values.monitoring.prometheus.url | default (printf "http://prometheus-operated.%s:9090" (include "platform.otherPrometheus" $)) }}
        query: {{ include "platform.scoped" (list $ .query) | quote }}
        {{- else }}
        serverAddress: http://prometheus.{{ $.Values.monitoringNamespace }}:9090/prometheus
        query: {{ quote .query }}
        {{- end }}
        threshold: "{{ .threshold }}"
    {{- end }}
{{- else }}
{{ include "platform.object" (list $ $role "autoscaling/v2/HorizontalPodAutoscaler") }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: {{ $rule.kind }}, name: {{ $role }} }
  minReplicas: {{ $pods.min }}
  maxReplicas: {{ $pods.max }}
  behavior: {{ toJson $behavior }}
  metrics:
    {{- range $what, $percent := $rule.utilisation }}
    - { type: Resource, resource: { name: {{ $what }}, target: { type: Utilization, averageUtilization: {{ $percent }} } } }
    {{- end }}
{{- end }}
{{- end }}
