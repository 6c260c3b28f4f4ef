{{- /* A job that runs ops as the database's root: (list $ ARGUMENTS PLACES FOLDER). The arguments end with the option that names a place. */}}
{{- define "platform.opsJob" -}}
{{- $chart := first . }}{{ $words := index . 1 | splitList " " -}}
backoffLimit: 2
activeDeadlineSeconds: 10800
template:
  {{- include "platform.pod" (list $chart "ops") | nindent 2 }}
    restartPolicy: Never
    containers:
      {{- include "platform.container" (list $chart "ops") | nindent 6 }}
        args:
          {{- initial $words | toYaml | nindent 10 }}
          - --key-file=/key/backup-key
          {{- range index . 2 }}
          - {{ printf "%s=%s/%s%s" (last $words) . (last $) $chart.Values.backups.query | quote }}
          {{- end }}
        env: [{ name: ConnectionStrings__world, value: {{ print $chart.Values.database.connection ";Username=root;GSS Encryption Mode=Disable" | quote }} }]
        volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
    volumes:
      - { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
      - { name: trust, secret: { secretName: root-tls } }
      - { name: tmp, emptyDir: {} }
{{- end }}
{{- if and .Values.backups.places .Values.database.replicas (not .Values.standby) }}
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
{{ include "platform.object" (list $ "ops" "batch/v1/Job" "backup-before-deployment") }}
  annotations: { helm.sh/hook: pre-upgrade }
spec: {{- include "platform.opsJob" (list $ "backup --keep-days=7 --to" $all "deployments") | nindent 2 }}
{{- end }}
