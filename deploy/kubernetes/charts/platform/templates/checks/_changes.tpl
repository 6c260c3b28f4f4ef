{{/* Each check looks at the cluster, and writes one paragraph for each change that Kubernetes would refuse or that would lose data. */}}

{{/* (list $ TEXT): adds a warning to the notes. */}}
{{- define "platform.warn" }}
{{- $found := (first .).Values.found }}{{ $_ := set $found "warnings" (append $found.warnings (last .)) }}
{{- end }}

{{/* (list $ OBJECT): not empty if a live object belongs to this release. */}}
{{- define "platform.owns" }}
{{- $release := (first .).Release }}{{ $annotations := dig "metadata" "annotations" dict (last .) }}
{{- if and (eq (get $annotations "meta.helm.sh/release-name") $release.Name) (eq (get $annotations "meta.helm.sh/release-namespace") $release.Namespace) }}true{{ end }}
{{- end }}

{{/* (list $ ROLE): the spec of this release's live StatefulSet as JSON, or {}. */}}
{{- define "platform.installedSet" }}
{{- $live := lookup "apps/v1" "StatefulSet" (include "platform.namespace" .) (last .) }}
{{- include "platform.owns" (list (first .) $live) | empty | ternary dict $live.spec | toJson }}
{{- end }}

{{/*
A StatefulSet's claim template cannot change. It keeps its first size, so that every revision can be rolled back to, and the operator grows the claims.
A new StatefulSet is no way out: it would start with one pod, until its autoscaler adds the others.
*/}}
{{- define "platform.checkVolumes" }}
{{- $class := .Values.storage.class | default "" }}{{ $isOfOtherClass := false }}
{{- range $role := include "platform.roles" . | splitList " " }}
{{- $namespace := include "platform.namespace" (list $ $role) }}
{{- range (include "platform.installedSet" (list $ $role) | fromJson).volumeClaimTemplates }}
{{- $size := get $.Values.sizes $role }}{{ $first := .spec.resources.requests.storage }}{{ $name := printf "platform.sizes.%s.storage" $role }}
{{- if and (not $isOfOtherClass) (ne $class (.spec.storageClassName | default "")) }}{{ $isOfOtherClass = true }}

The volumes have the storage class {{ quote .spec.storageClassName }}, which cannot change. Set platform.storage.class to that again.
To move to another class, restore a backup into a new installation (docs/recovery.md).
{{- end }}
{{- if include "platform.exceeds" (list $first $size.storage) }}

Volumes cannot shrink. Set {{ $name }} to {{ $first }} again.
{{- else if include "platform.exceeds" (list $size.storage $first) }}
{{- $claims := list }}{{ $small := list }}
{{- range (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- if regexMatch (printf `^data-%s-\d+$` $role) .metadata.name }}{{ $claims = append $claims .metadata.name }}
{{- if include "platform.exceeds" (list $size.storage .spec.resources.requests.storage) }}{{ $small = append $small .metadata.name }}{{ end }}
{{- end }}
{{- end }}
{{- $grow := printf `kubectl -n %s patch pvc %s -p '{"spec":{"resources":{"requests":{"storage":"%s"}}}}'` $namespace (join " " $small) $size.storage }}
{{- if not $claims }}

Helm cannot raise {{ $name }}. The StatefulSet has no volume yet, so delete it, then repeat this upgrade:
  kubectl -n {{ $namespace }} delete statefulset {{ $role }}
{{- else if has (first $claims) $small }}

Helm cannot raise {{ $name }}. Grow the volumes first, then repeat this upgrade:
  {{ $grow }}
{{- else if $small }}
{{- include "platform.warn" (list $ (printf "New volumes of %s start with %s. Grow them:\n  %s" $role $first $grow)) }}
{{- end }}
{{- end }}
{{- $_ := set $size "storage" $first }}
{{- end }}
{{- end }}
{{- $live := and $class .Values.storage.provisioner (lookup "storage.k8s.io/v1" "StorageClass" "" $class) }}
{{- if and $live (not (include "platform.owns" (list . $live))) }}
{{- $_ := set .Values.storage "provisioner" "" }}
{{- include "platform.warn" (list . (printf "The storage class %s exists already, and is used as it is." $class)) }}
{{- else if and $live (not (deepEqual (list $live.provisioner ($live.parameters | default dict)) (list .Values.storage.provisioner (.Values.storage.parameters | default dict)))) }}

Helm cannot change the provisioner or the parameters of a storage class. Delete it, then repeat this upgrade. Existing volumes stay as they are:
  kubectl delete storageclass {{ $class }}
{{- end }}
{{- end }}

{{- define "platform.checkChanges" }}
{{- $namespace := .Values.namespace }}
{{- range (lookup "scheduling.k8s.io/v1" "PriorityClass" "" "").items }}
{{- if and (include "platform.owns" (list $ .)) (hasSuffix "-core" .metadata.name) (ne .metadata.name (print $namespace "-core")) }}

Volumes and keys cannot move to another namespace. Set platform.namespace to {{ trimSuffix "-core" .metadata.name }} again.
{{- end }}
{{- end }}
{{- if lookup "v1" "Service" $namespace (printf "mesh-coordinator-%d-service" .Values.coordinators) }}

platform.coordinators cannot be lowered to {{ .Values.coordinators }}, because any member may be a Raft voter. Set it to its former value again.
{{- end }}
{{- /* files/guard.yaml refuses the same, but only halfway through an upgrade, and it knows no pod's name. */}}
{{- range $role := list "cockroachdb" "mesh-coordinator" }}{{ $mend := $.Values.mend | default list }}
{{- $count := int (include "platform.installedSet" (list $ $role) | fromJson).replicas }}{{ $down := list }}
{{- range until $count }}
{{- $name := printf "%s-%d" $role . }}{{ $pod := lookup "v1" "Pod" $namespace $name }}{{ $isReady := false }}
{{- range dig "status" "conditions" list $pod }}{{ if eq .type "Ready" }}{{ $isReady = eq .status "True" }}{{ end }}{{ end }}
{{- if or (not $isReady) $pod.metadata.deletionTimestamp }}{{ $down = append $down $name }}
{{- else if has $name $mend }}{{ include "platform.warn" (list $ (printf "%s is ready. Take it out of platform.mend." $name)) }}
{{- end }}
{{- end }}
{{- if and (lt (len $down) $count) (ne (len (concat $mend $down | uniq)) (len (uniq $mend))) }}

Not ready: {{ join ", " $down }}. An update would stop another pod of {{ $role }}, and could lose the quorum. Wait until all are ready.
If this upgrade mends them, or does not change {{ $role }}, add --set 'platform.mend={ {{- concat $mend $down | uniq | join "," -}} }'.
{{- end }}
{{- end }}
{{- $database := include "platform.installedSet" (list $ "cockroachdb") }}
{{- $nodes := int (fromJson $database).replicas }}{{ $wanted := int .Values.database.replicas }}
{{- $isExternal := (.Values.external).world }}
{{- if not (or $wanted $isExternal .Values.networks.database) }}
{{- include "platform.warn" (list . "The network policies keep the mesh from its database. Set platform.networks.database to its addresses.") }}
{{- end }}
{{- if and $nodes (not $wanted) (not $isExternal) (contains "Host=cockroachdb-public;" .Values.database.connection) }}

With platform.database.replicas 0, the chart's database stops. Set platform.database.connection to the one that replaces it.
{{- else if and $nodes (not $wanted) }}
{{- $_ := set .Values.found "leavesDatabase" true }}
{{- include "platform.warn" (list . "The chart's database has stopped. Its volumes are kept, but no data has moved: see docs/deploy.md.") }}
{{- else if lt $wanted $nodes }}

Lowering platform.database.replicas from {{ $nodes }} to {{ $wanted }} would lose the data's quorum. First remove the last nodes with
`cockroach node decommission`, then run this, and repeat the upgrade:
  kubectl -n {{ $namespace }} scale statefulset cockroachdb --replicas={{ $wanted }}
{{- end }}
{{- if and (eq .Values.scaling.provider "keda") (lookup "autoscaling/v2" "HorizontalPodAutoscaler" $namespace "game-server") }}

KEDA refuses a workload that has another autoscaler. Delete those, then repeat this upgrade:
  kubectl -n {{ $namespace }} delete hpa game-server mesh-coordinator gateway
{{- end }}
{{- with .Values.backups.credentials }}
{{- if and $nodes $wanted (not (contains (printf `{"secretRef":{"name":%q}}` .) $database)) (not (lookup "v1" "Secret" $namespace .)) }}

The database would not start without the secret that platform.backups.credentials names. Create it, then repeat this upgrade:
  kubectl -n {{ $namespace }} create secret generic {{ . }} --from-env-file=FILE
{{- end }}
{{- end }}
{{- end }}
