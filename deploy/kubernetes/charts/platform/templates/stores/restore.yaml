{{- /* The template of the jobs that deploy/restore creates; the annotations are for that script. It never runs by itself: there is no 31 February. */}}
{{- with include "platform.backupPlaces" . | fromJsonArray }}
{{- $ops := include "platform.ops" (list $ "restore --from" (list (first .)) "daily") }}
{{ include "platform.object" (list $ "ops" "batch/v1/CronJob" "restore") }}
  annotations:
    planetary-survival/places: {{ join " " . | quote }}
    planetary-survival/scaling: {{ $.Values.scaling.provider }}
spec:
  suspend: true
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        {{- include "platform.pod" (list $ "ops") | nindent 8 }}
          restartPolicy: Never
          {{- if $.Values.database.replicas }}
          {{- /* The init script runs twice: before, because the volumes may be new, and afterwards, to give the restored tables to the mesh's user. */}}
          initContainers:
            {{- include "platform.cockroachInit" (list $ "init" false) | nindent 12 }}
            {{- $ops | nindent 12 }}
          containers: {{- include "platform.cockroachInit" (list $ "owner" false) | nindent 12 }}
          {{- else }}
          containers: {{- $ops | nindent 12 }}
          {{- end }}
          volumes:
            {{- include "platform.opsVolumes" $ | nindent 12 }}
            {{- if $.Values.database.replicas }}{{ include "platform.cockroachInitVolumes" $ | nindent 12 }}{{ end }}
{{- end }}
