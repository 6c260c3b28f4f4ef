{{- $files := (.Files.Glob "files/monitoring/alertmanager.yml").AsConfig }}
{{ include "platform.object" (list $ "alertmanager" "v1/ConfigMap") }}
data: {{- $files | nindent 2 }}
{{ include "platform.service" (list $ "alertmanager" 9093) }}
{{ include "platform.statefulSet" (list $ "alertmanager" 1) }}
  template:
    {{- include "platform.pod" (list $ "alertmanager" $files) | nindent 4 }}
      containers:
        {{- include "platform.container" (list $ "alertmanager") | nindent 8 }}
          args: [--config.file=/files/alertmanager.yml, --storage.path=/data, --cluster.listen-address=]
          ports: [{ name: http, containerPort: 9093 }]
          readinessProbe: { httpGet: { path: /-/ready, port: http } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }, { name: secrets, mountPath: /etc/alertmanager/secrets }]
      volumes:
        - { name: files, configMap: { name: alertmanager } }
        - name: secrets
          projected:
            sources:
              {{- range list "slack-url" "pagerduty-key" }}
              {{- $secret := eq $.Values.secrets.provider "helm" | ternary "monitoring-secrets" . }}
              - secret: { name: {{ $secret }}, optional: true, items: [{ key: {{ . }}, path: {{ . }} }] }
              {{- end }}
