# A kind cluster created from deploy/kind-cluster.yaml, on a machine with four cores and 8 GiB. There is nothing to set.
platform:
  front:
    edgeHost: 127.0.0.1
    httpsPort: 8443
    nodePorts: { edge: 30777, https: 30443 }
    ingress: false
    ingressNamespace: ""
  storage: { provisioner: rancher.io/local-path }
  scaling:
    game-server: { max: 6 }
    gateway: { max: 2 }
  database: { replicas: 1 }
  monitoring: { retentionSize: 4GB }
  sizes:
    game-server: { cpu: 400m, cpuMax: "1", memory: 512Mi, memoryMax: 1Gi, storage: 5Gi }
    mesh-coordinator: { cpu: 100m, memory: 256Mi, storage: 1Gi }
    gateway: { cpu: 100m, memory: 256Mi }
    cockroachdb: { cpu: 200m, memory: 1Gi, memoryMax: 2Gi, storage: 10Gi }
    backup-store: { cpu: 20m, memory: 128Mi, storage: 20Gi }
    redis: { cpu: 20m, memory: 64Mi, storage: 1Gi }
    prometheus: { cpu: 50m, memory: 256Mi, storage: 5Gi }
    grafana: { cpu: 50m, memory: 128Mi, storage: 1Gi }
