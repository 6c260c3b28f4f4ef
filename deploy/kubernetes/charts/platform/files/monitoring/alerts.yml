# When somebody is to be told. docs/runbook.md has a chapter for each alert, alerts.test.yml a test.
#
# Prometheus must scrape the programs as the jobs game-server, mesh-coordinator and gateway, with the program's name as `instance`, and the node
# exporter to which `ops verify --metrics` tells the age of backups.
#
# critical: players suffer, or will after the next mishap: somebody is woken up. warning: to be looked at within the hour. info: good to know.
groups:
  - name: mesh
    rules:
      - alert: ServerDown
        expr: up{job=~"game-server|mesh-coordinator|gateway"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has not answered for a minute."

      # Not one of a kind is known any more, or what answers says nothing of itself: no other alert could fire.
      - alert: MetricsMissing
        expr: |
          absent(up{job="game-server"}) or absent(up{job="mesh-coordinator"}) or absent(up{job="gateway"})
            or (up{job=~"game-server|mesh-coordinator|gateway"} == 1 unless on (job, instance) health_check_status)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Nothing is measured of {{ with $labels.instance }}{{ . }}{{ else }}any {{ $labels.job }}{{ end }}."

      - alert: NoLeader
        expr: (sum(coordinator_is_leader) or vector(0)) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "No coordinator leads: no region gets a new owner."

      - alert: DatabaseAway
        expr: health_check_status{check="database"} < 2
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot use the database."

      # 1 is degraded, 0 is worse. A game server that comes or goes has 0 for `mesh`, and that is fine.
      - alert: Degraded
        expr: health_check_status{check!="database"} == 1 or health_check_status{check!~"database|mesh"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} goes on without a part of it: {{ $labels.check }}."

      # A restarting server makes regions wait for its journal for a few seconds.
      - alert: RegionClosed
        expr: closed_regions > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} keeps {{ $value }} of its regions closed: {{ $labels.reason }}."

      # The fence held, so nothing is damaged.
      - alert: FenceRefused
        expr: increase(fence_refusals_total[10m]) > 0
        labels: { severity: info }
        annotations:
          summary: "The database refused {{ $labels.instance }}, which acted for a region that another server has."

  - name: play
    rules:
      - alert: ServerSlow
        expr: server_fps_avg < 85
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} makes {{ $value | printf `%.0f` }} ticks a second instead of 90."

      - alert: ServerBusy
        expr: server_cpu_usage / on (job, instance) dotnet_process_cpu_count > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its CPU."

      - alert: ServersFarApart
        expr: avg_inter_server_latency_ms > 15
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} waits {{ $value | printf `%.0f` }} ms for answers of other game servers."

      - alert: TransfersFail
        expr: |
          increase(authority_transfer_failures[5m]) > 10
            and increase(authority_transfer_failures[5m]) > 0.05 * increase(authority_transfer_count[5m])
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | printf `%.0f` }} players could not leave {{ $labels.instance }} over a border in 5 minutes."

      - alert: TransfersSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(authority_transfer_duration_ms_bucket[5m]))) > 150
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "One of a hundred players who leave {{ $labels.instance }} waits {{ $value | printf `%.0f` }} ms at the border."

      - alert: SnapshotsDropped
        expr: rate(packets_dropped_total{reason="sending_behind"}[1m]) > 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} leaves out {{ $value | printf `%.0f` }} pictures a second that players should have got."

  - name: safety
    rules:
      # 16 MiB is a quarter of what the journal lets wait. A server with few players never gets there, so two seconds of its writing count, too.
      - alert: JournalBehind
        expr: journal_backlog_bytes > 16 * 1024 * 1024 or journal_backlog_bytes > 2 * rate(journal_bytes_total[1m])
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.instance }} does not keep up: {{ $value | humanize1024 }}B wait for the journal."

      - alert: BackupOld
        expr: time() - max(backup_last_success_timestamp_seconds) > 26 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The newest backup that is known to restore is {{ $value | humanizeDuration }} old."

      # A new mesh has a day for its first.
      - alert: BackupMissing
        expr: absent(backup_last_success_timestamp_seconds)
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: "No backup is known to restore."

      - alert: CertificateExpires
        expr: gateway_certificate_expiry_timestamp_seconds - time() < 14 * 24 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} is good for {{ $value | humanizeDuration }} more."
