{{/* (list A B): how many pairs of adjacent characters only one of two names has. A wrong letter costs 4, and two swapped ones 6. */}}
{{- define "platform.distance" }}
{{- $sets := list }}
{{- range . }}
{{- $text := print "^" (regexReplaceAll `[-_.]` (lower .) "") "$" }}
{{- $sets = append $sets (concat (regexFindAll ".." $text -1) (regexFindAll ".." (substr 1 -1 $text) -1) | uniq) }}
{{- end }}
{{- sub (concat (first $sets) (last $sets) | uniq | len | mul 2) (add (len (first $sets)) (len (last $sets))) }}
{{- end }}

{{/* (list NAME CANDIDATES): the candidate that is one typing error away, if there is one. */}}
{{- define "platform.mistyped" }}
{{- $best := "" }}{{ $least := 7 }}
{{- range last . }}
{{- $distance := include "platform.distance" (list (first $) .) | atoi }}
{{- if lt $distance $least }}{{ $best = . }}{{ $least = $distance }}{{ end }}
{{- end }}
{{- $best }}
{{- end }}

{{/* (list PATH TREE): the most similar path in the tree. Its last key counts most, so that a key at the wrong level is found too. */}}
{{- define "platform.nearestPath" }}
{{- $path := first . }}{{ $ranked := list }}
{{- range include "platform.paths" (list "" (last .)) | trim | splitList " " }}
{{- $ofKey := include "platform.distance" (list (splitList "." $path | last) (splitList "." . | last)) | atoi }}
{{- if not (hasPrefix (print . ".") $path) }}
{{- $ranked = append $ranked (printf "%04d%s" (include "platform.distance" (list $path .) | atoi | add (mul 2 $ofKey)) .) }}
{{- end }}
{{- end }}
{{- sortAlpha $ranked | first | substr 4 -1 }}
{{- end }}

{{/* (list PREFIX TREE): all paths, with a blank before each. */}}
{{- define "platform.paths" }}
{{- range $key, $below := omit (last .) "*" }} {{ first $ }}{{ $key }}
{{- if kindIs "map" $below }}{{ include "platform.paths" (list (print (first $) $key ".") $below) }}{{ end }}
{{- end }}
{{- end }}
