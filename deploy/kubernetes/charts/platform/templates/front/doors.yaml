{{- /* UDP and TCP apart: not every cloud's load balancer takes both. With Local, the addresses of players stay theirs. */}}
{{- $nodePorts := .Values.front.nodePorts | default dict }}
{{- $edge := dict "name" "edge" "protocol" "UDP" "port" 7777 }}
{{- $https := dict "name" "https" "port" (.Values.front.httpsPort | default 443) "targetPort" 8443 }}
{{- range $name, $port := dict "game-server-lb" $edge "gateway-lb" $https }}{{ $nodePort := get $nodePorts $port.name }}
{{ include "platform.object" (list $ "gateway" "v1/Service" $name) }}
  annotations: {{ get $.Values.front (print $port.name "Annotations") | default dict | toJson }}
spec:
  type: {{ empty $nodePort | ternary "LoadBalancer" "NodePort" }}
  externalTrafficPolicy: Local
  selector: {{ include "platform.label" "gateway" }}
  ports: [{{ empty $nodePort | ternary $port (merge (dict "nodePort" $nodePort) $port) | toJson }}]
{{- end }}
{{- /* A query's challenge is valid at one server only, so a client must keep reaching the same one. */}}
{{- $query := .Values.front.queryService | default "NodePort" }}
{{- /* Helm 3 patches only the first of two ports with one number. Two Services are no way out, because they cannot share a node port. */}}
{{- $live := and $nodePorts.query (ne $query "ClusterIP") (lookup "v1" "Service" .Values.namespace "game-server-query").spec }}
{{- if and $live (lt (regexFindAll (printf `"nodePort":%v,` $nodePorts.query) (toJson $live) -1 | len) 2) }}
{{- fail (print "Nothing was changed.\n\nHelm cannot change the node port of both TCP and UDP. Delete the Service, then repeat this upgrade:\n"
  "  kubectl -n " .Values.namespace " delete service game-server-query") }}
{{- end }}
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
{{- $annotations := deepCopy (.Values.front.ingressAnnotations | default dict) }}{{ $known := .Files.Get "files/ingress.yaml" | fromYaml }}
{{- /* Players of an installation that serves plain HTTP and has no certificate would be locked out. */}}
{{- if kindIs "invalid" .Values.front.plainHttp }}
{{- $live := lookup "networking.k8s.io/v1" "Ingress" .Values.namespace "gateway" }}
{{- $isSecure := or (($live.metadata).annotations | default dict | dig "kubernetes.io/ingress.allow-http" "") .Values.certificates.publicIssuer
  .Values.certificates.acmeSolver (lookup "v1" "Secret" .Values.namespace "gateway-tls") }}
{{- $_ := set .Values.front "plainHttp" (and (not (empty $live)) (not $isSecure)) }}
{{- end }}
{{- if not .Values.front.plainHttp }}
{{- $annotations = merge $annotations $known.httpsOnly }}
{{- if .Capabilities.APIVersions.Has "traefik.io/v1alpha1/Middleware" }}
{{- $key := "traefik.ingress.kubernetes.io/router.middlewares" }}
{{- $_ := set $annotations $key (list (printf "%s-gateway@kubernetescrd" .Values.namespace) (get $annotations $key) | compact | join ",") }}
{{ include "platform.object" (list $ "gateway" "traefik.io/v1alpha1/Middleware") }}
spec: { redirectScheme: { scheme: https, permanent: true } }
{{- else }}{{ $annotations = merge $annotations (dict "traefik.ingress.kubernetes.io/router.tls" "true") }}
{{- end }}
{{- end }}
{{- if .Values.front.ingressTls13 }}
{{- $annotations = merge $annotations $known.tls13 }}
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
