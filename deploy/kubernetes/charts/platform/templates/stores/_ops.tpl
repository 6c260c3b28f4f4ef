{{/*
The container that runs ops: (list $ ARGUMENTS PLACES FOLDER). The arguments end with the option that names a place.
It logs in as root on the chart's CockroachDB, and as the mesh's own user on an external database.
*/}}
{{- define "platform.ops" -}}
{{- $values := (first .).Values }}{{ $words := index . 1 | splitList " " -}}
{{ include "platform.container" (list (first .) "ops") }}
  args:
    {{- initial $words | toYaml | nindent 4 }}
    - --key-file=/key/backup-key
    {{- range index . 2 }}
    - {{ printf "%s=%s/%s%s" (last $words) (splitList "?" . | first) (last $) (regexFind `\?.*` .) | quote }}
    {{- end }}
  env:
    {{- if contains "$(BACKUP_STORE_PASSWORD)" (index . 2 | join " ") }}
    - { name: BACKUP_STORE_PASSWORD, valueFrom: { secretKeyRef: { name: backup-store, key: password } } }
    {{- end }}
    {{- if ($values.external).world }}
    - { name: ConnectionStrings__world, valueFrom: { secretKeyRef: { name: supplied-settings, key: world } } }
    {{- else }}
    {{- if not $values.database.replicas }}
    - { name: DATABASE_PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
    {{- end }}
    {{- $login := empty $values.database.replicas | ternary "Password=$(DATABASE_PASSWORD)" "Username=root" }}
    - { name: ConnectionStrings__world, value: {{ print $values.database.connection ";" $login ";GSS Encryption Mode=Disable" | quote }} }
    {{- end }}
    {{- if eq (first $words) "restore" }}
    - { name: Accounts__Keys, valueFrom: { secretKeyRef: { name: mesh-secrets, key: account-keys } } }
    {{- end }}
  {{- with $values.backups.credentials }}
  envFrom: [{ secretRef: { name: {{ quote . }} } }]
  {{- end }}
  volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
{{- end }}

{{- define "platform.opsVolumes" -}}
- { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
- { name: trust, secret: { secretName: {{ empty .Values.database.replicas | ternary "mesh-tls" "root-tls" }}, defaultMode: 288 } }
- { name: tmp, emptyDir: {} }
{{- end }}
