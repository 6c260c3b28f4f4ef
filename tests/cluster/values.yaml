# The drill's installation. It suits both the chart of 2.0 and the present one; the drill adds the four images of each.
platform:
  domain: drill.test
  front: { edgeHost: 10.251.0.1 }
  storage: { class: shared, provisioner: "" }
  scaling:
    game-server: { min: 3, max: 3 }
    gateway: { min: 2, max: 2 }
  database:
    replicas: 0
    connection: Host=postgres;Database=world;Username=mesh
  backups: { places: ["s3://backups/planet"], query: "", credentials: bucket, keysCopied: true }

  # Grafana, kube-state-metrics and Fluent Bit have no stand-in, so their pods wait for their images.
  images:
    redis: 10.250.0.1:5000/base:latest
    haproxy: 10.250.0.1:5000/base:latest
    prometheus: 10.250.0.1:5000/prometheus:latest
    alertmanager: 10.250.0.1:5000/alertmanager:latest
    node-exporter: 10.250.0.1:5000/node-exporter:latest
    grafana: 10.250.0.1:5000/absent:latest
    kube-state-metrics: 10.250.0.1:5000/absent:latest
    fluent-bit: 10.250.0.1:5000/absent:latest
  sizes:
    game-server: { cpu: 200m, memory: 256Mi }
    mesh-coordinator: { cpu: 100m, memory: 128Mi }
    gateway: { cpu: 100m, memory: 128Mi }
    redis: { cpu: 20m, memory: 32Mi }
    prometheus: { cpu: 10m, memory: 128Mi }
    grafana: { cpu: 10m, memory: 32Mi }
