{{- /* The template of the jobs that deploy/takeover creates. Every cluster has it, because each one may become a standby. */}}
{{- $ops := include "platform.ops" (list $ "takeover --to" list "") | fromYamlArray | first }}
{{- $secret := dict "name" "PLANETARY_SECRET" "valueFrom" (dict "secretKeyRef" (dict "name" "mesh-secrets" "key" "mesh-secret")) }}
{{- $arguments := list "takeover" "--coordinator=http://mesh-coordinator:8080" "--gateway=http://gateway-service:8080" }}
{{ include "platform.object" (list $ "ops" "batch/v1/CronJob" "takeover") }}
spec:
  suspend: true
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 900
      ttlSecondsAfterFinished: 604800
      template:
        {{- include "platform.pod" (list $ "ops") | nindent 8 }}
          restartPolicy: Never
          containers: [{{ merge (dict "args" $arguments "env" (append $ops.env $secret)) $ops | toJson }}]
          volumes: {{- include "platform.opsVolumes" $ | nindent 12 }}
