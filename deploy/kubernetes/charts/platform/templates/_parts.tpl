{{/* The roles that pods of this installation play, with blanks between them. */}}
{{- define "platform.roles" -}}
{{- $monitoring := .Values.monitoring }}{{ $roles := list "game-server" "mesh-coordinator" "gateway" "redis" "ops" "ops-keys" }}
{{- if include "platform.storesBackups" . }}{{ $roles = append $roles "backup-store" }}{{ end }}
{{- if .Values.database.replicas }}{{ $roles = append $roles "cockroachdb" }}{{ end }}
{{- if not (include "platform.usesOperator" .) }}
{{- $roles = concat $roles (list "prometheus" "alertmanager" "grafana" "node-exporter" "kube-state-metrics" "fluent-bit") }}
{{- end }}
{{- if $monitoring.elasticsearch }}{{ $roles = concat $roles (list "fluent-bit" "elasticsearch" "kibana") }}{{ end }}
{{- range $monitoring.omit }}{{ $roles = without $roles . }}{{ end }}
{{- concat $roles (.Values.services | default list) | uniq | join " " }}
{{- end }}

{{/* (list $ ROLE): not empty if this installation has that role. */}}
{{- define "platform.runs" -}}
{{ if has (last .) (include "platform.roles" (first .) | splitList " ") }}true{{ end }}
{{- end }}

{{/* Not empty if the cluster's own Prometheus and Grafana take the place of the chart's. */}}
{{- define "platform.usesOperator" -}}
{{ if eq (.Values.monitoring.provider | default "helm") "prometheus-operator" }}true{{ end }}
{{- end }}

{{/* The namespace of a Prometheus that is not the chart's; empty if there is none. */}}
{{- define "platform.otherPrometheus" -}}
{{ (.Values.monitoring.prometheus).namespace | default (and (include "platform.usesOperator" .) .Values.monitoringNamespace) }}
{{- end }}

{{/* Any text, for use between double quotes. */}}
{{- define "platform.escaped" -}}
{{ toString . | toJson | trimPrefix `"` | trimSuffix `"` }}
{{- end }}

{{- define "platform.hosts" -}}
{{ with .Values.domain }}[{{ . }}, api.{{ . }}, coordinator.{{ . }}, monitoring.{{ . }}]{{ end }}
{{- end }}

{{/* Whether game servers read their zone from their node. From 1.35, Kubernetes copies it to the pod. */}}
{{- define "platform.readsNodes" -}}
{{ if semverCompare "<1.35.0-0" .Capabilities.KubeVersion.Version }}true{{ end }}
{{- end }}

{{/* (list VALUES NAME IMAGE): an image of the mesh, with the registry and tag of the values if it is still the default NAME:latest. */}}
{{- define "platform.image" -}}
{{- $values := first . }}{{ $name := index . 1 }}
{{- if eq (last .) (print $name ":latest") }}
{{- with $values.registry | default $values.imageMirror }}{{ include "platform.registry" . }}/{{ end }}{{ $name }}:{{ $values.tag | default "latest" }}
{{- else }}{{ last . }}{{ end }}
{{- end }}

{{/* (list VALUES IMAGE): the full name of another maker's image, in the mirror if it is a public one. */}}
{{- define "platform.publicImage" -}}
{{- $image := last . }}
{{- if not (contains "/" $image) }}{{ $image = print "library/" $image }}{{ end }}
{{- if not (regexMatch `^([^/]*[.:][^/]*|localhost)/` $image) }}{{ $image = print "docker.io/" $image }}{{ end }}
{{- with (first .).imageMirror }}{{ $image = regexReplaceAllLiteral `^(docker\.io|registry\.k8s\.io)/` $image (print (include "platform.registry" .) "/") }}{{ end }}
{{- $image }}
{{- end }}

{{/* A registry's address as an image's name needs it. */}}
{{- define "platform.registry" -}}
{{ regexReplaceAll `^https?://|/+$` (trim .) "" }}
{{- end }}

{{/* Takes a role. */}}
{{- define "platform.label" -}}
{ planetary-survival/role: {{ . }} }
{{- end }}

{{/* All that follow take (list $ ROLE …). */}}
{{- define "platform.namespace" -}}
{{- $values := (first .).Values -}}
{{- $roles := list "game-server" "mesh-coordinator" "gateway" "redis" "cockroachdb" "ops" "ops-keys" "backup-store" -}}
{{ concat $roles ($values.services | default list) | has (index . 1) | ternary $values.namespace $values.monitoringNamespace }}
{{- end }}

{{/* The beginning of an object, up to its labels: … API/KIND NAME; the name is the role's if there is none. */}}
{{- define "platform.object" -}}
---
apiVersion: {{ dir (index . 2) }}
kind: {{ base (index . 2) }}
metadata:
  name: {{ gt (len .) 3 | ternary (last .) (index . 1) }}
  namespace: {{ include "platform.namespace" . }}
  labels: {{ include "platform.label" (index . 1) }}
{{- end }}

{{/* A pod's template, up to its containers: … what its files say, so that it starts anew when they change. */}}
{{- define "platform.pod" -}}
{{- $role := index . 1 -}}
metadata:
  labels: {{ include "platform.label" $role }}
  {{- with slice . 2 }}
  annotations: { planetary-survival/settings: {{ toJson . | sha256sum | quote }} }
  {{- end }}
spec:
  serviceAccountName: {{ $role }}
  enableServiceLinks: false
  securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
  {{- if has $role (list "cockroachdb" "redis") }}
  priorityClassName: {{ (first .).Values.namespace }}-core
  topologySpreadConstraints:
    {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
    - { topologyKey: {{ . }}, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: {{ include "platform.label" $role }} } }
    {{- end }}
  {{- end }}
{{- end }}

{{/* Name, image, size and rights of a container: (list $ NAME), or (list $ NAME IMAGE) if those differ. */}}
{{- define "platform.container" -}}
{{- $values := (first .).Values }}{{ $name := index . 1 }}{{ $size := get $values.sizes $name | default $values.sizes.others -}}
- name: {{ $name }}
  {{- $image := and (eq (last .) "cockroachdb") (include "platform.cockroachKept" $values) | default (get $values.images (last .)) }}
  image: {{ if eq (last .) "ops" }}{{ include "platform.image" (list $values "ops" $image) }}{{ else }}{{ include "platform.publicImage" (list $values $image) }}{{ end }}
  imagePullPolicy: IfNotPresent
  resources:
    requests: { cpu: {{ quote $size.cpu }}, memory: {{ $size.memory }} }
    limits: { cpu: {{ quote $size.cpuMax }}, memory: {{ $size.memoryMax }} }
  securityContext:
    allowPrivilegeEscalation: false
    capabilities: { drop: [ALL] }
    {{- /* Elastic's programs write beside their settings, and the logs of a node are root's to read. */}}
    readOnlyRootFilesystem: {{ not (has $name (list "elasticsearch" "kibana")) }}
    {{- if eq $name "fluent-bit" }}
    runAsNonRoot: false
    runAsUser: 0
    {{- end }}
{{- end }}

{{/* A StatefulSet with the volume "data", up to its pod's template, and the service that names its pods: … REPLICAS. */}}
{{- define "platform.statefulSet" -}}
{{- $values := (first .).Values }}{{ $role := index . 1 -}}
{{ include "platform.object" (list (first .) $role "v1/Service" (print $role "-headless")) }}
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: {{ include "platform.label" $role }} }
{{ include "platform.object" (list (first .) $role "apps/v1/StatefulSet") }}
  {{- if eq $role "cockroachdb" }}
  annotations: { planetary-survival/mend: {{ join "," $values.mend | quote }} }
  {{- end }}
spec:
  serviceName: {{ $role }}-headless
  replicas: {{ last . }}
  podManagementPolicy: Parallel
  selector: { matchLabels: {{ include "platform.label" $role }} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: {{ $values.storage.class }}
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ (get $values.sizes $role).storage }} } }
{{- end }}

{{/* The service of a role that speaks HTTP: … PORT. */}}
{{- define "platform.service" -}}
{{ include "platform.object" (list (first .) (index . 1) "v1/Service") }}
spec:
  selector: {{ include "platform.label" (index . 1) }}
  ports: [{ name: http, port: {{ last . }} }]
{{- end }}

{{/* For each pod of a StatefulSet an address that outlives it, ready or not: … COUNT PORTS. */}}
{{- define "platform.addresses" -}}
{{- $role := index . 1 }}
{{- range until (int (index . 2)) }}
{{ include "platform.object" (list (first $) $role "v1/Service" (printf "%s-%d-service" $role .)) }}
  {{- if eq $role "mesh-coordinator" }}
  annotations: {{ omit (include "platform.kept" $ | fromYaml) "helm.sh/resource-policy" | toJson }}
  {{- end }}
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: {{ $role }}, statefulset.kubernetes.io/pod-name: {{ $role }}-{{ . }} }
  ports: {{ last $ }}
{{- end }}
{{- end }}
