{{/*
Keys live outside the revisions, because a rollback applies whatever a revision has stored. A hook creates a missing secret, and Helm never writes it again.

Up to 1.2, the secrets were part of each revision. In such a release they stay listed, because Helm 3 cannot roll back to an object that the present
revision lacks. Dropping their `data` would delete it, so one revision hands the keys over as `stringData`, which later revisions can leave out.
An annotation of mesh-settings has that revision's number, or "never". guard.yaml protects the keys from a rollback to it, or to an earlier one.
*/}}

{{/* Decides whether this revision hands the keys over. Helm compares with the last revision that succeeded, which may be older than the handover. */}}
{{- define "platform.findHandover" }}
{{- $handover := lookup "v1" "ConfigMap" .Values.namespace "mesh-settings" | dig "metadata" "annotations" "planetary-survival/keys-handed-over" "" }}
{{- if .Release.IsInstall }}{{ $handover = "never" }}{{ end }}
{{- $isDone := eq $handover "never" }}
{{- range $back := until 10 }}
{{- $revision := sub $.Release.Revision (add1 $back) }}
{{- if and $handover (not $isDone) (ge $revision (atoi $handover)) }}
{{- $record := lookup "v1" "Secret" $.Release.Namespace (printf "sh.helm.release.v1.%s.v%d" $.Release.Name $revision) }}
{{- $isDone = eq (dig "metadata" "labels" "status" "" $record) "deployed" }}
{{- end }}
{{- end }}
{{- if not $isDone }}
{{- $_ := set .Values.found "handsOver" true }}{{ $handover = toString .Release.Revision }}
{{- range list (lookup "v1" "Secret" .Values.namespace "mesh-secrets") (lookup "v1" "Secret" .Values.monitoringNamespace "monitoring-secrets") }}
{{- if include "platform.isBinary" . }}{{ $handover = "" }}{{ end }}
{{- end }}
{{- end }}
{{- $_ := set .Values.found "handover" $handover }}
{{- end }}

{{/* Takes a secret: not empty if stringData cannot carry one of its keys. Such a secret stays in each revision. */}}
{{- define "platform.isBinary" }}
{{- range .data }}{{ if not (regexMatch `^[ -~\t\r\n]*$` (b64dec (. | default ""))) }}true{{ end }}{{ end }}
{{- end }}

{{/* Refuses to generate keys for a world that has others, or to let them be deleted. */}}
{{- define "platform.checkKeys" }}
{{- $namespace := .Values.namespace }}
{{- if eq .Values.secrets.provider "helm" }}
{{- $live := lookup "v1" "Secret" $namespace "mesh-secrets" }}{{ $keys := include "platform.meshKeys" . | fromYamlArray }}{{ $missing := list }}
{{- range $keys }}{{ if not (dig "data" . "" $live) }}{{ $missing = append $missing . }}{{ end }}{{ end }}
{{- $hasWorld := false }}
{{- range and (not $live) (lookup "v1" "PersistentVolumeClaim" $namespace "").items | default list }}
{{- $hasWorld = or $hasWorld (regexMatch `^data-(cockroachdb|game-server|mesh-coordinator)-\d+$` .metadata.name) }}
{{- end }}
{{- if $hasWorld }}

The namespace {{ $namespace }} has a world's volumes, but not its secret mesh-secrets. With new keys, nobody could log in or read a backup.
Create the secret with your copies of the two keys below, then repeat this command. If you do not need that world, delete its volumes instead.
  kubectl -n {{ $namespace }} create secret generic mesh-secrets --from-file=account-keys --from-file=backup-key
{{- else if and $live $missing }}

The secret mesh-secrets is incomplete, and Helm does not write to a secret that exists. Add random keys, then repeat this command:
{{- range $missing }}
  kubectl -n {{ $namespace }} patch secret mesh-secrets -p "{\"stringData\":{\"{{ . }}\":\"$(openssl rand -hex 24)\"}}"
{{- end }}
{{- end }}
{{- range list (list $namespace "mesh-secrets") (list .Values.monitoringNamespace "monitoring-secrets") }}
{{- if contains `"kind":"ExternalSecret"` (lookup "v1" "Secret" (first .) (last .) | dig "metadata" "ownerReferences" list | toJson) }}

The secret {{ last . }} would be deleted together with its ExternalSecret. Release it, then repeat this upgrade:
  kubectl -n {{ first . }} delete externalsecret {{ last . }} --cascade=orphan
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "platform.meshKeys" }}[mesh-secret, ticket-secret, account-keys, database-password, cache-password, backup-key]{{ end }}

{{/* A secret that Helm must not change: (list $ ROLE NAME DATA). If it is missing, it gets that data, unless that is empty. */}}
{{- define "platform.keptSecret" }}
{{- $chart := first . }}{{ $found := $chart.Values.found }}{{ $start := include "platform.object" (list $chart (index . 1) "v1/Secret" (index . 2)) }}
{{- $live := lookup "v1" "Secret" (include "platform.namespace" .) (index . 2) }}
{{- /* Helm would delete a secret that the operator has replaced, with its annotations, as soon as a revision no longer lists it. */}}
{{- $annotations := dig "metadata" "annotations" dict $live | keys | join " " }}
{{- $isUnprotected := and $live (not (regexMatch `helm\.sh/resource-policy|external-secrets\.io/|cert-manager\.io/` $annotations)) }}
{{- if and (last .) (not $live) }}
{{ $start }}
  annotations:
    helm.sh/resource-policy: keep
    {{- if $found.cluster }}{{ include "platform.createdOnce" -1 | nindent 4 }}{{ end }}
data: {{ last . | toJson }}
{{- else if and (or $isUnprotected (include "platform.owns" (list $chart $live))) (ne $found.handover "never") }}
{{ $start }}
  annotations: { helm.sh/resource-policy: keep }
{{- if and $found.handsOver (include "platform.isBinary" $live) }}
data: {{ toJson $live.data }}
{{- else if $found.handsOver }}
stringData:
  {{- range $key, $value := $live.data }}
  {{ quote $key }}: {{ $value | default "" | b64dec | toJson }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The annotations of a hook that creates a missing object. Takes its weight. The default policy would first delete one that has appeared meanwhile. */}}
{{- define "platform.createdOnce" -}}
helm.sh/hook: pre-install,pre-upgrade
helm.sh/hook-weight: "{{ . }}"
helm.sh/hook-delete-policy: hook-failed
{{- end }}

{{/* (list $ KEY): the secret with a service's API key. One that was added after the install has a secret of its own. */}}
{{- define "platform.secretOfApiKey" }}
{{- $values := (first .).Values }}{{ $live := lookup "v1" "Secret" $values.namespace "mesh-secrets" }}
{{- if and (eq $values.secrets.provider "helm") $live (not (dig "data" (last .) "" $live)) }}{{ last . }}{{ else }}mesh-secrets{{ end }}
{{- end }}

{{/* (list $ KEY): the secret with a secret parameter of the mesh. Up to 1.2 these were in mesh-secrets, where External Secrets erases them. */}}
{{- define "platform.secretOfParameter" }}
{{- $values := (first .).Values }}{{ $key := last . }}
{{- $old := dig "data" $key "" (lookup "v1" "Secret" $values.namespace "mesh-secrets") }}
{{- if or (not $old) (dig "data" $key "" (lookup "v1" "Secret" $values.namespace "supplied-settings")) }}supplied-settings
{{- else if eq $values.secrets.provider "helm" }}mesh-secrets
{{- else }}
{{- fail (printf "Nothing was changed. External Secrets would erase %s from mesh-secrets. Add it to the secret supplied-settings, then repeat this upgrade." $key) }}
{{- end }}
{{- end }}
