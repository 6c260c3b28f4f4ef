{{/* (list PATH VALUE): one line for each placeholder in a tree of values. */}}
{{- define "platform.placeholders" }}
{{- $path := first . }}{{ $value := last . }}
{{- if kindIs "map" $value }}
{{- range $key, $one := $value }}{{ include "platform.placeholders" (list (print $path "." $key) $one) }}{{ end }}
{{- else if kindIs "slice" $value }}
{{- range $i, $one := $value }}{{ include "platform.placeholders" (list (printf "%s[%d]" $path $i) $one) }}{{ end }}
{{- else if regexMatch `\bYOUR-[A-Z]|(^|[./@])example\.com($|[:/])` (toString $value) }}
Set {{ $path }}: "{{ $value }}" is a placeholder.
{{- end }}
{{- end }}

{{/* Takes the top chart: one line for each value that is missing or a placeholder. Values that this installation does not use are left out. */}}
{{- define "platform.problems" }}
{{- $values := .Values.platform }}{{ $used := omit $values "domain" "secrets" "found" }}
{{- $isPublic := or $values.certificates.publicIssuer $values.certificates.acmeSolver }}
{{- if $isPublic }}
{{- $_ := set $used "domain" $values.domain }}
{{- if not $values.domain }}
Set platform.domain: the public certificate needs it.
{{- end }}
{{- else if and (not $values.front.edgeHost) (or (not $values.domain) (include "platform.placeholders" (list "" $values.domain))) }}
Set platform.front.edgeHost to the address at which players reach UDP port 7777, or platform.domain to your domain.
{{- end }}
{{- $_ := set $used "secrets" (dict "key" $values.secrets.key "stores" (pick $values.secrets.stores $values.secrets.provider)) }}
{{- include "platform.placeholders" (list "platform" $used) }}
{{- include "platform.placeholders" (list "parameters" .Values.parameters) }}
{{- if ($values.external).world }}
{{- if $values.database.replicas }}
Set platform.database.replicas to 0: the mesh uses the database of its connection string.
{{- end }}
{{- else if and (not $values.database.replicas) (contains "Host=cockroachdb-public;" $values.database.connection) }}
Set platform.database.connection: with platform.database.replicas 0, the chart runs no database.
{{- end }}
{{- $hasBackups := or $values.backups.places $values.backups.byDatabase (include "platform.storesBackups" .Subcharts.platform) }}
{{- if and $values.found.cluster (not $hasBackups) }}
Set platform.backups.places: the chart has no volume for the backups of a database that is external, or in several clusters.
If the database has backups of its own, set platform.backups.byDatabase to true instead.
{{- end }}
{{- end }}
