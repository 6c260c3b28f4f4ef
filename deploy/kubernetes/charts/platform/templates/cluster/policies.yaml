{{- /* The peers that a name of files/flows.yaml stands for; none if this installation has no such thing. */}}
{{- define "platform.peers" }}
{{- $values := (first .).Values }}{{ $name := last . }}
{{- $namespaces := dict "dns" "kube-system" "ingress" $values.front.ingressNamespace "otherPrometheus" (include "platform.otherPrometheus" (first .)) }}
{{- if eq $values.scaling.provider "keda" }}{{ $_ := set $namespaces "keda" $values.scaling.kedaNamespace }}{{ end }}
{{- if $values.monitoring.otlp }}{{ $_ := set $namespaces "monitoring" $values.monitoringNamespace }}{{ end }}
{{- with get $namespaces $name }}
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ . }} } }
{{- end }}
{{- if eq $name "anyPod" }}
        - namespaceSelector: {}
{{- end }}
{{- range index $values.networks $name }}
        - ipBlock: { cidr: {{ quote . }} }
{{- end }}
{{- if include "platform.runs" . }}
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ include "platform.namespace" . }} } }
          podSelector: { matchLabels: {{ include "platform.label" $name }} }
{{- end }}
{{- end }}

{{- /* The rules of a role in one direction: (list $ ROLE ITS-END FLOWS OTHER-END). A rule without peers is for anybody. */}}
{{- define "platform.rules" }}
{{- $other := last . }}
{{- range $flow := index . 3 }}
{{- $peers := "" }}{{ $isOpen := has "anybody" (get $flow $other) }}
{{- range get $flow $other }}
{{- $peers = print $peers (include "platform.peers" (list (first $) .)) }}
{{- /* These may run on a node, and Cilium matches no node by an ipBlock. */}}
{{- if and (has . (list "api-server" "dns" "nodes")) (has "0.0.0.0/0" (index (first $).Values.networks .)) }}{{ $isOpen = true }}{{ end }}
{{- end }}
{{- if and (has (index $ 1) (get $flow (index $ 2))) (or $peers $isOpen) }}
    - ports:
        {{- range $protocol := list "tcp" "udp" }}{{ range index $flow $protocol }}
        - { port: {{ . }}, protocol: {{ upper $protocol }} }
        {{- end }}{{ end }}
      {{- if not $isOpen }}
      {{ $other }}:{{ $peers }}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if or (.Values.external).world (.Values.external).cache }}
{{- /* The chart does not see the connection strings, so it knows no port. The server may be a pod, whose own policy then decides. */}}
{{ include "platform.object" (list $ "ops" "networking.k8s.io/v1/NetworkPolicy" "external-stores") }}
spec:
  podSelector:
    matchExpressions: [{ key: planetary-survival/role, operator: In, values: [game-server, mesh-coordinator, gateway, ops] }]
  policyTypes: [Egress]
  egress:
    - ports: [{ protocol: TCP, port: 1024, endPort: 65535 }]
      to:
        {{- include "platform.peers" (list $ "anyPod") }}
        {{- include "platform.peers" (list $ "external") }}
{{- end }}
{{- /* Each policy selects one role, and so denies all else to its pods. Other pods in the namespaces are not affected. */}}
{{- $flows := (tpl (.Files.Get "files/flows.yaml") . | fromYaml).flows }}
{{- $makesKeys := or (has "helm" (list .Values.secrets.provider .Values.certificates.provider)) (include "platform.storesBackups" .) }}
{{- range $role := without (include "platform.roles" . | splitList " ") (empty $makesKeys | ternary "ops-keys" "") }}
{{ include "platform.object" (list $ $role "networking.k8s.io/v1/NetworkPolicy") }}
spec:
  podSelector: { matchLabels: {{ include "platform.label" $role }} }
  policyTypes: [Ingress, Egress]
  ingress:{{ include "platform.rules" (list $ $role "to" $flows "from") | default " []" }}
  egress:{{ include "platform.rules" (list $ $role "from" $flows "to") | default " []" }}
{{- end }}
