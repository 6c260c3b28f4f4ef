{{- include "platform.checkPrograms" . }}
