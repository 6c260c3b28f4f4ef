{{/*
A workload, up to the settings of its first container: (list $ ROLE KIND FILES…). In place of the kind, a number gives a StatefulSet of so many
pods. They start anew when FILES change.
*/}}
{{- define "platform.workload" -}}
{{- $own := slice . 0 2 }}{{ $kind := index . 2 }}
{{- if kindIs "string" $kind }}{{ include "platform.object" (concat $own (list (print "apps/v1/" $kind))) }}
spec:
  selector: { matchLabels: {{ include "platform.label" (last $own) }} }
{{- else }}{{ include "platform.statefulSet" (slice . 0 3) }}{{ end }}
  template: {{- include "platform.pod" (concat $own (slice . 3)) | nindent 4 }}
      containers: {{- include "platform.container" $own | nindent 8 }}
{{- end }}
