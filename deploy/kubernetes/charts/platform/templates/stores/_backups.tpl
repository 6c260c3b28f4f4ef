{{/* Not empty if the chart keeps the backups itself, on the volume of the role backup-store. Nodes in other clusters could not reach it. */}}
{{- define "platform.storesBackups" -}}
{{ if and .Values.database.replicas (not .Values.database.join) (not .Values.backups.places) }}true{{ end }}
{{- end }}

{{/* The backup locations, each with its query, as a JSON list. */}}
{{- define "platform.backupPlaces" }}
{{- $store := "AWS_ENDPOINT=http://backup-store:8333&AWS_REGION=us-east-1" }}{{ $places := list }}
{{- $store = print "s3://backups/planet?" $store "&AWS_ACCESS_KEY_ID=backups&AWS_SECRET_ACCESS_KEY=$(BACKUP_STORE_PASSWORD)" }}
{{- range include "platform.storesBackups" . | empty | ternary .Values.backups.places (list $store) }}
{{- $places = append $places (contains "?" . | ternary . (print . ($.Values.backups.query | default ""))) }}
{{- end }}
{{- toJson $places }}
{{- end }}

{{/* Backups outside the cluster are for its loss, which the keys in it do not survive. An installation that makes them already is warned. */}}
{{- define "platform.checkKeyCopies" }}
{{- $namespace := .Values.namespace }}{{ $keys := (lookup "v1" "Secret" $namespace "mesh-secrets").data | default dict }}
{{- $hasKeys := and (get $keys "backup-key") (get $keys "account-keys") }}
{{- $installed := (lookup "batch/v1" "CronJob" $namespace "backup-daily").spec | toJson }}
{{- $why := "After the loss of this cluster, no backup in platform.backups.places can be read without backup-key and account-keys.\n" }}
{{- $copy := print $why "Copy them to a safe place outside it, and set platform.backups.keysCopied to true:\n  for key in backup-key "
  "account-keys; do kubectl -n " $namespace " get secret mesh-secrets -o jsonpath={.data.$key} | base64 -d > $key; done" }}
{{- if or (not .Values.backups.places) (ne .Values.secrets.provider "helm") }}
{{- else if and .Values.backups.keysCopied (or $hasKeys (not .Values.found.cluster)) }}
{{- else if not $hasKeys }}

{{ $why }}Use a secret store (platform.secrets.provider). Or create the keys, keep the two files, and set platform.backups.keysCopied to true:
  for key in backup-key account-keys; do printf %s "$(openssl rand -hex 24)" > $key; done
  kubectl get namespace {{ $namespace }} || kubectl create namespace {{ $namespace }}
  kubectl -n {{ $namespace }} create secret generic mesh-secrets --from-file=backup-key --from-file=account-keys
{{- else if and (contains "--to=" $installed) (not (contains "BACKUP_STORE_PASSWORD" $installed)) }}
{{- include "platform.warn" (list . $copy) }}
{{- else }}{{ print "\n\n" $copy }}
{{- end }}
{{- end }}
