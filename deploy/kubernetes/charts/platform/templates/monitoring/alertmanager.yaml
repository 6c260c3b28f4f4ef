{{- /* (list $ KEY): not empty if that receiver is set. A secret store that has not been asked yet is taken to have it, unless it is omitted. */}}
{{- define "platform.hasReceiver" }}
{{- $chart := first . }}{{ $key := last . }}{{ $values := $chart.Values }}{{ $isOfHelm := eq $values.secrets.provider "helm" }}
{{- $isSet := lookup "v1" "Secret" $values.monitoringNamespace ($isOfHelm | ternary "monitoring-secrets" $key) | dig "data" $key "" }}
{{- $isNew := not (and (not $isOfHelm) ($chart.Capabilities.APIVersions.Has "external-secrets.io/v1/ExternalSecret")
  (lookup "external-secrets.io/v1" "ExternalSecret" $values.monitoringNamespace $key)) }}
{{- if $isOfHelm | ternary $isSet (and (not (has $key $values.secrets.omit)) (or $isSet $isNew)) }}true{{ end }}
{{- end }}

{{- if include "platform.runs" (list $ "alertmanager") }}
{{- /* Alertmanager has no fallback. Unless Slack is known to be set, all alerts go to both receivers, so that either can be set without an upgrade. */}}
{{- $routes := .Files.Get "files/monitoring/alertmanager.yml" }}
{{- if not (include "platform.hasReceiver" (list $ "slack-url")) }}{{ $routes = replace "receiver: slack" "receiver: both" $routes }}{{ end }}
{{- $files := dict "alertmanager.yml" $routes | toYaml }}
{{ include "platform.object" (list $ "alertmanager" "v1/ConfigMap") }}
data: {{- $files | nindent 2 }}
{{ include "platform.service" (list $ "alertmanager" 9093) }}
{{ include "platform.workload" (list $ "alertmanager" 1 $files) }}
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
{{- end }}
