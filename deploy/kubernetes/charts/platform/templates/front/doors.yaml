{{- /* UDP and TCP apart: not every cloud's load balancer takes both. With Local, the addresses of players stay theirs. */}}
{{- $nodePorts := .Values.front.nodePorts | default dict }}
{{ include "platform.object" (list $ "gateway" "v1/Service" "game-server-lb") }}
  annotations: {{ toJson .Values.front.edgeAnnotations }}
spec:
  type: {{ empty $nodePorts.edge | ternary "LoadBalancer" "NodePort" }}
  externalTrafficPolicy: Local
  selector: {{ include "platform.label" "gateway" }}
  ports: [{ name: edge, protocol: UDP, port: 7777{{ with $nodePorts.edge }}, nodePort: {{ . }}{{ end }} }]
{{ include "platform.object" (list $ "gateway" "v1/Service" "gateway-lb") }}
  annotations: {{ toJson .Values.front.httpsAnnotations }}
spec:
  type: {{ empty $nodePorts.https | ternary "LoadBalancer" "NodePort" }}
  externalTrafficPolicy: Local
  selector: {{ include "platform.label" "gateway" }}
  ports: [{ name: https, port: {{ .Values.front.httpsPort | default 443 }}, targetPort: 8443{{ with $nodePorts.https }}, nodePort: {{ . }}{{ end }} }]
{{- if dig "ingress" true .Values.front }}
{{ include "platform.object" (list $ "gateway" "networking.k8s.io/v1/Ingress") }}
  annotations: {{ toJson .Values.front.ingressAnnotations }}
spec:
  {{- with .Values.front.ingressClass }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - secretName: gateway-tls
      hosts: {{ include "platform.hosts" . }}
  rules:
    {{- $http := "{ paths: [{ path: /, pathType: Prefix, backend: { service: { name: gateway-service, port: { name: http } } } }] }" }}
    {{- range include "platform.hosts" . | fromYamlArray }}
    - host: {{ . }}
      http: {{ $http }}
    {{- end }}
    {{- if .Values.front.anyHost }}
    - http: {{ $http }}
    {{- end }}
{{- end }}
