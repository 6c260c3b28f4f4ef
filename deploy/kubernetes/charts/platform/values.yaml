# In your own values file, put these keys under `platform:`. The defaults are production-sized and need no Kubernetes operator in the cluster.

# The chart uses a namespace that exists as it is. It creates a missing one, and keeps it when it is uninstalled.
namespace: planetary-survival
monitoringNamespace: monitoring
# False is only for namespaces that the chart has never rendered, if it is rendered without a cluster, as by Argo CD.
createNamespaces: true

# The base domain. The ingress serves DOMAIN, api.DOMAIN, coordinator.DOMAIN and monitoring.DOMAIN.
domain: planetary-survival.example.com

# Where `./build images TAG REGISTRY` pushed the four images. An image that is set by name (`parameters`, images.ops) takes precedence.
registry: ""
tag: latest
# A private mirror, such as mirror.example.org/hub. It replaces docker.io and registry.k8s.io in `images`, and is the default of `registry`.
imageMirror: ""

# `helm install` fails if a required value is missing or still a placeholder. With true, and in every upgrade, Helm only prints a warning.
allowPlaceholders: false

# Names of image pull secrets for private registries. They must exist in both namespaces.
pullSecrets: []

# Additional settings for all services, as environment variables, such as Planet__RadiusMetres: "16000" or Cluster__CalmFor: "00:15:00".
# Whole numbers arrive as typed. Quote what YAML would read differently, such as "1.10" or "010".
# Game__ActivateInNewWorld is "true" unless it is set here, so that a new world runs its game.
settings: {}

# True for a standby cluster, whose mesh waits until deploy/takeover gives it the world.
standby: false

# An upgrade is refused while a pod of the coordinators or the database is not ready. To mend such pods by an upgrade, name them here,
# such as [cockroachdb-0].
mend: []

# The AppHost sets these two. services: the application's own projects, each of which gets an API key and may call the gateway.
services: []
# Whether the mesh was given a connection string in place of the chart's database or Redis. It is in the secret supplied-settings.
external: { world: false, cache: false }

front:
  # The host name or address of the UDP load balancer game-server-lb, which tickets give to players. Defaults to play.DOMAIN.
  edgeHost: ""
  edgeAnnotations: {}
  httpsAnnotations: {}
  # The port of the load balancer gateway-lb, on which the gateway terminates TLS itself.
  httpsPort: 443
  # Without load balancers: fixed node ports for the two Services, such as { edge: 30777, https: 30443 }. Forward UDP 7777 and httpsPort to them.
  nodePorts: {}
  # The type of the Service game-server-query, for server browsers: NodePort (nodePorts.query fixes the port), LoadBalancer or ClusterIP.
  queryService: NodePort
  # False creates no Ingress, so that gateway-lb is the only way to the API.
  ingress: true
  # True makes the Ingress answer for any host, such as a bare IP address.
  anyHost: false
  # True makes the Ingress answer plain HTTP instead of redirecting it. Passwords and tickets then cross the network unencrypted.
  # If this is not set, only an installation that serves plain HTTP already goes on doing so, until it has a certificate.
  plainHttp: null
  # Defaults to the cluster's default ingress class.
  ingressClass: ""
  ingressAnnotations: {}
  # Makes the Ingress refuse TLS before 1.3, on Traefik, ingress-nginx, Contour, HAProxy Ingress and AWS's ALB. Configure any other controller yourself.
  ingressTls13: false
  # The ingress controller's namespace. Its pods may use the gateway's HTTP port, and the client addresses that they forward are trusted.
  ingressNamespace: ingress

storage:
  class: fast-ssd
  # The provisioner of the storage class that the chart creates. It creates none if this is empty or the class exists.
  provisioner: ebs.csi.aws.com
  parameters: { type: gp3, iops: "3000", throughput: "125", encrypted: "true" }

secrets:
  # helm: a job in the cluster generates the keys that are missing. Otherwise the name of a store below, read through External Secrets.
  provider: helm
  # The name of the secret in that store. docs/deploy.md lists its properties.
  key: planetary-survival
  # Optional properties that the store does not have: database-licence, slack-url, pagerduty-key. They get no ExternalSecret, which would stay unready.
  omit: []
  stores:
    vault: { server: "https://vault.example.com", path: secret, version: v2, auth: { kubernetes: { mountPath: kubernetes, role: planetary-survival } } }
    aws: { service: SecretsManager, region: us-east-1 }
    gcpsm: { projectID: planetary-survival }

certificates:
  # What issues the certificates of the database, Redis and their clients: helm or cert-manager.
  provider: helm
  # The cert-manager ClusterIssuer that signs them. If empty, the installation uses its own certificate authority.
  issuer: ""
  # An existing ClusterIssuer for the public host names.
  publicIssuer: ""
  # Without publicIssuer: a cert-manager solver, with which the chart creates a Let's Encrypt issuer. It may contain templates. HTTP-01 works only
  # through an ingress controller: { http01: { ingress: { ingressClassName: traefik } } }. With neither, create the secret gateway-tls yourself.
  acmeSolver: {}

# 3 to 10. Three are Raft voters, the rest are non-voting members. Raise it at any time, but never lower it: any member may have become a voter.
coordinators: 3

scaling:
  # hpa scales by CPU and memory. keda also scales by player count and tick rate.
  provider: hpa
  kedaNamespace: keda
  game-server: { min: 3, max: 100 }
  gateway: { min: 2, max: 10 }

database:
  # CockroachDB nodes: 3 to 5, or 1 for development. For an external database, set 0, `connection` and networks.database.
  replicas: 3
  # Several nodes need a licence, which a new install must declare, unless the secret store has database-licence.
  # secret: you create the secret database-licence with a key of that name. none: a trial, which CockroachDB throttles after a week.
  licence: ""
  # The connection string, without the password. The secret mesh-tls is mounted at /trust.
  connection: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key"
  # An installed CockroachDB 25.2 stays on that version until this is true. There is no way back: see docs/upgrading.md.
  upgrade: false
  locality: region=primary
  # For several cloud regions: this cluster's DNS domain as the others resolve it, their nodes to join, and whether this cluster initialises the database.
  clusterDomain: cluster.local
  join: []
  initialise: true

backups:
  # Backup locations, such as s3://BUCKET/planet. Add a second one for a copy in another cloud region. Each may have its own ?QUERY.
  # If empty, the chart's database is backed up to a volume in the cluster (sizes.backup-store), which does not survive the cluster's loss.
  places: []
  # True states that you have copies of backup-key and account-keys outside the cluster. `places` needs it, unless a secret store has them.
  keysCopied: false
  # True states that an external database has backups of its own. A new install with one needs this or `places`.
  byDatabase: false
  # The query string with which the CockroachDB nodes authenticate to a location that has none of its own. `accounts` sets their cloud identity.
  query: "?AUTH=implicit"
  # Without a cloud identity: a secret in the namespace whose keys become environment variables of whatever writes the backups, such as AWS_ACCESS_KEY_ID.
  credentials: ""
  # For the network policies: the port of an S3 store that does not use 443, such as 9000. The store may be a pod.
  port: 0

# Annotations of service accounts by role, such as cockroachdb: { eks.amazonaws.com/role-arn: … }.
accounts: {}

# Address ranges outside the pod network, for the network policies (files/flows.yaml). Make them as narrow as possible.
# Cilium never matches a node by its address. For api-server, nodes and dns, 0.0.0.0/0 therefore becomes a rule that restricts only the ports.
networks:
  api-server: [0.0.0.0/0]
  # Resolvers other than the pods in kube-system. Add the address of the kube-dns Service if NodeLocal DNSCache listens on it.
  dns: [169.254.0.0/16]
  nodes: [0.0.0.0/0]
  internet: [0.0.0.0/0]
  metadata: [169.254.0.0/16]
  database: []
  # The servers behind `external`, on any TCP port from 1024.
  external: [0.0.0.0/0]
  # The sign-in providers, for the gateways. Use [0.0.0.0/0] unless their addresses are fixed.
  sign-in: []

monitoring:
  # helm runs Prometheus, Alertmanager, Grafana, two exporters and Fluent Bit. prometheus-operator runs none of them, and gives the cluster's own
  # monitoring PodMonitors, a PrometheusRule and dashboards.
  provider: helm
  # Parts to leave out: node-exporter, kube-state-metrics, fluent-bit. Without kube-state-metrics, the alerts on backups and missing pods have no data.
  omit: []
  # The cluster's own Prometheus.
  prometheus:
    # Pods in this namespace may scrape the mesh, with either provider. With prometheus-operator, it defaults to monitoringNamespace.
    namespace: ""
    # The labels by which it selects monitors and rules, such as { release: kube-prometheus-stack }.
    labels: {}
    # Its service account, which may list the mesh's pods.
    serviceAccount: prometheus-k8s
    # Its address for KEDA. Defaults to http://prometheus-operated.NAMESPACE:9090.
    url: ""
  # The labels by which Grafana's sidecar finds the ConfigMaps with the dashboards, in monitoringNamespace.
  dashboardLabels: { grafana_dashboard: "1" }
  # The OTLP endpoint to which the services send traces, such as http://collector.monitoring:4317.
  otlp: ""
  retentionSize: 90GB
  # Fluent Bit's output. With `elasticsearch: true`, logs go to the chart's own Elasticsearch instead, which comes with Kibana.
  logs: { name: stdout, format: json_lines }
  elasticsearch: false
  # That Elasticsearch deletes a day's logs after so many days.
  logDays: 14

images:
  ops: ops:latest
  cockroachdb: docker.io/cockroachdb/cockroach:v25.4.14
  backup-store: docker.io/chrislusf/seaweedfs:4.18
  redis: docker.io/library/redis:8.2
  haproxy: docker.io/library/haproxy:3.2
  prometheus: docker.io/prom/prometheus:v3.13.2
  alertmanager: docker.io/prom/alertmanager:v0.34.1
  grafana: docker.io/grafana/grafana:12.4.9
  node-exporter: docker.io/prom/node-exporter:v1.12.1
  kube-state-metrics: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0
  fluent-bit: docker.io/fluent/fluent-bit:5.1.1
  elasticsearch: docker.io/library/elasticsearch:8.19.20
  kibana: docker.io/library/kibana:8.19.20

# Per pod: resource requests (cpu, memory), limits (cpuMax, memoryMax) and volume size (storage). What is not listed gets the size `others`.
sizes:
  game-server: { cpu: "2", cpuMax: "4", memory: 4Gi, memoryMax: 8Gi, storage: 50Gi }
  mesh-coordinator: { cpu: "1", cpuMax: "2", memory: 2Gi, memoryMax: 4Gi, storage: 10Gi }
  gateway: { cpu: 500m, cpuMax: "2", memory: 512Mi, memoryMax: 2Gi }
  cockroachdb: { cpu: "2", cpuMax: "4", memory: 8Gi, memoryMax: 16Gi, storage: 100Gi }
  backup-store: { cpu: 50m, cpuMax: "1", memory: 256Mi, memoryMax: 2Gi, storage: 200Gi }
  redis: { cpu: 500m, cpuMax: "1", memory: 2Gi, memoryMax: 4Gi, storage: 20Gi }
  prometheus: { cpu: "1", cpuMax: "2", memory: 4Gi, memoryMax: 8Gi, storage: 100Gi }
  grafana: { cpu: 500m, cpuMax: "1", memory: 1Gi, memoryMax: 2Gi, storage: 10Gi }
  elasticsearch: { cpu: "1", cpuMax: "2", memory: 4Gi, memoryMax: 4Gi, storage: 100Gi }
  kibana: { cpu: 200m, cpuMax: "1", memory: 1Gi, memoryMax: 2Gi }
  others: { cpu: 20m, cpuMax: "1", memory: 64Mi, memoryMax: 512Mi, storage: 1Gi }
