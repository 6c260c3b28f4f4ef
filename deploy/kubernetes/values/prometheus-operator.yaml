# Apply after any environment's file, for a cluster with its own Prometheus Operator and Grafana. The chart then runs no monitoring pods.
platform:
  monitoring:
    provider: prometheus-operator
    # kube-prometheus-stack selects monitors and rules by the name of its Helm release. The install says so if yours needs other labels.
    prometheus: { labels: { release: kube-prometheus-stack } }
