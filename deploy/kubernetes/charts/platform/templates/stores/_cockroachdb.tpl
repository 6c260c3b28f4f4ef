{{/* A certificate under the names by which CockroachDB looks for it: (list VOLUME SECRET NAME). It refuses a key that others may read: 288 is 0440. */}}
{{- define "platform.cockroachTrust" -}}
- name: {{ first . }}
  secret:
    secretName: {{ index . 1 }}
    defaultMode: 288
    items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: {{ last . }}.crt }, { key: tls.key, path: {{ last . }}.key }]
{{- end }}

{{/* Takes the values: the image that an installed CockroachDB keeps until database.upgrade is set. Empty if nothing is held back. */}}
{{- define "platform.cockroachKept" -}}
{{- if and .database.replicas (not .database.upgrade) (contains "cockroachdb/cockroach:v25.4." .images.cockroachdb) }}
{{- range dig "spec" "template" "spec" "containers" list (lookup "apps/v1" "StatefulSet" .namespace "cockroachdb") }}
{{- /* An operator's own registry may not have the last patch release. */}}
{{- if contains "cockroachdb/cockroach:v25.2." .image }}
{{- regexMatch `^(docker\.io/)?cockroachdb/` $.images.cockroachdb | ternary "cockroachdb/cockroach:v25.2.22" .image }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if the database is one node on its own. */}}
{{- define "platform.cockroachAlone" -}}
{{ if and (eq (int .Values.database.replicas) 1) (not .Values.database.join) }}true{{ end }}
{{- end }}

{{/* The choices, if the values of a database that needs a licence declare none. */}}
{{- define "platform.licenceChoices" }}
{{- $database := .Values.database }}{{ $isStored := and (ne .Values.secrets.provider "helm") (not (has "database-licence" (.Values.secrets.omit | default list))) }}
{{- if and $database.replicas $database.initialise (not (or (include "platform.cockroachAlone" .) $database.licence $isStored)) -}}
Without a licence, a CockroachDB of several nodes throttles saves and logins after a week. Choose one:
- Get a licence, which is free for small companies, and set platform.database.licence to secret. Put it in place within that week:
  kubectl -n {{ .Values.namespace }} create secret generic database-licence --from-literal=database-licence=LICENCE
- For a trial, set platform.database.licence to none.
- For one node, which needs no licence, set platform.database.replicas to 1.
- For your own PostgreSQL, set platform.database.replicas to 0 and platform.database.connection.
{{- end }}
{{- end }}

{{/*
A container that runs the init script: (list $ NAME CREATE-WORLD). Its pod needs the volumes below, and "tmp".
The nodes do not know their zones. Five nodes lie 2/2/1 in three zones, so only five replicas keep a quorum when a zone is lost.
*/}}
{{- define "platform.cockroachInit" -}}
{{- $chart := first . }}{{ $database := $chart.Values.database -}}
{{ include "platform.container" (list $chart (index . 1) "cockroachdb") }}
  command: {{- list "bash" "-c" (print "PATH=/cockroach:$PATH\n" ($chart.Files.Get "files/cockroachdb-init.sh")) | toYaml | nindent 4 }}
  env:
    - { name: COCKROACH_CERTS_DIR, value: /trust }
    - { name: COCKROACH_HOST, value: cockroachdb-0.cockroachdb-headless }
    - { name: INITIALISE, value: "{{ $database.initialise }}" }
    - { name: CREATE_WORLD, value: "{{ last . }}" }
    - { name: REPLICATION_FACTOR, value: "{{ if include "platform.cockroachAlone" $chart }}1{{ else if ge (int $database.replicas) 5 }}5{{ else }}3{{ end }}" }
    - { name: ONLY_LICENCE, value: "{{ eq (index . 1) "licence" }}" }
    {{- with and (last .) (not $chart.Values.found.cluster) (include "platform.licenceChoices" $chart) }}
    - { name: LICENCE_CHOICES, value: {{ quote . }} }
    {{- end }}
    - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
    - { name: LICENCE, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-licence, optional: true } } }
  volumeMounts: [{ name: root, mountPath: /trust }, { name: licence, mountPath: /licence }, { name: tmp, mountPath: /tmp }]
{{- end }}

{{/* A pod's template with only that container. */}}
{{- define "platform.cockroachInitPod" -}}
{{ include "platform.pod" (list (first .) "ops") }}
  restartPolicy: OnFailure
  containers: {{- include "platform.cockroachInit" . | nindent 4 }}
  volumes: {{- print "- { name: tmp, emptyDir: {} }\n" (include "platform.cockroachInitVolumes" .) | nindent 4 }}
{{- end }}

{{- define "platform.cockroachInitVolumes" -}}
- { name: licence, secret: { secretName: database-licence, optional: true } }
{{ include "platform.cockroachTrust" (list "root" "root-tls" "client.root") }}
{{- end }}
