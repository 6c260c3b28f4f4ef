{{- /* The template of the jobs that deploy/takeover creates. Every cluster has it, because each one may become a standby. */}}
{{- $job := include "platform.opsJob" (list $ "takeover --to" list "") | fromYaml }}{{ $ops := first $job.template.spec.containers }}
{{- $secret := dict "name" "PLANETARY_SECRET" "valueFrom" (dict "secretKeyRef" (dict "name" "mesh-secrets" "key" "mesh-secret")) }}
{{- $_ := set $ops "args" (list "takeover" "--coordinator=http://mesh-coordinator:8080" "--gateway=http://gateway-service:8080") }}
{{- $_ := set $ops "env" (append $ops.env $secret) }}
{{- $_ := mergeOverwrite $job (dict "backoffLimit" 0 "activeDeadlineSeconds" 900 "ttlSecondsAfterFinished" 604800) }}
{{ include "platform.object" (list $ "ops" "batch/v1/CronJob" "takeover") }}
spec: {{- dict "suspend" true "schedule" "0 0 31 2 *" "jobTemplate" (dict "spec" $job) | toYaml | nindent 2 }}
