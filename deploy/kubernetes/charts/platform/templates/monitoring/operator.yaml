{{- /* For a cluster's own monitoring: monitors and rules for Prometheus Operator, and dashboards for Grafana's sidecar. */}}

{{- /*
(list $ QUERY): the query with the mesh's namespace in each selector, because a shared Prometheus has other gateways, StatefulSets and .NET programs.
The tokens are strings, ranges, groupings, calls and words. A word that is no keyword, number or variable is a metric.
*/}}
{{- define "platform.scoped" }}
{{- $scope := printf "namespace=%q" (first .).Values.namespace }}
{{- range regexFindAll `(?s)"[^"]*"|\[[^\]]*\]|(\w+\s+)?\b(by|without)\s*\([^)]*\)|\b(on|ignoring|group_left|group_right)\s*\([^)]*\)|\w+\s*\(|[$\w]+(\{[^}]*\})?|.` (last .) -1 }}
{{- if or (not (regexMatch `^[a-zA-Z]\w*(\{|$)` .)) (has . (list "and" "or" "unless" "bool" "offset" "group_left" "group_right" "instance")) }}{{ . }}
{{- else if contains "{" . }}{{ regexReplaceAll `^(\w+)\{` . (print "${1}{" $scope ", ") }}
{{- else }}{{ . }}{{ print "{" $scope "}" }}
{{- end }}
{{- end }}
{{- end }}

{{- if include "platform.usesOperator" . }}
{{- $prometheus := .Values.monitoring.prometheus }}{{ $namespace := .Values.namespace }}
{{- $metadata := dict "namespace" $namespace "labels" ($prometheus.labels | default dict) }}
{{- $ports := dict "game-server" "telemetry" "mesh-coordinator" "http" "gateway" "telemetry" }}
{{- if .Values.database.replicas }}{{ $_ := set $ports "cockroachdb" "http" }}{{ end }}
{{- range $role, $port := $ports }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{ set $metadata "name" $role | toJson }}
spec:
  selector: { matchLabels: {{ include "platform.label" $role }} }
  podMetricsEndpoints:
    - port: {{ $port }}
      interval: 15s
      {{- if eq $role "cockroachdb" }}
      path: /_status/vars
      scheme: https
      tlsConfig: { insecureSkipVerify: true }
      {{- end }}
      relabelings:
        - { action: replace, targetLabel: job, replacement: {{ $role }} }
        - { action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
{{- end }}

{{- $groups := concat (.Files.Get "files/monitoring/alerts.yml" | fromYaml).groups (.Files.Get "files/monitoring/cluster.yml" | fromYaml).groups }}
{{- range $groups }}{{ range .rules }}
{{- $_ := set . "expr" (include "platform.scoped" (list $ .expr)) }}
{{- $_ := set . "labels" (set (.labels | default dict) "namespace" $namespace) }}
{{- end }}{{ end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{ set $metadata "name" "planetary-survival" | toJson }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}

{{- /* kube-prometheus lets its Prometheus find pods only in the namespaces that grant it. */}}
{{ include "platform.object" (list $ "ops" "rbac.authorization.k8s.io/v1/Role" "mesh-discovery") }}
rules: [{ apiGroups: [""], resources: [pods], verbs: [get, list, watch] }]
{{ include "platform.object" (list $ "ops" "rbac.authorization.k8s.io/v1/RoleBinding" "mesh-discovery") }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: mesh-discovery }
subjects: [{ kind: ServiceAccount, name: {{ quote $prometheus.serviceAccount }}, namespace: {{ include "platform.otherPrometheus" . }} }]

{{- /* Two meshes may share one Grafana, so names and ids have the namespace. An id has at most 40 characters. */}}
{{- range $path, $_ := .Files.Glob "files/monitoring/grafana/dashboards/*.json" }}
{{- $dashboard := $.Files.Get $path | fromJson }}{{ $name := printf "%s-%s" $namespace (base $path | trimSuffix ".json") }}
{{- range $dashboard.panels }}{{ range .targets }}{{ $_ := set . "expr" (include "platform.scoped" (list $ .expr)) }}{{ end }}{{ end }}
{{- range $dashboard.templating.list }}
{{- if eq .type "query" }}{{ $_ := set . "query" (include "platform.scoped" (list $ .query)) }}{{ end }}
{{- end }}
{{- $_ := set $dashboard "uid" (printf "%s-%s" $dashboard.uid (sha256sum $namespace | trunc 8)) }}
{{- $_ := set $dashboard "title" (printf "%s (%s)" $dashboard.title $namespace) }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{ dict "name" $name "namespace" $.Values.monitoringNamespace "labels" $.Values.monitoring.dashboardLabels | toJson }}
data: {{ dict (print $name ".json") (toJson $dashboard) | toJson }}
{{- end }}
{{- end }}
