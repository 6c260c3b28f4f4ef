resources:
- deployment.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
- name: grafana-env
  literals:
    - PROMETHEUS_URL=http://prometheus:9090/prometheus
    - PROMETHEUS_INTERVAL=15s
    - GF_SERVER_ROOT_URL=%(protocol)s://%(domain)s/grafana/
    - GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION=true
    - DASHBOARDS=/etc/planetary-survival/dashboards
    - GF_PATHS_PROVISIONING=/etc/planetary-survival/provisioning
    - GF_LOG_MODE=console
    - GF_SERVER_SERVE_FROM_SUB_PATH=true
    - GF_AUTH_ANONYMOUS_ENABLED=true
    - GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH=/etc/planetary-survival/dashboards/cluster.json
    - GF_ANALYTICS_REPORTING_ENABLED=false
    - GF_ANALYTICS_CHECK_FOR_UPDATES=false

