# Every key of values.yaml, and what it takes. templates/checks/_values.tpl explains the types. The key "*" stands for any other name
# that does not look like a typing error.
namespace: name
monitoringNamespace: name
createNamespaces: flag
domain: host
registry: text
tag: quoted
imageMirror: registry
allowPlaceholders: flag
pullSecrets: [text]
settings: &texts { "*": text }
standby: flag
mend: [name]
services: [name]
external: { world: flag, cache: flag }
front:
  edgeHost: text
  edgeAnnotations: *texts
  httpsAnnotations: *texts
  httpsPort: 0..65535
  nodePorts: { edge: 0..65535, https: 0..65535, query: 0..65535 }
  queryService: NodePort|LoadBalancer|ClusterIP
  ingress: flag
  anyHost: flag
  ingressClass: text
  ingressAnnotations: *texts
  ingressTls13: flag
  ingressNamespace: name
storage: { class: text, provisioner: text, parameters: *texts }
secrets:
  provider: text
  key: text
  omit: [database-licence|slack-url|pagerduty-key]
  stores:
    "*": any
    vault: { "*": any, server: text, path: text, version: text, auth: any }
    aws: { "*": any, service: text, region: text }
    gcpsm: { "*": any, projectID: text }
certificates: { provider: helm|cert-manager, issuer: text, publicIssuer: text, acmeSolver: any }
coordinators: 3..10
scaling:
  provider: hpa|keda
  kedaNamespace: name
  game-server: { min: 2..10000, max: 2..10000 }
  gateway: &pods { min: 0..10000, max: 1..10000 }
  mesh-coordinator: *pods
database: { replicas: 0..1000, connection: text, upgrade: flag, locality: text, clusterDomain: text, join: [text], initialise: flag }
backups: { places: [text], query: text, credentials: text, port: 0..65535 }
monitoring:
  provider: helm|prometheus-operator
  omit: [node-exporter|kube-state-metrics|fluent-bit]
  prometheus: { namespace: name, serviceAccount: text, url: text, labels: *texts }
  dashboardLabels: *texts
  otlp: text
  retentionSize: text
  logs: any
  elasticsearch: flag
{{- $images := list "ops" "cockroachdb" "redis" "prometheus" "alertmanager" "grafana" "node-exporter" "kube-state-metrics" "fluent-bit" "elasticsearch" "kibana" }}
{{- $roles := concat (list "game-server" "mesh-coordinator" "gateway") $images (kindIs "slice" .Values.services | ternary .Values.services list) }}
images: { {{ range append $images "haproxy" }}{{ . }}: text, {{ end }} }
accounts: { {{ range $roles }}{{ . }}: *texts, {{ end }} }
networks:
  {{- range concat $roles (list "api-server" "dns" "nodes" "internet" "metadata" "database" "external" "sign-in" "ingress" "keda" "monitoring") }}
  {{ . }}: [range]
  {{- end }}
sizes:
  {{- range concat $roles (list "others" "sentinel" "haproxy" "init" "owner") }}
  {{ . }}: { cpu: quantity, cpuMax: quantity, memory: quantity, memoryMax: quantity, storage: quantity }
  {{- end }}
global: any
