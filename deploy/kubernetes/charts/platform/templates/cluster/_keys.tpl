{{/* The secrets with random keys, by name: the role in whose namespace each is, its generated keys, and those that the operator gives. */}}
{{- define "platform.secrets" }}
mesh-secrets:
  role: ops
  generated: [mesh-secret, ticket-secret, account-keys, database-password, cache-password, backup-key
    {{- range .Values.services }}, {{ . }}-api-key{{ end }}]
  given: [database-licence]
{{- if not (include "platform.usesOperator" .) }}
monitoring-secrets: { role: grafana, generated: [grafana-password], given: [slack-url, pagerduty-key] }
{{- end }}
{{- end }}

{{/* The annotations with which neither Helm, Argo CD nor Flux deletes an object. */}}
{{- define "platform.kept" -}}
helm.sh/resource-policy: keep
argocd.argoproj.io/sync-options: Prune=false
kustomize.toolkit.fluxcd.io/prune: disabled
{{- end }}

{{/* Refuses an upgrade that would delete keys, and says early what the job in keys.yaml would refuse. */}}
{{- define "platform.checkKeys" }}
{{- $namespace := .Values.namespace }}{{ $account := lookup "v1" "ServiceAccount" $namespace "ops-keys" }}
{{- $isOfHelm := eq .Values.secrets.provider "helm" }}{{ $hasWorld := false }}
{{- $hadKeys := or (not $account) (dig "metadata" "annotations" "planetary-survival/had-keys" "" $account) }}
{{- if and $isOfHelm $hadKeys (not (lookup "v1" "Secret" $namespace "mesh-secrets")) }}
{{- range (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- $hasWorld = or $hasWorld (regexMatch `^data-(cockroachdb|game-server|mesh-coordinator)-\d+$` .metadata.name) }}
{{- end }}
{{- end }}
{{- if $hasWorld }}

The namespace {{ $namespace }} has a world's volumes, but not its secret mesh-secrets. With new keys, nobody could log in or read a backup.
Create the secret with your copies of the two keys below, then repeat this command. If you do not need that world, delete its volumes instead.
  kubectl -n {{ $namespace }} create secret generic mesh-secrets --from-file=account-keys --from-file=backup-key
{{- end }}
{{- range $name := concat (list "mesh-secrets" "monitoring-secrets") (include "platform.certificates" . | fromYaml | keys | sortAlpha) }}
{{- $space := eq $name "monitoring-secrets" | ternary $.Values.monitoringNamespace $namespace }}
{{- $live := (lookup "v1" "Secret" $space $name).metadata }}
{{- if and $live $isOfHelm (contains `"kind":"ExternalSecret"` (toJson $live.ownerReferences)) }}

The secret {{ $name }} would be deleted together with its ExternalSecret. Release it, then repeat this upgrade:
  kubectl -n {{ $space }} delete externalsecret {{ $name }} --cascade=orphan
{{- end }}
{{- end }}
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
