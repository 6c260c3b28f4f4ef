# promtool test rules deploy/monitoring/alerts.test.yml
#
# Each alert fires when it should and with the expected summary, and not earlier or without cause.
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: ServerDown fires after a minute without a scrape
    interval: 15s
    input_series:
      - { series: 'up{job="game-server", instance="game-server-0"}', values: '1+0x20' }
      - { series: 'up{job="game-server", instance="game-server-1"}', values: '1 1 0+0x20' }
    alert_rule_test:
      - { alertname: ServerDown, eval_time: 1m15s }
      - alertname: ServerDown
        eval_time: 1m30s
        exp_alerts:
          - exp_labels: { severity: critical, job: game-server, instance: game-server-1 }
            exp_annotations: { summary: game-server-1 has been unreachable for a minute. }

  - name: MetricsMissing fires for jobs without targets and for targets without metrics
    interval: 15s
    input_series:
      - { series: 'up{job="game-server", instance="game-server-0"}', values: '1+0x20' }
      - { series: 'health_check_status{job="game-server", instance="game-server-0", check="self"}', values: '2+0x20' }
      - { series: 'up{job="gateway", instance="gateway"}', values: '1+0x20' }
    alert_rule_test:
      - { alertname: MetricsMissing, eval_time: 1m45s }
      - alertname: MetricsMissing
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, job: mesh-coordinator }
            exp_annotations: { summary: No metrics are received from any mesh-coordinator. }
          - exp_labels: { severity: critical, job: gateway, instance: gateway }
            exp_annotations: { summary: No metrics are received from gateway. }

  - name: NoLeader ignores a short election
    interval: 15s
    input_series:
      - { series: 'coordinator_is_leader{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '1 0+0x20' }
      - { series: 'coordinator_is_leader{job="mesh-coordinator", instance="mesh-coordinator-1"}', values: '0 0 1 1 0+0x20' }
    alert_rule_test:
      - { alertname: NoLeader, eval_time: 1m15s }
      - alertname: NoLeader
        eval_time: 1m30s
        exp_alerts: [{ exp_labels: { severity: critical }, exp_annotations: { summary: 'The coordinators have no leader: regions cannot fail over.' } }]

  - name: NoLeader fires when no coordinator is scraped
    interval: 15s
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 1m
        exp_alerts: [{ exp_labels: { severity: critical }, exp_annotations: { summary: 'The coordinators have no leader: regions cannot fail over.' } }]

  - name: A standby needs no leader, and reports the silence of the active mesh
    interval: 15s
    input_series:
      - { series: 'coordinator_is_leader{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '0+0x20' }
      - { series: 'coordinator_standby{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '1+0x20' }
      - { series: 'coordinator_active_mesh_silent_seconds{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '0+15x20' }
    alert_rule_test:
      - { alertname: NoLeader, eval_time: 2m }
      - { alertname: ActiveMeshSilent, eval_time: 1m }
      - alertname: ActiveMeshSilent
        eval_time: 1m15s
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: The active mesh has not written to the database for 1m 15s. This standby can take over. }

  - name: DatabaseAway names the instance, and Degraded does not fire as well
    interval: 15s
    input_series:
      - { series: 'health_check_status{job="game-server", instance="game-server-0", check="database"}', values: '2 1+0x20' }
      - { series: 'health_check_status{job="gateway", instance="gateway", check="database"}', values: '2 0+0x20' }
    alert_rule_test:
      - { alertname: DatabaseAway, eval_time: 30s }
      - { alertname: Degraded, eval_time: 4m }
      - alertname: DatabaseAway
        eval_time: 45s
        exp_alerts:
          - exp_labels: { severity: critical, job: game-server, instance: game-server-0, check: database }
            exp_annotations: { summary: game-server-0 cannot use the database. }
          - exp_labels: { severity: critical, job: gateway, instance: gateway, check: database }
            exp_annotations: { summary: gateway cannot use the database. }

  - name: Degraded fires for a failing check, but not for a drained server
    interval: 15s
    input_series:
      - { series: 'health_check_status{job="game-server", instance="game-server-0", check="journal"}', values: '1+0x20' }
      - { series: 'health_check_status{job="game-server", instance="game-server-0", check="redis"}', values: '2+0x20' }
      - { series: 'health_check_status{job="game-server", instance="game-server-1", check="mesh"}', values: '0+0x20' }
      - { series: 'health_check_status{job="gateway", instance="gateway", check="map"}', values: '0+0x20' }
    alert_rule_test:
      - { alertname: Degraded, eval_time: 1m45s }
      - alertname: Degraded
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0, check: journal }
            exp_annotations: { summary: 'game-server-0 is degraded; failing health check: journal.' }
          - exp_labels: { severity: warning, job: gateway, instance: gateway, check: map }
            exp_annotations: { summary: 'gateway is degraded; failing health check: map.' }

  - name: A region that stays closed for a minute, but not one that waits for a restart
    interval: 15s
    input_series:
      - { series: 'closed_regions{job="game-server", instance="game-server-0", reason="journal_unavailable"}', values: '5+0x20' }
      - { series: 'closed_regions{job="game-server", instance="game-server-0", reason="journal_damaged"}', values: '0+0x20' }
      - { series: 'closed_regions{job="game-server", instance="game-server-1", reason="journal_unavailable"}', values: '1 1 0+0x18' }
    alert_rule_test:
      - { alertname: RegionClosed, eval_time: 45s }
      - alertname: RegionClosed
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, job: game-server, instance: game-server-0, reason: journal_unavailable }
            exp_annotations: { summary: 'game-server-0 keeps 5 of its regions closed: journal_unavailable.' }

  - name: FenceRefused fires for ten minutes after a rejected write
    interval: 15s
    input_series:
      - { series: 'fence_refusals_total{job="game-server", instance="game-server-0"}', values: '0+0x20 1+0x80' }
    alert_rule_test:
      - { alertname: FenceRefused, eval_time: 5m }
      - { alertname: FenceRefused, eval_time: 16m }
      - alertname: FenceRefused
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: info, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 'Fencing rejected a database write by game-server-0 for a region that has a newer owner.' }

  - name: A server that ticks too slowly for two minutes
    interval: 15s
    input_series:
      - { series: 'server_fps_avg{job="game-server", instance="game-server-0"}', values: '90 71.6+0x20' }
      - { series: 'server_fps_avg{job="game-server", instance="game-server-1"}', values: '85+0x20' }
    alert_rule_test:
      - { alertname: ServerSlow, eval_time: 2m }
      - alertname: ServerSlow
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: { severity: critical, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: game-server-0 runs at 72 ticks per second instead of 90. }

  - name: A server that uses more than 80 % of its cores for five minutes
    interval: 15s
    input_series:
      - { series: 'server_cpu_usage{job="game-server", instance="game-server-0"}', values: '3.4+0x40' }
      - { series: 'dotnet_process_cpu_count{job="game-server", instance="game-server-0"}', values: '4+0x40' }
      - { series: 'server_cpu_usage{job="game-server", instance="game-server-1"}', values: '3.4+0x40' }
      - { series: 'dotnet_process_cpu_count{job="game-server", instance="game-server-1"}', values: '8+0x40' }
    alert_rule_test:
      - { alertname: ServerBusy, eval_time: 4m45s }
      - alertname: ServerBusy
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: game-server-0 uses 85% of its CPU. }

  - name: High latency between game servers
    interval: 15s
    input_series:
      - { series: 'avg_inter_server_latency_ms{job="game-server", instance="game-server-0"}', values: '0.4 21+0x20' }
    alert_rule_test:
      - { alertname: ServersFarApart, eval_time: 2m }
      - alertname: ServersFarApart
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: game-server-0 has a round-trip time of 21 ms to other game servers. }

  - name: Failed transfers, unless they are a small share of all
    interval: 15s
    input_series:
      - { series: 'authority_transfer_failures{job="game-server", instance="game-server-0"}', values: '0+1x40' }
      - { series: 'authority_transfer_count{job="game-server", instance="game-server-0"}', values: '0+10x40' }
      - { series: 'authority_transfer_failures{job="game-server", instance="game-server-1"}', values: '0+1x40' }
      - { series: 'authority_transfer_count{job="game-server", instance="game-server-1"}', values: '0+100x40' }
    alert_rule_test:
      - alertname: TransfersFail
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 20 player transfers from game-server-0 failed in 5 minutes. }

  - name: Transfers with a p99 duration above 150 ms, but not one slow transfer among few
    interval: 15s
    input_series:
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-0", le="150"}', values: '0+90x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-0", le="250"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-0", le="+Inf"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-1", le="150"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-1", le="+Inf"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-2", le="150"}', values: '0+3x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-2", le="250"}', values: '0 4+3x39' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-2", le="+Inf"}', values: '0 4+3x39' }
    alert_rule_test:
      - { alertname: TransfersSlow, eval_time: 2m }
      - alertname: TransfersSlow
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: The p99 duration of player transfers from game-server-0 is 240 ms. }

  - name: Dropped snapshots, but not packets dropped for other reasons
    interval: 15s
    input_series:
      - { series: 'packets_dropped_total{job="game-server", instance="game-server-0", reason="sending_behind"}', values: '0+300x20' }
      - { series: 'packets_dropped_total{job="game-server", instance="game-server-0", reason="forged"}', values: '0+300x20' }
    alert_rule_test:
      - alertname: SnapshotsDropped
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0, reason: sending_behind }
            exp_annotations: { summary: game-server-0 drops 20 state snapshots per second because its sender is behind. }

  - name: A large journal backlog
    interval: 15s
    input_series:
      - { series: 'journal_backlog_bytes{job="game-server", instance="game-server-0"}', values: '25165824 0 25165824+0x20' }
    alert_rule_test:
      - { alertname: JournalBehind, eval_time: 45s }
      - alertname: JournalBehind
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 'The disk of game-server-0 is too slow: the journal backlog is 24MiB.' }

  - name: A small backlog counts if the disk has stopped, and not if it is written in a moment
    interval: 15s
    input_series:
      - { series: 'journal_backlog_bytes{job="game-server", instance="game-server-0"}', values: '8192+0x20' }
      - { series: 'journal_bytes_total{job="game-server", instance="game-server-0"}', values: '100000+0x20' }
      - { series: 'journal_backlog_bytes{job="game-server", instance="game-server-1"}', values: '8192+0x20' }
      - { series: 'journal_bytes_total{job="game-server", instance="game-server-1"}', values: '0+3000000x20' }
    alert_rule_test:
      - alertname: JournalBehind
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 'The disk of game-server-0 is too slow: the journal backlog is 8kiB.' }

  - name: A database that has gone back
    interval: 15s
    input_series:
      - { series: 'checkpoints_lost_total{job="game-server", instance="game-server-0"}', values: '0 0 0 2+0x20' }
    alert_rule_test:
      - { alertname: CheckpointLost, eval_time: 30s }
      - alertname: CheckpointLost
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 'The database has lost committed checkpoints of game-server-0, which has rewritten its regions.' }

  - name: A key runs out, and a region fills up
    interval: 1m
    input_series:
      - { series: 'gateway_api_key_seconds_left{instance="gateway", id="a1", name="shop"}', values: '1212000-60x90' }
      - { series: 'region_contents{instance="game-server-0", region="0:0,3,0", kind="drops"}', values: '1000+0x90' }
      - { series: 'region_contents{instance="game-server-0", region="0:0,3,0", kind="structures"}', values: '900+0x90' }
    alert_rule_test:
      - { alertname: ApiKeyExpires, eval_time: 30m }
      - { alertname: RegionFull, eval_time: 30m }
      - alertname: ApiKeyExpires
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: warning, id: a1, name: shop }
            exp_annotations: { summary: 'The API key a1 (shop) is in use, and has less than 14 days left.' }
      - alertname: RegionFull
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: warning, region: '0:0,3,0', kind: drops }
            exp_annotations: { summary: 'Region 0:0,3,0 holds 1000 drops.' }

  - name: A handler that fails once
    interval: 15s
    input_series:
      - { series: 'game_handler_failures_total{job="game-server", instance="game-server-0", handler="Hunt"}', values: '0 0 0 1+0x100' }
    alert_rule_test:
      - { alertname: GameHandlerFails, eval_time: 30s }
      - alertname: GameHandlerFails
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0, handler: Hunt }
            exp_annotations: { summary: "The game's handler Hunt fails on game-server-0." }
      - { alertname: GameHandlerFails, eval_time: 20m }

  - name: A timer is stuck for a while, and a region fills up
    interval: 15s
    input_series:
      - { series: 'game_late_seconds{instance="game-server-0", message="Hammer"}', values: '0+15x20 stale' }
      - { series: 'game_backlog_share{instance="game-server-0", kind="timers"}', values: '0.95+0x60' }
    alert_rule_test:
      - { alertname: GameWorkStuck, eval_time: 2m }
      - alertname: GameWorkStuck
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warning, message: Hammer }
            exp_annotations: { summary: 'The oldest timer or message Hammer is 5m 0s late.' }
      - { alertname: GameWorkStuck, eval_time: 7m }
      - { alertname: GameBacklogFull, eval_time: 9m }
      - alertname: GameBacklogFull
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: warning, kind: timers }
            exp_annotations: { summary: 'A region uses 95% of its room for timers.' }

  - name: A region is isolated and reopened, and a handler is switched off
    interval: 15s
    input_series:
      - { series: 'coordinator_isolations{instance="mesh-coordinator-0", kind="region"}', values: '0 1+0x8 0+0x8' }
      - { series: 'coordinator_isolations{instance="mesh-coordinator-1", kind="region"}', values: '0 1+0x8 0+0x8' }
      - { series: 'coordinator_isolations{instance="mesh-coordinator-0", kind="handler"}', values: '0 2+0x20' }
      - { series: 'closed_regions{instance="game-server-0", reason="isolated"}', values: '0 1+0x8 0+0x8' }
    alert_rule_test:
      - alertname: StateIsolated
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, kind: region }
            exp_annotations: { summary: 'A region is isolated (1 in all).' }
      - { alertname: RegionClosed, eval_time: 2m }
      - { alertname: StateIsolated, eval_time: 4m }
      - { alertname: GameHandlerOff, eval_time: 0s }
      - alertname: GameHandlerOff
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: info }
            exp_annotations: { summary: "An operator has switched off 2 of the game's handlers." }

  - name: What the mesh heals by itself
    interval: 15s
    input_series:
      - { series: 'coordinator_excluded_servers{instance="mesh-coordinator-0", reason="bad_build"}', values: '0 2+0x8 0+0x60' }
      - { series: 'coordinator_excluded_servers{instance="mesh-coordinator-0", reason="slow"}', values: '0 1+0x8 0+0x60' }
      - { series: 'coordinator_excluded_servers{instance="mesh-coordinator-0", reason="trial"}', values: '1+0x70' }
      - { series: 'coordinator_planner_stalls_total{instance="mesh-coordinator-1"}', values: '0 1+0x69' }
      - { series: 'log_lines_dropped_total{instance="gateway-0"}', values: '0 90+0x69' }
      - { series: 'world_clock_offset_seconds{instance="mesh-coordinator-0"}', values: '0 -3600+0x8 0+0x60' }
    alert_rule_test:
      - alertname: BuildExcluded
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations: { summary: 'A build keeps crashing. Its game servers (2) are not ready, which stops a rolling update.' }
      - alertname: ServerExcluded
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, reason: slow }
            exp_annotations: { summary: 'Game servers (1) are excluded or on probation: slow.' }
      - alertname: PlannerStuck
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, instance: mesh-coordinator-1 }
            exp_annotations: { summary: 'The planner of mesh-coordinator-1 stopped, so it gave up the lead.' }
      - alertname: LogLinesDropped
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, instance: gateway-0 }
            exp_annotations: { summary: 'gateway-0 drops log lines, because its output is not read.' }
      - alertname: WorldClockOff
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "The world's time differs from that of most machines by 1h 0m 0s. If their clocks are right, run 'ops clock confirm'." }
      - { alertname: BuildExcluded, eval_time: 15m }
      - { alertname: ServerExcluded, eval_time: 15m }
      - { alertname: PlannerStuck, eval_time: 15m }
      - { alertname: LogLinesDropped, eval_time: 15m }
      - { alertname: WorldClockOff, eval_time: 15m }

  - name: Clocks that are wrong, and one that is nearly right
    interval: 15s
    input_series:
      - { series: 'clock_offset_seconds{job="game-server", instance="game-server-0"}', values: '-8+0x20' }
      - { series: 'clock_offset_seconds{job="game-server", instance="game-server-1"}', values: '0.9+0x20' }
      - { series: 'database_clock_offset_seconds{job="game-server", instance="game-server-1"}', values: '35+0x20' }
    alert_rule_test:
      - { alertname: ClockWrong, eval_time: 30s }
      - alertname: ClockWrong
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 'The clock of game-server-0 is off by 8s.' }
      - { alertname: DatabaseClockWrong, eval_time: 30s }
      - alertname: DatabaseClockWrong
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "The database's clock is off by 35s." }

  - name: A certificate that expires within two weeks
    interval: 15s
    input_series:
      - { series: 'gateway_certificate_expiry_timestamp_seconds{job="gateway", instance="gateway-0"}', values: '864060+0x20' }
      - { series: 'gateway_certificate_expiry_timestamp_seconds{job="gateway", instance="gateway-1"}', values: '2592000+0x20' }
    alert_rule_test:
      - alertname: CertificateExpires
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, job: gateway, instance: gateway-0 }
            exp_annotations: { summary: The TLS certificate of gateway-0 expires in 10d 0h 0m 0s. }
