# promtool test rules deploy/monitoring/alerts.test.yml
#
# Each alert comes when it should, with the sentence that somebody reads then, and not before or without need.
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: A server that does not answer for a minute is down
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
            exp_annotations: { summary: game-server-1 has not answered for a minute. }

  - name: Programs that are not scraped, or say nothing of themselves, are missed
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
            exp_annotations: { summary: Nothing is measured of any mesh-coordinator. }
          - exp_labels: { severity: critical, job: gateway, instance: gateway }
            exp_annotations: { summary: Nothing is measured of gateway. }

  - name: An election is no alert, a mesh without a leader is
    interval: 15s
    input_series:
      - { series: 'coordinator_is_leader{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '1 0+0x20' }
      - { series: 'coordinator_is_leader{job="mesh-coordinator", instance="mesh-coordinator-1"}', values: '0 0 1 1 0+0x20' }
    alert_rule_test:
      - { alertname: NoLeader, eval_time: 1m15s }
      - alertname: NoLeader
        eval_time: 1m30s
        exp_alerts: [{ exp_labels: { severity: critical }, exp_annotations: { summary: 'No coordinator leads: no region gets a new owner.' } }]

  - name: Without any coordinator nobody leads either
    interval: 15s
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 1m
        exp_alerts: [{ exp_labels: { severity: critical }, exp_annotations: { summary: 'No coordinator leads: no region gets a new owner.' } }]

  - name: Who cannot use the database is named, and is not called degraded as well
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

  - name: A program that goes on without a part is degraded, a drained server is not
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
            exp_annotations: { summary: 'game-server-0 goes on without a part of it: journal.' }
          - exp_labels: { severity: warning, job: gateway, instance: gateway, check: map }
            exp_annotations: { summary: 'gateway goes on without a part of it: map.' }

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

  - name: A write that the fence refused is told for ten minutes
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
            exp_annotations: { summary: 'The database refused game-server-0, which acted for a region that another server has.' }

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
            exp_annotations: { summary: game-server-0 makes 72 ticks a second instead of 90. }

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

  - name: Game servers that hear each other late
    interval: 15s
    input_series:
      - { series: 'avg_inter_server_latency_ms{job="game-server", instance="game-server-0"}', values: '0.4 21+0x20' }
    alert_rule_test:
      - { alertname: ServersFarApart, eval_time: 2m }
      - alertname: ServersFarApart
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: game-server-0 waits 21 ms for answers of other game servers. }

  - name: Transfers that fail, if they are more than a few of many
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
            exp_annotations: { summary: 20 players could not leave game-server-0 over a border in 5 minutes. }

  - name: Transfers of which more than one in a hundred take longer than 150 ms
    interval: 15s
    input_series:
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-0", le="150"}', values: '0+90x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-0", le="250"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-0", le="+Inf"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-1", le="150"}', values: '0+100x40' }
      - { series: 'authority_transfer_duration_ms_bucket{job="game-server", instance="game-server-1", le="+Inf"}', values: '0+100x40' }
    alert_rule_test:
      - { alertname: TransfersSlow, eval_time: 2m }
      - alertname: TransfersSlow
        eval_time: 2m15s
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: One of a hundred players who leave game-server-0 waits 240 ms at the border. }

  - name: Pictures that are left out, and other packets that are nobody's business
    interval: 15s
    input_series:
      - { series: 'packets_dropped_total{job="game-server", instance="game-server-0", reason="sending_behind"}', values: '0+300x20' }
      - { series: 'packets_dropped_total{job="game-server", instance="game-server-0", reason="forged"}', values: '0+300x20' }
    alert_rule_test:
      - alertname: SnapshotsDropped
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0, reason: sending_behind }
            exp_annotations: { summary: game-server-0 leaves out 20 pictures a second that players should have got. }

  - name: A journal that its disk does not keep up with
    interval: 15s
    input_series:
      - { series: 'journal_backlog_bytes{job="game-server", instance="game-server-0"}', values: '25165824 0 25165824+0x20' }
    alert_rule_test:
      - { alertname: JournalBehind, eval_time: 45s }
      - alertname: JournalBehind
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: 'The disk of game-server-0 does not keep up: 24MiB wait for the journal.' }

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
            exp_annotations: { summary: 'The disk of game-server-0 does not keep up: 8kiB wait for the journal.' }

  - name: A certificate that ends within two weeks
    interval: 15s
    input_series:
      - { series: 'gateway_certificate_expiry_timestamp_seconds{job="gateway", instance="gateway-0"}', values: '864060+0x20' }
      - { series: 'gateway_certificate_expiry_timestamp_seconds{job="gateway", instance="gateway-1"}', values: '2592000+0x20' }
    alert_rule_test:
      - alertname: CertificateExpires
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warning, job: gateway, instance: gateway-0 }
            exp_annotations: { summary: The certificate of gateway-0 is good for 10d 0h 0m 0s more. }
