{{- /* Helm may patch only the first of two ports with one number. Two Services are no way out, because they cannot share a node port. */}}
{{- define "platform.checkQueryPort" }}
{{- $port := (.Values.front.nodePorts).query }}{{ $live := (lookup "v1" "Service" .Values.namespace "game-server-query").spec }}
{{- $fixed := regexFindAll (printf `"nodePort":%v,` $port) (toJson $live) -1 }}
{{- if and $port $live (ne (.Values.front.queryService | default "") "ClusterIP") (lt (len $fixed) 2) }}

Helm cannot change the node port of both TCP and UDP. Delete the Service, then repeat this upgrade:
  kubectl -n {{ .Values.namespace }} delete service game-server-query
{{- end }}
{{- end }}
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
{{- /* A query's challenge is valid at one server only, so a client must keep reaching the same one. */}}
{{- $query := .Values.front.queryService | default "NodePort" }}
{{ include "platform.object" (list $ "game-server" "v1/Service" "game-server-query") }}
spec:
  type: {{ $query }}
  {{- if ne $query "ClusterIP" }}
  externalTrafficPolicy: Local
  {{- end }}
  sessionAffinity: ClientIP
  selector: {{ include "platform.label" "game-server" }}
  ports:
    {{- range list "TCP" "UDP" }}
    - { name: query-{{ lower . }}, protocol: {{ . }}, port: 7778{{ if and $nodePorts.query (ne $query "ClusterIP") }}, nodePort: {{ $nodePorts.query }}{{ end }} }
    {{- end }}
{{- if dig "ingress" true .Values.front }}
{{- $annotations := deepCopy (.Values.front.ingressAnnotations | default dict) }}
{{- /* Players of an installation that serves plain HTTP and has no certificate would be locked out. */}}
{{- if kindIs "invalid" .Values.front.plainHttp }}
{{- $live := lookup "networking.k8s.io/v1" "Ingress" .Values.namespace "gateway" }}
{{- $isSecure := or (($live.metadata).annotations | default dict | dig "kubernetes.io/ingress.allow-http" "") .Values.certificates.publicIssuer
  .Values.certificates.acmeSolver (lookup "v1" "Secret" .Values.namespace "gateway-tls") }}
{{- $_ := set .Values.front "plainHttp" (and (not (empty $live)) (not $isSecure)) }}
{{- end }}
{{- if not .Values.front.plainHttp }}
{{- /* The Ingress API has no field for a redirect. */}}
{{- $annotations = merge $annotations (.Files.Get "files/https-only.yaml" | fromYaml) }}
{{- if .Capabilities.APIVersions.Has "traefik.io/v1alpha1/Middleware" }}
{{- $key := "traefik.ingress.kubernetes.io/router.middlewares" }}
{{- $_ := set $annotations $key (list (printf "%s-gateway@kubernetescrd" .Values.namespace) (get $annotations $key) | compact | join ",") }}
{{ include "platform.object" (list $ "gateway" "traefik.io/v1alpha1/Middleware") }}
spec: { redirectScheme: { scheme: https, permanent: true } }
{{- else }}{{ $annotations = merge $annotations (dict "traefik.ingress.kubernetes.io/router.tls" "true") }}
{{- end }}
{{- end }}
{{- if .Values.front.ingressTls13 }}
{{- /* The Ingress API has no field for the TLS version. ingress-nginx has no annotation either, so it gets no cipher that TLS 1.2 could use with a certificate. */}}
{{- $annotations = merge $annotations (dict
  "alb.ingress.kubernetes.io/ssl-policy" "ELBSecurityPolicy-TLS13-1-3-2021-06"
  "haproxy-ingress.github.io/ssl-options-host" "ssl-min-ver TLSv1.3"
  "nginx.ingress.kubernetes.io/ssl-ciphers" "PSK-AES256-GCM-SHA384"
  "projectcontour.io/tls-minimum-protocol-version" "1.3") }}
{{- if .Capabilities.APIVersions.Has "traefik.io/v1alpha1/TLSOption" }}
{{- $annotations = merge $annotations (dict "traefik.ingress.kubernetes.io/router.tls.options" (printf "%s-gateway@kubernetescrd" .Values.namespace)) }}
{{ include "platform.object" (list $ "gateway" "traefik.io/v1alpha1/TLSOption") }}
spec: { minVersion: VersionTLS13 }
{{- end }}
{{- end }}
{{ include "platform.object" (list $ "gateway" "networking.k8s.io/v1/Ingress") }}
  annotations: {{ toJson $annotations }}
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
