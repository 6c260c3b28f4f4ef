{{- if include "platform.runs" (list $ "prometheus") }}
{{- if include "platform.exceeds" (list (regexReplaceAll `([KMGTP])i?B$` .Values.monitoring.retentionSize "${1}i") .Values.sizes.prometheus.storage) }}
{{- include "platform.warn" (list . "Prometheus can fill its volume. Set platform.monitoring.retentionSize below platform.sizes.prometheus.storage.") }}
{{- end }}
{{- $settings := tpl (.Files.Get "files/prometheus.yml") . }}{{ $rules := (.Files.Glob "files/monitoring/{alerts,cluster}.yml").AsConfig }}
{{ include "platform.object" (list $ "prometheus" "v1/ConfigMap") }}
data:
  {{- dict "prometheus.yml" $settings | toYaml | nindent 2 }}
  {{- $rules | nindent 2 }}
{{ include "platform.service" (list $ "prometheus" 9090) }}
{{ include "platform.workload" (list $ "prometheus" 1 $settings $rules) }}
          args:
            - --config.file=/files/prometheus.yml
            - --storage.tsdb.path=/data
            - --storage.tsdb.retention.time=30d
            - --storage.tsdb.retention.size={{ .Values.monitoring.retentionSize }}
            - --web.external-url=https://monitoring.{{ .Values.domain }}/prometheus/
          ports: [{ name: http, containerPort: 9090 }]
          readinessProbe: { httpGet: { path: /prometheus/-/ready, port: http } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }]
      volumes: [{ name: files, configMap: { name: prometheus } }]
{{- end }}
