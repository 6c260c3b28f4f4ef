{{/* Not empty if the chart keeps the backups itself, on the volume of the role backup-store. */}}
{{- define "platform.storesBackups" -}}
{{ if and .Values.database.replicas (not .Values.backups.places) }}true{{ end }}
{{- end }}
