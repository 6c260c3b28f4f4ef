{{- /* A job that runs ops. It takes what "platform.ops" takes. */}}
{{- define "platform.opsJob" -}}
backoffLimit: 2
activeDeadlineSeconds: 10800
template:
  {{- include "platform.pod" (list (first .) "ops") | nindent 2 }}
    restartPolicy: Never
    containers: {{- include "platform.ops" . | nindent 6 }}
    volumes: {{- include "platform.opsVolumes" (first .) | nindent 6 }}
{{- end }}
{{- if and .Values.backups.places (not .Values.standby) }}
{{- $all := .Values.backups.places }}{{ $first := list (first $all) }}
{{- range list
  (list "backup-hourly" "30 * * * *" "backup --incremental --to" $all "daily")
  (list "backup-daily" "0 2 * * *" "backup --keep-days=30 --to" $all "daily")
  (list "backup-weekly" "0 1 * * 0" "backup --keep-days=90 --to" $all "weekly")
  (list "restore-drill" "45 2 * * *" "verify --from" $first "daily") }}
{{ include "platform.object" (list $ "ops" "batch/v1/CronJob" (first .)) }}
spec:
  schedule: {{ index . 1 | quote }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec: {{- include "platform.opsJob" (prepend (slice . 2) $) | nindent 6 }}
{{- end }}
{{- /*
The hook writes to the first place only, because Helm's timeout runs meanwhile. It runs before the upgrade creates anything, and with an external database
Release 0.9 has neither the service account nor the network policy that it needs.
*/}}
{{- if or (not (include "platform.installs" .)) (lookup "v1" "ServiceAccount" .Values.namespace "ops") }}
{{ include "platform.object" (list $ "ops" "batch/v1/Job" "backup-before-deployment") }}
  annotations: { helm.sh/hook: pre-upgrade }
spec: {{- include "platform.opsJob" (list $ "backup --keep-days=7 --to" $first "deployments") | nindent 2 }}
{{- end }}
{{- end }}
