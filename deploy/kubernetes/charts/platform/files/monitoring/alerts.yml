# Alerting rules. Each alert has a section in docs/runbook.md and a test in one of the *.test.yml files.
#
# Prometheus must scrape the services as the jobs game-server, mesh-coordinator and gateway, with the service's name as `instance`, and the node
# exporter that publishes the backup timestamp written by `ops verify --metrics`.
#
# critical: players are affected, or will be after one more failure; pages the operator. warning: investigate within the hour. info: no action needed.
groups:
  - name: mesh
    rules:
      - alert: ServerDown
        expr: up{job=~"game-server|mesh-coordinator|gateway"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has been unreachable for a minute."

      # A job has no targets, or a target exports none of its own metrics, so no other alert could fire for it.
      - alert: MetricsMissing
        expr: |
          absent(up{job="game-server"}) or absent(up{job="mesh-coordinator"}) or absent(up{job="gateway"})
            or (up{job=~"game-server|mesh-coordinator|gateway"} == 1 unless on (job, instance) health_check_status)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No metrics are received from {{ with $labels.instance }}{{ . }}{{ else }}any {{ $labels.job }}{{ end }}."

      - alert: NoLeader
        expr: (sum(coordinator_is_leader) or vector(0)) == 0 unless max(coordinator_standby) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "The coordinators have no leader: regions cannot fail over."

      # Only a standby cluster can report the loss of the cluster that has the world.
      - alert: ActiveMeshSilent
        expr: max(coordinator_active_mesh_silent_seconds) > 60
        labels: { severity: critical }
        annotations:
          summary: "The active mesh has not written to the database for {{ $value | humanizeDuration }}. This standby can take over."

      - alert: DatabaseAway
        expr: health_check_status{check="database"} < 2
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot use the database."

      # 1 is degraded, 0 is unhealthy. A game server that is starting or draining reports 0 for `mesh`, which is normal.
      - alert: Degraded
        expr: health_check_status{check!="database"} == 1 or health_check_status{check!~"database|mesh"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is degraded; failing health check: {{ $labels.check }}."

      # A restarting server makes regions wait for its journal for a few seconds.
      - alert: RegionClosed
        expr: closed_regions{reason!="isolated"} > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} keeps {{ $value }} of its regions closed: {{ $labels.reason }}."

      - alert: StateIsolated
        expr: max by (kind) (coordinator_isolations{kind!="handler"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A {{ $labels.kind }} is isolated ({{ $value }} in all)."

      - alert: BuildExcluded
        expr: max(coordinator_excluded_servers{reason="bad_build"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A build keeps crashing. Its game servers ({{ $value }}) are not ready, which stops a rolling update."

      - alert: ServerExcluded
        expr: max by (reason) (coordinator_excluded_servers{reason!~"bad_build|trial"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Game servers ({{ $value }}) are excluded or on probation: {{ $labels.reason }}."

      - alert: PlannerStuck
        expr: increase(coordinator_planner_stalls_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "The planner of {{ $labels.instance }} stopped, so it gave up the lead."

      - alert: LogLinesDropped
        expr: increase(log_lines_dropped_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} drops log lines, because its output is not read."

      - alert: WorldClockOff
        expr: max(abs(world_clock_offset_seconds)) > 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The world's time differs from that of most machines by {{ $value | humanizeDuration }}. If their clocks are right, run 'ops clock confirm'."

      - alert: ClockWrong
        expr: abs(clock_offset_seconds) > 2
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}."

      - alert: DatabaseClockWrong
        expr: max(abs(database_clock_offset_seconds)) > 2
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The database's clock is off by {{ $value | humanizeDuration }}."

      # Fencing rejected the write, so no data is damaged.
      - alert: FenceRefused
        expr: increase(fence_refusals_total[10m]) > 0
        labels: { severity: info }
        annotations:
          summary: "Fencing rejected a database write by {{ $labels.instance }} for a region that has a newer owner."

  - name: play
    rules:
      - alert: ServerSlow
        expr: server_fps_avg < 85
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} runs at {{ $value | printf `%.0f` }} ticks per second instead of 90."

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
          summary: "{{ $labels.instance }} has a round-trip time of {{ $value | printf `%.0f` }} ms to other game servers."

      - alert: TransfersFail
        expr: |
          increase(authority_transfer_failures[5m]) > 10
            and increase(authority_transfer_failures[5m]) > 0.05 * increase(authority_transfer_count[5m])
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | printf `%.0f` }} player transfers from {{ $labels.instance }} failed in 5 minutes."

      # Of fewer than 100 transfers, the p99 is the slowest one. Prometheus 3 writes the bound as "150.0".
      - alert: TransfersSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(authority_transfer_duration_ms_bucket[5m]))) > 150
            and sum by (job, instance) (increase(authority_transfer_duration_ms_bucket{le="+Inf"}[5m]))
            - sum by (job, instance) (increase(authority_transfer_duration_ms_bucket{le=~"150|150.0"}[5m])) > 3
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The p99 duration of player transfers from {{ $labels.instance }} is {{ $value | printf `%.0f` }} ms."

      - alert: SnapshotsDropped
        expr: rate(packets_dropped_total{reason="sending_behind"}[1m]) > 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} drops {{ $value | printf `%.0f` }} state snapshots per second because its sender is behind."

  - name: safety
    rules:
      # 16 MiB is a quarter of the journal's queue limit. A server with few players never reaches it, so a backlog of two seconds of writes also fires.
      - alert: JournalBehind
        expr: journal_backlog_bytes > 16 * 1024 * 1024 or journal_backlog_bytes > 2 * rate(journal_bytes_total[1m])
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.instance }} is too slow: the journal backlog is {{ $value | humanize1024 }}B."

      - alert: CheckpointLost
        expr: increase(checkpoints_lost_total[15m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "The database has lost committed checkpoints of {{ $labels.instance }}, which has rewritten its regions."

      - alert: ApiKeyExpires
        expr: min by (id, name) (gateway_api_key_seconds_left) < 14 * 86400
        labels: { severity: warning }
        annotations:
          summary: "The API key {{ $labels.id }} ({{ $labels.name }}) is in use, and has less than 14 days left."

      - alert: RegionFull
        expr: max by (region, kind) (region_contents) > 950
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Region {{ $labels.region }} holds {{ $value }} {{ $labels.kind }}."

      - alert: GameHandlerFails
        expr: increase(game_handler_failures_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "The game's handler {{ $labels.handler }} fails on {{ $labels.instance }}."

      - alert: GameHandlerOff
        expr: max(coordinator_isolations{kind="handler"}) > 0
        labels: { severity: info }
        annotations:
          summary: "An operator has switched off {{ $value }} of the game's handlers."

      - alert: GameWorkStuck
        expr: max by (message) (game_late_seconds) > 120
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The oldest timer or message {{ $labels.message }} is {{ $value | humanizeDuration }} late."

      - alert: GameBacklogFull
        expr: max by (kind) (game_backlog_share) > 0.9
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A region uses {{ $value | humanizePercentage }} of its room for {{ $labels.kind }}."

      - alert: BackupOld
        expr: time() - max(backup_last_success_timestamp_seconds) > 26 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The newest verified backup is {{ $value | humanizeDuration }} old."

      # A new mesh has one day to produce its first backup.
      - alert: BackupMissing
        expr: absent(backup_last_success_timestamp_seconds)
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: "No verified backup exists."

      - alert: CertificateExpires
        expr: gateway_certificate_expiry_timestamp_seconds - time() < 14 * 24 * 3600
        labels: { severity: warning }
        annotations:
          summary: "The TLS certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."

  # cluster.yml adds the database's and the chart's other volumes to data_volume_free_bytes and data_volume_size_bytes.
  - name: disks
    rules:
      # A journal or Raft log needs a few GB, so at most 200 GiB of its disk count: 100 GB are plenty, on a laptop's 1 TB too.
      # last_over_time keeps an alert firing while its service restarts.
      - record: data_volume_headroom_ratio
        expr: |
          last_over_time(data_volume_free_bytes[15m]) / (
            clamp_max(last_over_time(data_volume_size_bytes{job=~"game-server|mesh-coordinator"}[15m]), 200 * 1024 ^ 3)
              or last_over_time(data_volume_size_bytes[15m]))

      # The trends compare peaks of free space, which hides journal rotation and compactions. They have no value until there is enough
      # history, or while nothing is lost. A whole day cancels the daily cycle of load.
      - record: data_volume_days_left
        expr: |
          max_over_time(data_volume_free_bytes[1h])
            / (max_over_time(data_volume_free_bytes[1h] offset 1d) - max_over_time(data_volume_free_bytes[1h]) > 0)

      - record: data_volume_hours_left
        expr: |
          0.5 * last_over_time(data_volume_free_bytes[10m])
            / (max_over_time(data_volume_free_bytes[10m] offset 30m) - max_over_time(data_volume_free_bytes[10m]) > 0)

      # Both alerts have hysteresis: the line with ALERTS keeps them firing up to a higher limit.
      - alert: DiskFilling
        expr: |
          last_over_time(data_volume_free_bytes[15m]) and data_volume_headroom_ratio < 0.5 and (
            data_volume_headroom_ratio < 0.15
              or data_volume_days_left < 4
              or (data_volume_headroom_ratio < 0.2 or data_volume_days_left < 7)
                and on (job, instance) ALERTS{alertname="DiskFilling", alertstate="firing"})
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.instance }} is low on space or will be full within days: {{ $value | humanize1024 }}B are free."

      # The trend must have held 45 minutes ago too, so that one large write of up to 15 minutes pages nobody.
      - alert: DiskAlmostFull
        expr: |
          last_over_time(data_volume_free_bytes[15m]) and data_volume_headroom_ratio < 0.5 and (
            data_volume_headroom_ratio < 0.05
              or data_volume_hours_left < 4 and data_volume_hours_left offset 45m < 6
              or (data_volume_headroom_ratio < 0.08 or min_over_time(data_volume_hours_left[30m]) < 8)
                and on (job, instance) ALERTS{alertname="DiskAlmostFull", alertstate="firing"})
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.instance }} is almost full or will be within hours: {{ $value | humanize1024 }}B are free."
