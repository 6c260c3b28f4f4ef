{{/*
Refuses to upgrade an installation of 1.3 or earlier, running or stopped: only the chart of 2.0 takes over its keys and namespaces.
Each later one has the account ops-keys, which Helm creates before any ConfigMap.
*/}}
{{- define "platform.checkOlderRelease" }}
{{- if and (lookup "v1" "ConfigMap" .Values.namespace "mesh-settings") (not (lookup "v1" "ServiceAccount" .Values.namespace "ops-keys")) }}

This installation is of release 1.3 or earlier. Upgrade it to 2.0 first, and then repeat this command.
Release 2.0 is commit 3f13dab5. Its chart prints the steps, and its docs/upgrading.md describes them:
  git worktree add ../planetary-survival-2.0 3f13dab5
{{- end }}
{{- end }}

{{/*
Takes the top chart. Refuses to upgrade a running mesh of 2.0, whose workloads and pods have another label planetary-survival/release.

The printed steps delete those workloads, so that the upgrade creates them as an install does. No autoscaler would raise a count of zero,
and the label is part of their selectors, which cannot change. Annotations of mesh-settings keep their images and size meanwhile.
*/}}
{{- define "platform.checkRelease" }}
{{- $chart := .Subcharts.platform }}{{ $values := $chart.Values }}{{ $namespace := $values.namespace }}
{{- $roles := list "gateway" "game-server" "mesh-coordinator" }}{{ $isRunning := false }}{{ $upgraded := 0 }}
{{- $noted := lookup "v1" "ConfigMap" $namespace "mesh-settings" | dig "metadata" "annotations" dict }}
{{- $images := get $noted "planetary-survival/images-of-2" | splitList "," | compact }}
{{- $servers := get $noted "planetary-survival/servers-of-2" | int }}
{{- range $kind := list "v1/Pod" "apps/v1/Deployment" "apps/v1/StatefulSet" }}
{{- range (lookup (dir $kind) (base $kind) $namespace "").items }}
{{- $labels := .metadata.labels | default dict }}{{ $role := get $labels "app.kubernetes.io/component" }}
{{- if not (and (has $role $roles) (eq (get $labels "app.kubernetes.io/instance") $.Release.Name)) }}
{{- else if eq (get $labels "planetary-survival/release") "3" }}{{ if .spec.template }}{{ $upgraded = add1 $upgraded }}{{ end }}
{{- else }}{{ $isRunning = true }}
{{- with .spec.template }}{{ $images = prepend $images (first .spec.containers).image | uniq }}{{ end }}
{{- if and .spec.replicas (eq $role "game-server") }}{{ $servers = int .spec.replicas }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- $weekly := lookup "batch/v1" "CronJob" $namespace "backup-weekly" }}
{{- if and $isRunning $weekly }}
{{- $images = append $images (first $weekly.spec.jobTemplate.spec.template.spec.containers).image | uniq }}
{{- end }}
{{- $next := include "platform.nextImages" (list . $images) | fromJson }}
{{- if and .Release.IsUpgrade (or $isRunning (and $next.stale (lt $upgraded (len $roles)))) }}
{{- $steps := dict "top" . "isRunning" $isRunning "images" $images "servers" $servers "weekly" $weekly "next" $next }}
{{- fail (include "platform.upgradeSteps" $steps) }}
{{- end }}
{{- end }}

{{/* (list TOP EARLIER-IMAGES): as JSON, the earlier images that this upgrade would run again, and the values that name new ones. */}}
{{- define "platform.nextImages" }}
{{- $values := (first .).Values.platform }}{{ $earlier := last . }}{{ $stale := list }}{{ $set := list }}
{{- $tag := (first .).Subcharts.platform.Chart.Version }}
{{- if contains (printf ":%s," $tag) (print (join "," $earlier) ",") }}{{ $tag = print $tag "-new" }}{{ end }}
{{- range $name := list "gateway" "game-server" "mesh-coordinator" "ops" }}
{{- $key := replace "-" "_" $name }}{{ $path := "platform.images.ops" }}{{ $given := $values.images.ops }}
{{- if ne $name "ops" }}
{{- $path = printf "parameters.%s.%s_image" $key $key }}{{ $given = index (first $).Values.parameters $key (print $key "_image") }}
{{- end }}
{{- $image := include "platform.image" (list $values $name $given) }}{{ $isStale := has $image $earlier }}
{{- if $isStale }}{{ $stale = append $stale $image }}{{ end }}
{{- if ne $given (print $name ":latest") }}
{{- $set = append $set (print $path "=" ($isStale | ternary (print (regexReplaceAll `(:[^:/@]+)?(@.*)?$` $image "") ":" $tag) $image)) }}
{{- else if ne $name "ops" }}
{{- $set = append $set (print "platform.tag=" ($isStale | ternary $tag ($values.tag | default "latest"))) }}
{{- end }}
{{- end }}
{{- with $values.registry }}{{ $set = append $set (print "platform.registry=" .) }}{{ end }}
{{- dict "stale" $stale "tag" $tag "set" (uniq $set | join ",") | toJson }}
{{- end }}

{{- define "platform.upgradeSteps" }}
{{- $release := .top.Release }}{{ $values := .top.Values.platform }}{{ $kubectl := print "kubectl -n " $values.namespace }}
{{- $earlier := printf "app.kubernetes.io/instance=%s,planetary-survival/release!=3,app.kubernetes.io/component" $release.Name -}}
Nothing was changed.
{{- if .isRunning }} This mesh is of release 2.0, which cannot run beside 3.0.
Run these commands in bash, each only after the one before has succeeded. They can be repeated. See docs/upgrading.md.
{{- end }}
{{- with .next.stale }}

These images are of the earlier release: {{ join ", " . }}.
First build and push those of 3.0 with a new tag, such as {{ $.next.tag }}.
{{- end }}
{{- if .isRunning }}

Stop the mesh. Its volumes stay. The coordinators stop last, because the game servers need them to save:
  {{ $kubectl }} annotate --overwrite configmap mesh-settings planetary-survival/servers-of-2={{ .servers }} \
    planetary-survival/images-of-2={{ join "," .images }}
{{- if eq $values.scaling.provider "keda" }}
  {{ $kubectl }} delete scaledobject gateway game-server mesh-coordinator --ignore-not-found
{{- end }}
{{- range list " in (gateway,game-server)" "=mesh-coordinator" }}
  {{ $kubectl }} delete deployment,statefulset,pod --cascade=foreground \
    -l '{{ $earlier }}{{ . }}'
{{- end }}
{{- if $values.standby }}

This is a standby cluster, so go on only after the primary has been upgraded.
{{- else }}

{{ include "platform.backupSteps" . }}
{{- end }}
{{- end }}

Upgrade, which starts the mesh. If you use `aspire deploy` or a chart in another folder, repeat your own command with the new images:
  helm upgrade {{ $release.Name }} deploy/kubernetes -n {{ $release.Namespace }} --reset-then-reuse-values --timeout 1h \
    --set-string {{ .next.set }}
{{- if gt .servers (int (index $values.scaling "game-server" "min")) }}
  {{ $kubectl }} scale statefulset game-server --replicas={{ .servers }}
{{- end }}
{{- end }}

{{/* CockroachDB backs up the state of ten seconds ago. */}}
{{- define "platform.backupSteps" }}
{{- $chart := .top.Subcharts.platform }}{{ $values := $chart.Values }}{{ $kubectl := print "kubectl -n " $values.namespace }}
{{- if or .weekly $values.database.replicas -}}
Back up the world {{ if .weekly }}to the folder weekly of platform.backups.places{{ else }}and download the backup{{ end }}.
{{- " " }}That is the only way back. If the job does not complete, read its log:
  {{ $kubectl }} delete job backup-before-3 --ignore-not-found && sleep 10
{{- if .weekly }}
  {{ $kubectl }} create job backup-before-3 --from=cronjob/backup-weekly
{{- else }}
  {{ $kubectl }} create -f - <<< {{ include "platform.backupWithoutPlace" . }}
{{- end }}
  {{ $kubectl }} wait job/backup-before-3 --for=condition=Complete --timeout=3h
{{- if not .weekly }}
  {{ $kubectl }} exec cockroachdb-0 -- tar -C /data/extern -c before-3 > before-3.tar
{{- end }}
{{- else -}}
Back up the world and download the backup. That is the only way back. If the database is not PostgreSQL, use its own tools instead:
  {{ $kubectl }} delete pod backup-before-3 --ignore-not-found
  {{ $kubectl }} create -f - <<< {{ include "platform.backupWithoutPlace" . }}
  {{ $kubectl }} wait pod/backup-before-3 --for=condition=Ready --timeout=10m
  {{ $kubectl }} exec backup-before-3 -- bash -c '
    {{- regexReplaceAll `(?m)^#.*\n` ($chart.Files.Get "files/dump-postgres.sh") "" | trim | nindent 4 }}
  ' > "$(date -u +%Y%m%dT%H%M%SZ).sql.gpg"
  {{ $kubectl }} delete pod backup-before-3
{{- end }}
{{- if not .weekly }}

Keep the key with it:
  {{ $kubectl }} get secret mesh-secrets -o 'jsonpath={.data.backup-key}' | base64 -d > backup-key
{{- end }}
{{- end }}

{{/*
What makes the backup if there are no backup jobs, as quoted JSON. The chart's database, which then spans several clusters, writes to its first
node's volume, through the ops image that belongs to the running servers: `aspire deploy` has not pushed the new one yet. That image has no
pg_dump for an external one.
*/}}
{{- define "platform.backupWithoutPlace" }}
{{- $chart := .top.Subcharts.platform }}{{ $values := $chart.Values }}
{{- $_ := set $values "backups" (dict "query" "") }}
{{- $job := include "platform.opsJob" (list $chart "backup --to" (list "nodelocal://1/before-3") "weekly") | fromYaml }}
{{- $pod := $job.template }}{{ $container := first $pod.spec.containers }}
{{- $object := dict "apiVersion" "batch/v1" "kind" "Job" "metadata" (dict "name" "backup-before-3") "spec" $job }}
{{- if not $values.database.replicas }}
{{- $_ := set $container "image" (include "platform.publicImage" (list $values "postgres:18")) }}
{{- $_ := set $container "args" (list "sleep" "infinity") }}{{ $_ := set $pod.spec "terminationGracePeriodSeconds" 1 }}
{{- $object = merge (dict "apiVersion" "v1" "kind" "Pod" "metadata" $object.metadata) $pod }}
{{- else if eq $values.images.ops "ops:latest" }}
{{- range reverse .images }}
{{- $ops := regexReplaceAll `(^|/)game-server(:[^/@]+)$` . "${1}ops$2" }}{{ if ne $ops . }}{{ $_ := set $container "image" $ops }}{{ end }}
{{- end }}
{{- end -}}
'{{ toJson $object | replace "'" `\u0027` }}'
{{- end }}
