{{- if include "platform.runs" (list $ "grafana") }}
{{- $folders := dict "dashboards" "dashboards" "providers" "provisioning/dashboards" "datasources" "provisioning/datasources" }}
{{- range $name, $folder := $folders }}
{{ include "platform.object" (list $ "grafana" "v1/ConfigMap" (print "grafana-" $name)) }}
data: {{- ($.Files.Glob (printf "files/monitoring/grafana/%s/*" $folder)).AsConfig | nindent 2 }}
{{- end }}
{{ include "platform.service" (list $ "grafana" 3000) }}
{{ include "platform.workload" (list $ "grafana" 1 (.Files.Glob "files/monitoring/grafana/provisioning/*/*").AsConfig) }}
          env:
            - { name: DASHBOARDS, value: /files/dashboards }
            - { name: PROMETHEUS_URL, value: "http://prometheus:9090/prometheus" }
            - { name: PROMETHEUS_INTERVAL, value: 15s }
            - { name: GF_PATHS_PROVISIONING, value: /files/provisioning }
            - { name: GF_SERVER_ROOT_URL, value: "https://monitoring.{{ .Values.domain }}/grafana/" }
            - { name: GF_SERVER_SERVE_FROM_SUB_PATH, value: "true" }
            - { name: GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH, value: /files/dashboards/cluster.json }
            - { name: GF_ANALYTICS_REPORTING_ENABLED, value: "false" }
            - { name: GF_PLUGINS_PREINSTALL_DISABLED, value: "true" }
            {{- /* Whoever gets here has shown a key to the gateway, and may look. */}}
            - { name: GF_AUTH_ANONYMOUS_ENABLED, value: "true" }
            - { name: GF_SECURITY_ADMIN_PASSWORD, valueFrom: { secretKeyRef: { name: monitoring-secrets, key: grafana-password } } }
          ports: [{ name: http, containerPort: 3000 }]
          readinessProbe: { httpGet: { path: /api/health, port: http } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/grafana }
            - { name: tmp, mountPath: /tmp }
            {{- range $name, $folder := $folders }}
            - { name: {{ $name }}, mountPath: /files/{{ $folder }} }
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- range $name, $_ := $folders }}
        - { name: {{ $name }}, configMap: { name: grafana-{{ $name }} } }
        {{- end }}
{{- end }}
