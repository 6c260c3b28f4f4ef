# One k3s machine with four cores and 8 GiB. Set front.edgeHost, and open UDP 7777 and TCP 80, 443 and 8443 in the machine's firewall.
# Players log in by HTTPS, which needs a domain and a certificate (docs/deploy.md). In a private network, front.plainHttp does without.
platform:
  front:
    edgeHost: YOUR-ADDRESS
    # The bundled Traefik runs in kube-system and holds ports 80 and 443.
    ingressClass: traefik
    ingressNamespace: kube-system
    anyHost: true
    httpsPort: 8443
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
