# PROMETHEUS_URL is the address of Prometheus. PROMETHEUS_INTERVAL is its scrape interval (15s), which Grafana needs for rates and cannot detect.
apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: $PROMETHEUS_URL
    isDefault: true
    jsonData: { timeInterval: $PROMETHEUS_INTERVAL, httpMethod: POST }
