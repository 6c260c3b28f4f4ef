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

{{- /*
(list $ INSTALLED-JOB NEW-JOB): not empty if the new job cannot work before the upgrade is applied. CockroachDB's nodes write the backup, and they get
credentials, cloud roles and network policies only then.
*/}}
{{- define "platform.backupNeedsUpgrade" }}
{{- $values := (first .).Values }}{{ $installed := index . 1 }}{{ $access := list }}
{{- range compact (rest .) }}{{ $access = append $access (pick (first .template.spec.containers) "env" "envFrom") }}{{ end }}
{{- if or (not $installed) (not (deepEqual (first $access) (last $access))) }}true{{ end }}
{{- range empty $values.database.replicas | ternary (list "ops") (list "ops" "cockroachdb") }}
{{- $account := lookup "v1" "ServiceAccount" $values.namespace . }}{{ $annotations := dig "metadata" "annotations" dict $account }}
{{- if or (not $account) (not (deepEqual (merge dict (get $values.accounts . | default dict) $annotations) $annotations)) }}true{{ end }}
{{- end }}
{{- with $values.backups.port }}
{{- if not (contains (printf `"port":%d,` .) (toJson (lookup "networking.k8s.io/v1" "NetworkPolicy" $values.namespace "ops").spec)) }}true{{ end }}
{{- end }}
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
{{- /* The hook writes to the first place only, because Helm's timeout runs meanwhile. */}}
{{- $job := include "platform.opsJob" (list $ "backup --keep-days=7 --to" $first "deployments") | fromYaml }}
{{- if and .Values.found.cluster .Release.IsUpgrade }}
{{- $installed := dig "spec" "jobTemplate" "spec" dict (lookup "batch/v1" "CronJob" .Values.namespace "backup-daily") }}
{{- if and $installed .Values.found.leavesDatabase }}
{{- $job = $installed }}
{{- else if include "platform.backupNeedsUpgrade" (list $ $installed $job) }}
{{- $job = "" }}
{{- include "platform.warn" (list . (printf "No backup was made before this upgrade, which sets up the access for backups. Make one when the pods are ready:\n  kubectl -n %s create job backup-%d --from=cronjob/backup-daily" .Values.namespace .Release.Revision)) }}
{{- end }}
{{- end }}
{{- with $job }}
{{- /* The service account gets new pull secrets only after the hook. */}}
{{- range $.Values.pullSecrets }}
{{- $_ := set $job.template.spec "imagePullSecrets" (append ($job.template.spec.imagePullSecrets | default list) (dict "name" .)) }}
{{- end }}
{{ include "platform.object" (list $ "ops" "batch/v1/Job" "backup-before-deployment") }}
  annotations: { helm.sh/hook: pre-upgrade }
spec: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
