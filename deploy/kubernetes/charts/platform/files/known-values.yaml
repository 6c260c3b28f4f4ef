# Every key of values.yaml, and what it takes. `./build publish` generates values.schema.json from this file.
# The types: text, quoted (text that YAML must not read as a number), flag, MIN..MAX, a choice A|B, name, host, registry, range, quantity, any,
# and [TYPE] for a list. The key "*" stands for any other name, and "ROLE" for each role of the chart and each service of the application.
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
  plainHttp: flag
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
database:
  replicas: 0..1000
  licence: secret|none|
  connection: text
  upgrade: flag
  locality: text
  clusterDomain: text
  join: [text]
  initialise: flag
backups: { places: [text], keysCopied: flag, byDatabase: flag, query: text, credentials: text, port: 0..65535 }
monitoring:
  provider: helm|prometheus-operator
  omit: [node-exporter|kube-state-metrics|fluent-bit]
  prometheus: { namespace: name, serviceAccount: text, url: text, labels: *texts }
  dashboardLabels: *texts
  otlp: text
  retentionSize: text
  logs: any
  elasticsearch: flag
  logDays: 1..10000
images:
  ops: text
  cockroachdb: text
  backup-store: text
  redis: text
  haproxy: text
  prometheus: text
  alertmanager: text
  grafana: text
  node-exporter: text
  kube-state-metrics: text
  fluent-bit: text
  elasticsearch: text
  kibana: text
accounts: { ROLE: *texts }
networks:
  ROLE: &ranges [range]
  api-server: *ranges
  dns: *ranges
  nodes: *ranges
  internet: *ranges
  metadata: *ranges
  database: *ranges
  external: *ranges
  sign-in: *ranges
  ingress: *ranges
  keda: *ranges
  monitoring: *ranges
sizes:
  ROLE: &size { cpu: quantity, cpuMax: quantity, memory: quantity, memoryMax: quantity, storage: quantity }
  others: *size
  sentinel: *size
  haproxy: *size
  init: *size
  owner: *size
  licence: *size
global: any
