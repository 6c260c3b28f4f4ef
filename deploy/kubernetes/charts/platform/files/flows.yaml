# The network flows that the chart's pods may have. Ingress and egress policies are both generated from this list, so they always agree.
# A name is a role, one of the values' `networks`, anybody, anyPod, or the namespace of dns, ingress, keda, monitoring or otherPrometheus.
flows:
  # Players, browsers and load balancers.
  - { from: [anybody], to: [gateway], tcp: [8443], udp: [7777] }
  - { from: [ingress, ops], to: [gateway], tcp: [8080] }
  - { from: [ops], to: [gateway], udp: [7777] }
  - { from: [ops], to: [mesh-coordinator], tcp: [8080] }
  - { from: [anybody], to: [game-server], tcp: [7778], udp: [7778] }
  {{- with .Values.services }}
  - { from: {{ toJson . }}, to: [gateway], tcp: [8080] }
  {{- end }}

  # OpenID Connect, Steam and Meta.
  - { from: [gateway], to: [sign-in], tcp: [443] }

  # The mesh.
  - { from: [gateway], to: [game-server], tcp: [8080, 9090], udp: [7777, 7780] }
  - { from: [gateway], to: [mesh-coordinator], tcp: [8080, 9090] }
  - { from: [game-server], to: [game-server, mesh-coordinator], tcp: [9090], udp: [7946] }
  - { from: [mesh-coordinator], to: [mesh-coordinator], tcp: [7946, 9090], udp: [7946] }
  - { from: [mesh-coordinator], to: [game-server], udp: [7946] }

  # Data stores. redis-master forwards to port 6380.
  - { from: [game-server, mesh-coordinator, gateway, ops, cockroachdb], to: [cockroachdb], tcp: [26257] }
  - { from: [game-server, mesh-coordinator, gateway, ops, cockroachdb], to: [database], tcp: [5432, 26257] }
  - { from: [database], to: [cockroachdb], tcp: [26257] }
  - { from: [cockroachdb, ops], to: [backup-store], tcp: [8333] }
  - { from: [game-server, gateway], to: [redis], tcp: [6380] }
  - { from: [redis], to: [redis], tcp: [6379, 26379] }

  # The cluster; buckets and the identity for them, the licence's telemetry, Slack and PagerDuty, a store for logs.
  - { from: [game-server, mesh-coordinator, gateway, ops, cockroachdb, redis, prometheus, alertmanager, grafana, fluent-bit, kibana], to: [dns], tcp: [53], udp: [53] }
  - { from: [mesh-coordinator, ops-keys, prometheus, kube-state-metrics, fluent-bit], to: [api-server], tcp: [443, 6443, 8443] }
  {{- if include "platform.readsNodes" . }}
  - { from: [game-server], to: [api-server], tcp: [443, 6443, 8443] }
  {{- end }}
  - { from: [cockroachdb, ops, alertmanager, fluent-bit], to: [internet], tcp: [443] }
  - { from: [cockroachdb, ops], to: [metadata], tcp: [80, 988] }
  {{- with .Values.backups.port }}
  - { from: [cockroachdb, ops], to: [internet, anyPod], tcp: [{{ . }}] }
  {{- end }}

  # Monitoring.
  - { from: [prometheus, otherPrometheus], to: [game-server, gateway], tcp: [8081] }
  - { from: [prometheus, otherPrometheus], to: [mesh-coordinator, cockroachdb, kube-state-metrics], tcp: [8080] }
  - { from: [prometheus], to: [nodes], tcp: [10250, 29100] }
  - { from: [prometheus, gateway], to: [alertmanager], tcp: [9093] }
  - { from: [grafana, gateway, keda], to: [prometheus], tcp: [9090] }
  - { from: [gateway], to: [grafana], tcp: [3000] }
  - { from: [game-server, mesh-coordinator, gateway], to: [monitoring], tcp: [4317, 4318] }
  - { from: [fluent-bit, kibana], to: [elasticsearch], tcp: [9200] }
