{{/* The top chart's NOTES.txt. Only an install fails on a problem: an existing release must remain upgradable. */}}
{{- define "platform.notes" }}
{{- /* Helm renders the notes last, so an operator has solved every other problem before stopping the mesh. */}}
{{- include "platform.checkRelease" . }}
{{- $platform := .Subcharts.platform }}{{ $values := $platform.Values }}{{ $problems := include "platform.problems" . }}
{{- /* Only a cluster can tell a new database from one that runs. Without one, the init script refuses to create a world instead. */}}
{{- $isNew := and $values.found.cluster (not (lookup "v1" "PersistentVolumeClaim" $values.namespace "data-cockroachdb-0")) }}
{{- $refusals := list (and (not $values.allowPlaceholders) $problems) (and $isNew (include "platform.licenceChoices" $platform)) }}
{{- with and .Release.IsInstall (compact $refusals) }}{{ fail (join "\n\n" .) }}{{ end }}
{{- $edge := $values.front.edgeHost | default (print "play." $values.domain) }}
{{- $hasDomain := and $values.domain (not (include "platform.placeholders" (list "" $values.domain))) }}
{{- $hasIngress := dig "ingress" true $values.front }}
{{- $port := print ":" ($values.front.httpsPort | default 443) | trimSuffix ":443" }}
{{- $gateway := $hasDomain | empty | ternary (print $edge $port) (print $values.domain ($hasIngress | ternary "" $port)) -}}
Wait until the pods are ready, then test the installation with a player:

  kubectl -n {{ $values.namespace }} get pods --watch
  helm test {{ .Release.Name }}{{ if ne .Release.Namespace "default" }} -n {{ .Release.Namespace }}{{ end }}
  kubectl -n {{ $values.namespace }} logs smoke-test

Players log in at https://{{ $gateway }} and play on {{ $edge }}, UDP port 7777.
{{- if $hasDomain }}
Point {{ $values.domain }} and its api., coordinator. and monitoring. names at {{ $hasIngress | ternary "the ingress" "gateway-lb" }}.
{{- end }}
{{ $edge }} must lead to game-server-lb{{ if not $hasDomain }} and gateway-lb{{ end }}. To see the addresses:

  kubectl -n {{ $values.namespace }} get service/game-server-lb service/gateway-lb{{ if $hasIngress }} ingress/gateway{{ end }}
{{- if not (or $values.certificates.publicIssuer $values.certificates.acmeSolver) }}

Until you create the TLS secret gateway-tls, the certificate is self-signed, and clients refuse it.
{{- if and $hasIngress (not $values.front.plainHttp) }}
The ingress does not serve plain HTTP. For a private network, set platform.front.plainHttp.
{{- end }}
To log in from this machine at http://127.0.0.1:8080:

  kubectl -n {{ $values.namespace }} port-forward service/gateway-service 8080
{{- end }}
{{- if include "platform.usesOperator" $platform }}

Your Prometheus and Grafana get the mesh's monitors, rules and dashboards. Route the alerts with the label namespace="{{ $values.namespace }}".
{{- else }}

Grafana is at https://{{ if $hasDomain }}monitoring.{{ end }}{{ $gateway }}/grafana/, behind an API key. The password of its user admin:

  kubectl -n {{ $values.monitoringNamespace }} get secret monitoring-secrets -o jsonpath='{.data.grafana-password}' | base64 -d
{{- if not (or (include "platform.hasReceiver" (list $platform "slack-url")) (include "platform.hasReceiver" (list $platform "pagerduty-key"))) }}

WARNING: Alerts reach nobody. Set slack-url, pagerduty-key or both
{{- if eq $values.secrets.provider "helm" }}:

  kubectl -n {{ $values.monitoringNamespace }} patch secret monitoring-secrets -p '{"stringData":{"slack-url":"URL"}}'
{{- else }} in the secret store, and take them out of platform.secrets.omit.
{{- end }}
{{- end }}
{{- end }}
{{- if and $hasIngress $values.front.plainHttp }}

WARNING: Players can log in at http://{{ $hasDomain | empty | ternary $edge $values.domain }}, which sends passwords and tickets unencrypted.
To end that, set up a certificate, and set platform.front.plainHttp to false.
{{- end }}
{{- if include "platform.storesBackups" $platform }}

Backups go to the volume data-backup-store-0. To survive the loss of the cluster, set platform.backups.places.
{{- end }}
{{- with include "platform.licenceChoices" $platform }}

WARNING: The values declare no licence. {{ . }}
{{- end }}
{{- if and $values.database.replicas (hasSuffix ":v25.2.2" $values.images.cockroachdb) }}

WARNING: CockroachDB 25.2.2 can lose data and write incomplete backups. --reuse-values keeps that old default; use --reset-then-reuse-values.
{{- end }}
{{- if include "platform.cockroachKept" $values }}

WARNING: CockroachDB stays on 25.2, whose support is ending. Read docs/upgrading.md, then set platform.database.upgrade.
{{- end }}
{{- range $values.found.warnings }}

WARNING: {{ . }}
{{- end }}
{{- with $problems }}

WARNING: Some values are missing.{{ . }}
{{- end }}
{{- end }}
