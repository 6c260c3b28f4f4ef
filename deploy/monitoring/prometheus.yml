# For deployments from aspire-manifest.json, where each resource is reached by its name. The AppHost and the Helm chart write their own settings.
global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [alerts.yml]
alerting:
  alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }]
scrape_configs:
  - job_name: mesh-coordinator
    static_configs: [{ targets: ["mesh-coordinator-0:8080", "mesh-coordinator-1:8080", "mesh-coordinator-2:8080"] }]
  # One target per DNS address. If the name resolves to a load balancer, the instances cannot be distinguished.
  - job_name: game-server
    dns_sd_configs: [{ names: [game-server], type: A, port: 8081 }]
  - job_name: gateway
    static_configs: [{ targets: ["gateway:8080"] }]
