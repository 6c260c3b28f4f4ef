{{- /*
Helm renders the deepest template first, so this runs before all others. It refuses what cannot work, and brings the values into the form that the
other templates expect. They read what it has found in the cluster from .Values.found.
*/}}
{{- with include "platform.checkOlderRelease" . }}{{ fail (print "Nothing was changed." .) }}{{ end }}
{{- with include "platform.plainValues" (list "platform." .Values (.Files.Get "files/known-values.yaml" | fromYaml)) }}{{ fail . }}{{ end }}
{{- with print (include "platform.checkSettings" .) (include "platform.checkSizes" .) }}{{ fail . }}{{ end }}
{{- $_ := set .Values "found" (dict "warnings" list) }}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
{{- $_ := set .Values.found "cluster" true }}
{{- with print (include "platform.checkKeys" .) (include "platform.checkVolumes" .) (include "platform.checkChanges" .) (include "platform.checkNeighbours" .) }}
{{- fail (print "Nothing was changed." .) }}
{{- end }}
{{- end }}
{{- with include "platform.checkKeyCopies" . }}{{ fail (print "Nothing was changed." .) }}{{ end }}
