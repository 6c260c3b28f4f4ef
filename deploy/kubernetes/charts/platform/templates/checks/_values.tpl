{{/*
(list PATH VALUES TYPES): gives values that values.schema.json has accepted their plain form, and writes a line for each problem that a schema
cannot see. Helm reads each number of a values file as a float, and flags and numbers may be quoted.
*/}}
{{- define "platform.plainValues" }}
{{- $values := index . 1 }}{{ $types := last . }}
{{- range $key, $value := $values }}
{{- $type := get $types $key | default (get $types "ROLE") | default (get $types "*") | default "any" }}{{ $path := print (first $) $key }}
{{- with and (hasKey $types "*") (not (hasKey $types $key)) (include "platform.mistyped" (list $key (keys (omit $types "*")))) }}
{{ $path }} is unknown. Did you mean {{ first $ }}{{ . }}?
{{- end }}
{{- if or (kindIs "invalid" $value) (eq (toString $type) "any") (regexMatch `^(x-|\.)` $key | and (not (hasKey $types "*"))) }}
{{- else if kindIs "map" $type }}{{ include "platform.plainValues" (list (print $path ".") $value $type) }}
{{- else if kindIs "slice" $type }}{{ $items := list }}
{{- range kindIs "slice" $value | ternary $value (list $value) | compact }}{{ $items = append $items (toString . | trim) }}{{ end }}
{{- $_ := set $values $key $items }}
{{- else if and (kindIs "float64" $value) (ge (maxf $value (mulf $value -1)) 9007199254740992.0) }}
{{ $path }} would not arrive as typed. Put it in quotes, or use --set-string.
{{- else }}{{ $plain := kindIs "float64" $value | ternary (toJson $value) (toString $value) }}
{{- if not (has $type (list "text" "quoted")) }}{{ $plain = trim $plain }}{{ end }}
{{- if eq $type "flag" }}{{ $plain = has (lower $plain) (list "true" "1") }}
{{- else if contains ".." $type }}{{ $plain = atoi $plain }}
{{- else if and (eq $type "host") (not (hasPrefix "YOUR-" $plain)) }}{{ $plain = lower $plain }}
{{- end }}
{{- $_ := set $values $key $plain }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes the top chart, all of whose own values are text. */}}
{{- define "platform.checkPrograms" }}
{{- $texts := dict "*" (dict "*" "text") }}
{{- with include "platform.plainValues" (list "" .Values (dict "parameters" $texts "config" $texts)) }}{{ fail . }}{{ end }}
{{- end }}

{{/* (list NAME CANDIDATES): the candidate that is one typing error away, by the pairs of adjacent characters that only one of the two has. */}}
{{- define "platform.mistyped" }}
{{- $best := "" }}{{ $least := 7 }}
{{- range $candidate := last . }}{{ $sets := list }}
{{- range list (first $) $candidate }}{{ $text := print "^" (regexReplaceAll `[-_.]` (lower .) "") "$" }}
{{- $sets = append $sets (concat (regexFindAll ".." $text -1) (regexFindAll ".." (substr 1 -1 $text) -1) | uniq) }}
{{- end }}
{{- $distance := sub (concat (first $sets) (last $sets) | uniq | len | mul 2) (add (len (first $sets)) (len (last $sets))) }}
{{- if lt $distance $least }}{{ $best = $candidate }}{{ $least = $distance }}{{ end }}
{{- end }}
{{- $best }}
{{- end }}

{{/* A game has settings of its own, so an unknown one is refused only if it is a typing error away from one of the mesh's. */}}
{{- define "platform.checkSettings" }}
{{- $names := regexFindAll `\S+` (.Files.Get "files/settings.txt") -1 }}{{ $known := join " " $names | lower | splitList " " }}{{ $settings := dict }}
{{- range $key, $value := .Values.settings }}
{{- $variable := replace ":" "__" $key }}{{ $name := regexFind `^[[:alnum:]]+__[[:alnum:]]+` $variable | default $variable }}
{{- if not (kindIs "invalid" $value) }}{{ $_ := set $settings $variable $value }}{{ end }}
{{- if not (regexMatch `^[-.\w]+$` $variable) }}
platform.settings has {{ quote $key }}, which is not the name of an environment variable.
{{- else if and (hasKey $settings $variable) (not (has (lower $name) $known)) }}
{{- with include "platform.mistyped" (list $name $names) }}
platform.settings.{{ $key }} is unknown. Did you mean {{ . }}? If it is your game's own setting, set it in the AppHost with WithEnvironment.
{{- end }}
{{- end }}
{{- end }}
{{- if not (has "game__activateinnewworld" (keys $settings | join " " | lower | splitList " ")) }}
{{- $_ := set $settings "Game__ActivateInNewWorld" "true" }}
{{- end }}
{{- if .Values.standby }}{{ $_ := set $settings "Mesh__Standby" "true" }}{{ end }}
{{- $_ := set .Values "settings" $settings }}
{{- end }}

{{/* Completes each size from sizes.others, and finds the minimums above their maximums. */}}
{{- define "platform.checkSizes" }}
{{- $_ := merge .Values.sizes (dict "alertmanager" dict "backup-store" dict) }}
{{- range $name, $size := .Values.sizes }}
{{- $size = merge ($size | default dict) $.Values.sizes.others }}{{ $_ := set $.Values.sizes $name $size }}
{{- range list "cpu" "memory" }}
{{- if include "platform.exceeds" (list (get $size .) (get $size (print . "Max"))) }}
platform.sizes.{{ $name }}.{{ . }} is {{ get $size . }}, which is more than its {{ . }}Max of {{ get $size (print . "Max") }}.
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $pods := pick .Values.scaling "game-server" "gateway" "mesh-coordinator" }}
{{- if gt (int $pods.min) (int $pods.max) }}
platform.scaling.{{ $name }}.min is {{ $pods.min }}, which is more than its max of {{ $pods.max }}.
{{- end }}
{{- end }}
{{- end }}

{{/* (list A B): not empty if the quantity A is larger than B. */}}
{{- define "platform.exceeds" }}
{{- $units := dict "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 }}
{{- $amounts := list }}
{{- range . }}
{{- $unit := regexFind `[a-zA-Z]+$` . }}{{ $amounts = append $amounts (mulf (trimSuffix $unit .) (get $units $unit | default 1)) }}
{{- end }}
{{- if gt (first $amounts) (last $amounts) }}true{{ end }}
{{- end }}
