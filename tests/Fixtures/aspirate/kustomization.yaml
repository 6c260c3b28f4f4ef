resources:
- cockroachdb
- redis
- mesh-coordinator-0
- mesh-coordinator-1
- mesh-coordinator-2
- game-server
- gateway
- alertmanager
- prometheus
- grafana

generatorOptions:
  disableNameSuffixHash: true


