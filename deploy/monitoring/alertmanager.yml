# Alert routing: all alerts go to Slack, and critical ones also to PagerDuty. docs/runbook.md has the response to each alert.
# Without Slack, make "both" the first route's receiver, as the chart does.
#
# Secrets are read from files: the key of a PagerDuty Events API v2 integration, and the URL of a Slack incoming webhook.
global:
  slack_api_url_file: /etc/alertmanager/secrets/slack-url

# Alerts are grouped by name, so ten servers with the same problem send one notification.
route:
  receiver: slack
  group_by: [alertname]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: [severity="critical"]
      receiver: both
      group_wait: 10s
      repeat_interval: 1h

# An alert for a cause suppresses the alerts for its consequences.
inhibit_rules:
  - source_matchers: [alertname=~"DatabaseAway|NoLeader"]
    target_matchers: [alertname="Degraded", check=~"mesh|map"]
  - source_matchers: [alertname="ServerDown"]
    target_matchers: [alertname="TransfersFail"]
  - source_matchers: [alertname="ServerSlow"]
    target_matchers: [alertname=~"ServerBusy|SnapshotsDropped|TransfersSlow"]
    equal: [instance]
  - source_matchers: [alertname="DiskAlmostFull"]
    target_matchers: [alertname="DiskFilling"]
    equal: [job, instance]

receivers:
  - name: slack
    slack_configs: &slack
      - channel: '#planetary-survival'
        send_resolved: true
        title: '{{ .GroupLabels.alertname }}{{ if eq .Status "resolved" }} is resolved{{ end }}'
        text: "{{ range .Alerts }}{{ .Annotations.summary }}\n{{ end }}Runbook: docs/runbook.md#{{ .GroupLabels.alertname | toLower }}"
  - name: both
    slack_configs: *slack
    pagerduty_configs:
      - routing_key_file: /etc/alertmanager/secrets/pagerduty-key
        severity: '{{ .CommonLabels.severity }}'
        description: '{{ .GroupLabels.alertname }}: {{ range .Alerts.Firing }}{{ .Annotations.summary }} {{ end }}'
        details: { runbook: 'docs/runbook.md#{{ .GroupLabels.alertname | toLower }}' }
