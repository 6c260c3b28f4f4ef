{{- if include "platform.runs" (list $ "fluent-bit") }}
{{- $settings := tpl (.Files.Get "files/fluent-bit.yaml") . }}
{{ include "platform.object" (list $ "fluent-bit" "v1/ConfigMap") }}
data: {{- dict "fluent-bit.yaml" $settings | toYaml | nindent 2 }}
{{ include "platform.workload" (list $ "fluent-bit" "DaemonSet" $settings) }}
          command: [/fluent-bit/bin/fluent-bit, --config=/files/fluent-bit.yaml]
          volumeMounts: [{ name: files, mountPath: /files }, { name: logs, mountPath: /var/log, readOnly: true }, { name: positions, mountPath: /positions }]
      tolerations: [{ operator: Exists }]
      volumes:
        - { name: files, configMap: { name: fluent-bit } }
        - { name: logs, hostPath: { path: /var/log } }
        - { name: positions, hostPath: { path: /var/lib/fluent-bit-{{ .Values.namespace }}, type: DirectoryOrCreate } }
{{- end }}
{{- if .Values.monitoring.elasticsearch }}
{{- /* Neither has users: the network policies let in Fluent Bit and Kibana, and to Kibana nobody but `kubectl port-forward`. */}}
{{ include "platform.service" (list $ "elasticsearch" 9200) }}
{{ include "platform.workload" (list $ "elasticsearch" 1) }}
          env:
            - { name: discovery.type, value: single-node }
            - { name: LOG_DAYS, value: "{{ .Values.monitoring.logDays | default 14 }}" }
            - { name: node.store.allow_mmap, value: "false" }
            - { name: xpack.security.enabled, value: "false" }
          ports: [{ name: http, containerPort: 9200 }]
          startupProbe:
            exec: { command: [sh, -c, {{ .Files.Get "files/log-retention.sh" | quote }}] }
            timeoutSeconds: 30
            failureThreshold: 90
          readinessProbe: { httpGet: { path: /_cluster/health, port: http } }
          volumeMounts: [{ name: data, mountPath: /usr/share/elasticsearch/data }]
{{ include "platform.service" (list $ "kibana" 5601) }}
{{ include "platform.workload" (list $ "kibana" "Deployment") }}
          env: [{ name: ELASTICSEARCH_HOSTS, value: "http://elasticsearch:9200" }]
          ports: [{ name: http, containerPort: 5601 }]
          readinessProbe: { httpGet: { path: /api/status, port: http } }
{{- end }}
