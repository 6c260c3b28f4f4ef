{{/* The roles that pods of this installation play, with blanks between them. */}}
{{- define "platform.roles" -}}
game-server mesh-coordinator gateway redis prometheus alertmanager grafana node-exporter kube-state-metrics fluent-bit ops
{{- if .Values.database.replicas }} cockroachdb{{ end }}
{{- if .Values.monitoring.elasticsearch }} elasticsearch kibana{{ end }}
{{- range .Values.services }} {{ . }}{{ end }}
{{- end }}

{{/* Any text, for use between double quotes. */}}
{{- define "platform.escaped" -}}
{{ toString . | toJson | trimPrefix `"` | trimSuffix `"` }}
{{- end }}

{{/* Whether Helm has a cluster before it. Without one no secret is drawn: each rendering would give another. */}}
{{- define "platform.installs" -}}
{{ if lookup "v1" "Namespace" "" "kube-system" }}true{{ end }}
{{- end }}

{{- define "platform.hosts" -}}
{{ with .Values.domain }}[{{ . }}, api.{{ . }}, coordinator.{{ . }}, monitoring.{{ . }}]{{ end }}
{{- end }}

{{/* Whether game servers read their zone from their node. From 1.35, Kubernetes copies it to the pod. */}}
{{- define "platform.readsNodes" -}}
{{ if semverCompare "<1.35.0-0" .Capabilities.KubeVersion.Version }}true{{ end }}
{{- end }}

{{/* (list VALUES NAME IMAGE): the image, with the registry and tag of the values if it is still the default NAME:latest. */}}
{{- define "platform.image" -}}
{{- $values := first . }}{{ $name := index . 1 }}
{{- if eq (last .) (print $name ":latest") }}
{{- with $values.registry }}{{ trimSuffix "/" . }}/{{ end }}{{ $name }}:{{ $values.tag | default "latest" }}
{{- else }}{{ or (and (eq $name "cockroachdb") (include "platform.cockroachKept" $values)) (last .) }}{{ end }}
{{- end }}

{{/* Takes a role. */}}
{{- define "platform.label" -}}
{ planetary-survival/role: {{ . }} }
{{- end }}

{{/* All that follow take (list $ ROLE …). */}}
{{- define "platform.namespace" -}}
{{- $values := (first .).Values -}}
{{- $roles := concat (list "game-server" "mesh-coordinator" "gateway" "redis" "cockroachdb" "ops") ($values.services | default list) -}}
{{ has (index . 1) $roles | ternary $values.namespace $values.monitoringNamespace }}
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
  image: {{ include "platform.image" (list $values (last .) (get $values.images (last .))) }}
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
        resources: { requests: { storage: {{ (get $values.sizes $role | default $values.sizes.others).storage }} } }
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
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: {{ $role }}, statefulset.kubernetes.io/pod-name: {{ $role }}-{{ . }} }
  ports: {{ last $ }}
{{- end }}
{{- end }}
