{{- define "platform.knownValues" }}{{ tpl (.Files.Get "files/known-values.yaml") . }}{{ end }}

{{/* Takes the top chart, whose files/known-values.yaml the AppHost writes. The last three keys belong to a chart that has ours as a dependency. */}}
{{- define "platform.checkPrograms" }}
{{- $known := .Files.Get "files/known-values.yaml" | fromYaml }}
{{- $all := merge (dict "platform" (include "platform.knownValues" .Subcharts.platform | fromYaml)) $known }}
{{- range list "platform" "secrets" "global" "enabled" "tags" }}{{ $_ := set $known . "any" }}{{ end }}
{{- include "platform.checkValues" (dict "path" "" "values" .Values "known" $known "all" $all) }}
{{- end }}

{{/* Fails unless "values" fit the tree "known". "path" precedes their keys, and suggestions come from the tree "all". */}}
{{- define "platform.checkValues" }}
{{- with include "platform.checkMap" . }}
{{- fail (print . "\nTo drop a value that the release has stored, add: --reset-then-reuse-values --set NAME=null") }}
{{- end }}
{{- end }}

{{/* One line for each problem in a map. A key that starts with "x-" or "." may hold YAML anchors. */}}
{{- define "platform.checkMap" }}
{{- range $key, $value := .values }}
{{- $type := get $.known $key }}{{ $path := print $.path $key }}
{{- if not (or $type (include "platform.mistyped" (list $key (keys (omit $.known "*"))))) }}{{ $type = get $.known "*" }}{{ end }}
{{- if kindIs "invalid" $value }}
{{- else if $type }}{{ include "platform.checkValue" (dict "path" $path "in" $.values "key" $key "type" $type "all" $.all) }}
{{- else if not (regexMatch `^(x-|\.)` $key) }}
{{ $path }} is unknown. Did you mean {{ include "platform.nearestPath" (list $path $.all) }}?
{{- if regexMatch `^config\.\w+\.` $path }} A setting that the AppHost does not set belongs under platform.settings.{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Checks the value under "key" in the map "in", and replaces it with its plain form. Helm reads each number of a values file as a float. */}}
{{- define "platform.checkValue" }}
{{- $value := get .in .key }}{{ $type := .type }}
{{- if kindIs "map" $type }}
{{- if kindIs "map" $value }}{{ include "platform.checkMap" (dict "path" (print .path ".") "values" $value "known" $type "all" .all) }}
{{- else if $value }}
{{ .path }} must have keys, but is {{ toJson $value }}.
{{- else }}{{ $_ := set .in .key dict }}
{{- end }}
{{- else if kindIs "slice" $type }}
{{- $items := list }}
{{- range $i, $item := kindIs "slice" $value | ternary $value (list $value) | compact }}
{{- $holder := dict "item" $item }}
{{- include "platform.checkValue" (dict "path" (printf "%s[%d]" $.path $i) "in" $holder "key" "item" "type" (first $type) "all" $.all) }}
{{- $items = append $items $holder.item }}
{{- end }}
{{- $_ := set .in .key $items }}
{{- else if eq $type "any" }}
{{- else if or (kindIs "map" $value) (kindIs "slice" $value) }}
{{ .path }} must be a single value, but is {{ toJson $value }}.
{{- else if or (and (eq $type "quoted") (not (kindIs "string" $value))) (and (kindIs "float64" $value) (ge (maxf $value (mulf $value -1)) 9007199254740992.0)) }}
{{ .path }} would not arrive as typed. Put it in quotes, or use --set-string.
{{- else }}{{ include "platform.checkScalar" (set . "text" (kindIs "float64" $value | ternary (toJson $value) (toString $value))) }}
{{- end }}
{{- end }}

{{/* The types: text, quoted (text that YAML must not read as a number), flag, MIN..MAX, a choice A|B, and those of $patterns. */}}
{{- define "platform.checkScalar" }}
{{- $patterns := dict
  "name" (list `^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?$` "a name of lower-case letters, digits and hyphens")
  "host" (list `^([a-z0-9]([-.a-z0-9]*[a-z0-9])?|YOUR-.*)?$` "a host name, without scheme and port")
  "registry" (list `^((https?://)?([-\w]+[.:][-\w.:]+|localhost)(/[-a-z0-9._]+)*/*)?$` "a host with a dot or a port, and an optional path")
  "range" (list `^(\d+(\.\d+){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]*)/\d+$` "an address range such as 10.0.0.0/8")
  "quantity" (list `^(\d+\.?\d*|\.\d+)(m|[kMGTP]|[KMGTP]i|[eE]\d+)?$` "a quantity such as 500m or 10Gi") }}
{{- $value := .text }}{{ $wanted := "" }}
{{- if not (has .type (list "text" "quoted")) }}{{ $value = trim $value }}{{ end }}
{{- if and (eq .type "host") (not (hasPrefix "YOUR-" $value)) }}{{ $value = lower $value }}{{ end }}
{{- if eq .type "flag" }}
{{- if not (has (lower $value) (list "true" "false" "1" "0" "")) }}{{ $wanted = "true or false" }}{{ end }}
{{- $value = has (lower $value) (list "true" "1") }}
{{- else if contains ".." .type }}
{{- $bounds := splitList ".." .type }}{{ $isWhole := regexMatch `^\d{0,9}$` $value }}{{ $value = atoi $value }}
{{- if or (not $isWhole) (lt $value (atoi (first $bounds))) (gt $value (atoi (last $bounds))) }}
{{- $wanted = print "a whole number from " (join " to " $bounds) }}
{{- end }}
{{- else if contains "|" .type }}
{{- if not (has $value (splitList "|" .type)) }}{{ $wanted = print "one of " (replace "|" ", " .type) }}{{ end }}
{{- else if hasKey $patterns .type }}
{{- if not (regexMatch (first (get $patterns .type)) $value) }}{{ $wanted = last (get $patterns .type) }}{{ end }}
{{- end }}
{{- with $wanted }}
{{ $.path }} must be {{ . }}, but is {{ quote $.text }}.
{{- end }}
{{- $_ := set .in .key $value }}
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
{{- $_ := set .Values "settings" $settings }}
{{- end }}

{{/* Completes each size from sizes.others, and finds the minimums above their maximums. */}}
{{- define "platform.checkSizes" }}
{{- $_ := merge .Values.sizes (dict "alertmanager" dict) }}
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
