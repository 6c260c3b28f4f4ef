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

{{- $all := include "platform.backupPlaces" . | fromJsonArray }}
{{- if $all }}
{{- $first := list (first $all) }}{{ $active := "--if-active --gateway=http://gateway-service:8080" }}
{{- range list
  (list "backup-hourly" "30 * * * *" (printf "backup %s --incremental --to" $active) $all "daily")
  (list "backup-daily" "0 2 * * *" (printf "backup %s --keep-days=30 --to" $active) $all "daily")
  (list "backup-weekly" "0 1 * * 0" (printf "backup %s --keep-days=90 --to" $active) $all "weekly")
  (list "restore-drill" "45 2 * * *" (printf "verify %s --from" $active) $first "daily") }}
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
{{- $command := list "backup" (and .Values.standby $active) "--keep-days=7 --to" | compact | join " " }}
{{- $job := include "platform.opsJob" (list $ $command $first "deployments") | fromYaml }}
{{- $name := "backup-before-deployment" }}
{{- if not .Values.found.cluster }}
{{- /*
Argo CD runs the hook before every sync, even the first, when nothing that it needs exists. So it backs up only if an earlier sync has recorded
the same access in this ConfigMap. kubectl cannot change a job, so each has another name.
*/}}
{{- $pod := $job.template.spec }}{{ $ops := first $pod.containers }}
{{- $access := list $ops.env $ops.envFrom (pick .Values.accounts "ops" "cockroachdb") .Values.backups.port | toJson | sha256sum | trunc 16 }}
{{ include "platform.object" (list $ "ops" "v1/ConfigMap" "backup-access") }}
data: { {{ quote $access }}: "" }
{{- range $ops.env }}{{ with (.valueFrom).secretKeyRef }}{{ $_ := set . "optional" true }}{{ end }}{{ end }}
{{- range concat $pod.volumes ($ops.envFrom | default list) }}{{ with .secret | default .secretRef }}{{ $_ := set . "optional" true }}{{ end }}{{ end }}
{{- $_ := set $ops "args" (append $ops.args (print "--if-file=/access/" $access)) }}
{{- $_ := set $ops "volumeMounts" (append $ops.volumeMounts (dict "name" "access" "mountPath" "/access")) }}
{{- $_ := set $pod "volumes" (append $pod.volumes (dict "name" "access" "configMap" (dict "name" "backup-access" "optional" true))) }}
{{- $_ := set $job "ttlSecondsAfterFinished" 86400 }}
{{- $name = print $name "-" (list $job .Values.pullSecrets | toJson | sha256sum | trunc 8) }}
{{- else if .Release.IsUpgrade }}
{{- $installed := dig "spec" "jobTemplate" "spec" dict (lookup "batch/v1" "CronJob" .Values.namespace "backup-daily") }}
{{- $leavesStore := and .Values.backups.places (contains "BACKUP_STORE_PASSWORD" (toJson $installed)) }}
{{- if and $installed (or .Values.found.leavesDatabase $leavesStore) }}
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
{{ include "platform.object" (list $ "ops" "batch/v1/Job" $name) }}
  annotations: { helm.sh/hook: pre-upgrade, helm.sh/hook-weight: "5" }
spec: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
