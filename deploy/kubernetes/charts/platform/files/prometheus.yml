global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [alerts.yml, cluster.yml]
alerting:
  alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }]
scrape_configs:
{{- range $role, $port := dict "game-server" 8081 "mesh-coordinator" 8080 "gateway" 8081 "cockroachdb" 8080 "kube-state-metrics" 8080 "node-exporter" 29100 }}
  - job_name: {{ $role }}
    {{- if eq $role "cockroachdb" }}
    # Pods are asked by their addresses, which no certificate names.
    scheme: https
    tls_config: { insecure_skip_verify: true }
    metrics_path: /_status/vars
    {{- end }}
    kubernetes_sd_configs:
      - role: pod
        namespaces: { names: [{{ include "platform.namespace" (list $ $role) }}] }
        selectors: [{ role: pod, label: "planetary-survival/role={{ $role }}" }]
    relabel_configs:
      - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;{{ $port }}", action: keep }
      - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
{{- end }}
  # Only for the free space of our volumes. A kubelet's certificate is often self-signed.
  - job_name: kubelet
    scheme: https
    tls_config: { insecure_skip_verify: true }
    authorization: { credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token }
    kubernetes_sd_configs: [{ role: node }]
    metric_relabel_configs:
      - { source_labels: [__name__, namespace], regex: "kubelet_volume_stats_.+;({{ .Values.namespace }}|{{ .Values.monitoringNamespace }})", action: keep }
