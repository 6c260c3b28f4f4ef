# Like alerts.test.yml, for the disk alerts. Their trends take hours, so the rules are evaluated less often here.
rule_files: [cluster.yml, alerts.yml]
evaluation_interval: 1m
group_eval_order: [volumes, disks]
tests:
  - name: A warning below 15 % outlasts a wobble and a restart, and ends above 20 %
    interval: 1m
    input_series:
      - { series: 'data_volume_size_bytes{job="game-server", instance="game-server-0"}', values: '50e9x59 stale _x4 50e9x60' }
      - { series: 'data_volume_free_bytes{job="game-server", instance="game-server-0"}', values: '7e9x39 9e9x19 stale _x4 9e9x29 11e9x30' }
      - { series: 'data_volume_size_bytes{job="game-server", instance="game-server-1"}', values: '50e9x120' }
      - { series: 'data_volume_free_bytes{job="game-server", instance="game-server-1"}', values: '9e9x120' }
    alert_rule_test:
      - { alertname: DiskFilling, eval_time: 29m }
      - alertname: DiskFilling
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: "The disk of game-server-0 is low on space or will be full within days: 6.519GiB are free." }
      - { alertname: DiskAlmostFull, eval_time: 30m }
      - alertname: DiskFilling
        eval_time: 63m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: "The disk of game-server-0 is low on space or will be full within days: 8.382GiB are free." }
      - alertname: DiskFilling
        eval_time: 90m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: "The disk of game-server-0 is low on space or will be full within days: 8.382GiB are free." }
      - { alertname: DiskFilling, eval_time: 96m }

  - name: A critical alert below 5 % ends above 8 %, and a short dip raises none
    interval: 1m
    input_series:
      - { series: 'data_volume_size_bytes{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '10e9x30' }
      - { series: 'data_volume_free_bytes{job="mesh-coordinator", instance="mesh-coordinator-0"}', values: '4e8x9 7e8x9 9e8x10' }
      - { series: 'data_volume_size_bytes{job="mesh-coordinator", instance="mesh-coordinator-1"}', values: '10e9x30' }
      - { series: 'data_volume_free_bytes{job="mesh-coordinator", instance="mesh-coordinator-1"}', values: '3e9 4e8x3 3e9x25' }
    alert_rule_test:
      - { alertname: DiskAlmostFull, eval_time: 4m }
      - alertname: DiskAlmostFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: mesh-coordinator, instance: mesh-coordinator-0 }
            exp_annotations: { summary: "The disk of mesh-coordinator-0 is almost full or will be within hours: 381.5MiB are free." }
      - alertname: DiskAlmostFull
        eval_time: 19m
        exp_alerts:
          - exp_labels: { severity: critical, job: mesh-coordinator, instance: mesh-coordinator-0 }
            exp_annotations: { summary: "The disk of mesh-coordinator-0 is almost full or will be within hours: 667.6MiB are free." }
      - { alertname: DiskAlmostFull, eval_time: 20m }

  - name: A tenth of 1 TB is enough for a journal, but not for the database
    interval: 1m
    input_series:
      - { series: 'data_volume_size_bytes{job="game-server", instance="game-server-0"}', values: '1e12x30' }
      - { series: 'data_volume_free_bytes{job="game-server", instance="game-server-0"}', values: '100e9x30' }
      - { series: 'data_volume_size_bytes{job="game-server", instance="game-server-1"}', values: '1e12x30' }
      - { series: 'data_volume_free_bytes{job="game-server", instance="game-server-1"}', values: '25e9x30' }
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '1e12x30' }
      - { series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '100e9x30' }
    alert_rule_test:
      - alertname: DiskFilling
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: warning, job: game-server, instance: game-server-1 }
            exp_annotations: { summary: "The disk of game-server-1 is low on space or will be full within days: 23.28GiB are free." }
          - exp_labels: { severity: warning, namespace: game, job: cockroachdb, instance: cockroachdb-0 }
            exp_annotations: { summary: "The disk of cockroachdb-0 is low on space or will be full within days: 93.13GiB are free." }
      - { alertname: DiskAlmostFull, eval_time: 30m }

  - name: A loss of 12 GB an hour pages more than two hours ahead, outlasts a pause, and ends after the loss has
    interval: 1m
    input_series:
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '100e9x200' }
      - series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}'
        values: '45e9-2e8x90 27e9x110'
    alert_rule_test:
      - { alertname: DiskAlmostFull, eval_time: 70m }
      - alertname: DiskAlmostFull
        eval_time: 90m
        exp_alerts:
          - exp_labels: { severity: critical, namespace: game, job: cockroachdb, instance: cockroachdb-0 }
            exp_annotations: { summary: "The disk of cockroachdb-0 is almost full or will be within hours: 25.15GiB are free." }
      - alertname: DiskAlmostFull
        eval_time: 120m
        exp_alerts:
          - exp_labels: { severity: critical, namespace: game, job: cockroachdb, instance: cockroachdb-0 }
            exp_annotations: { summary: "The disk of cockroachdb-0 is almost full or will be within hours: 25.15GiB are free." }
      - { alertname: DiskAlmostFull, eval_time: 170m }

  - name: A new volume that fills fast, one large write, compactions and the rotation of a journal raise nothing
    interval: 1m
    input_series:
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '100e9x120' }
      - { series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '99e9-4e8x120' }
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-1", store="2"}', values: '100e9x120' }
      - series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-1", store="2"}'
        values: '80e9x49 80e9-5e9x9 30e9x60'
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-2", store="3"}', values: '100e9x120' }
      - series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-2", store="3"}'
        values: '35e9x19 35e9-7e8x19 35e9x19 35e9-7e8x19 35e9x19 35e9-7e8x19'
      - { series: 'data_volume_size_bytes{job="game-server", instance="game-server-0"}', values: '5e9x120' }
      - series: 'data_volume_free_bytes{job="game-server", instance="game-server-0"}'
        values: >-
          15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9 15e8-5e7x9
          15e8-5e7x9
    alert_rule_test:
      - { alertname: DiskAlmostFull, eval_time: 9m }
      - { alertname: DiskAlmostFull, eval_time: 39m }
      - { alertname: DiskAlmostFull, eval_time: 69m }
      - { alertname: DiskAlmostFull, eval_time: 79m }
      - { alertname: DiskAlmostFull, eval_time: 89m }
      - { alertname: DiskAlmostFull, eval_time: 99m }
      - { alertname: DiskAlmostFull, eval_time: 109m }
      - { alertname: DiskAlmostFull, eval_time: 119m }
      - { alertname: DiskFilling, eval_time: 119m }

  - name: A store that is not measured yet is not full
    interval: 1m
    input_series:
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '0x10' }
      - { series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '0x10' }
    alert_rule_test:
      - { alertname: DiskAlmostFull, eval_time: 10m }
    promql_expr_test:
      - { expr: data_volume_free_bytes, eval_time: 10m }

  - name: Kubelets cover the other volumes of the chart, and no disk twice
    interval: 1m
    input_series:
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-redis-1"}'
        values: '20e9x5'
      - series: 'kubelet_volume_stats_available_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-redis-1"}'
        values: '5e8x5'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="game", job="nodes", persistentvolumeclaim="data-redis-1"}'
        values: '20e9x5'
      - series: 'kubelet_volume_stats_available_bytes{namespace="game", job="nodes", persistentvolumeclaim="data-redis-1"}'
        values: '5e8x5'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-elasticsearch-0"}'
        values: '20e9x5'
      - series: 'kubelet_volume_stats_available_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-elasticsearch-0"}'
        values: '5e8x5'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-cockroachdb-0"}'
        values: '20e9x5'
      - series: 'kubelet_volume_stats_available_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-cockroachdb-0"}'
        values: '5e8x5'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-game-server-0"}'
        values: '20e9x5'
      - series: 'kubelet_volume_stats_available_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-game-server-0"}'
        values: '5e8x5'
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-shop-0"}'
        values: '20e9x5'
      - series: 'kubelet_volume_stats_available_bytes{namespace="game", job="kubelet", persistentvolumeclaim="data-shop-0"}'
        values: '5e8x5'
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '20e9x5' }
      - { series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '5e8x5' }
      - { series: 'data_volume_size_bytes{job="game-server", instance="game-server-0"}', values: '20e9x5' }
      - { series: 'data_volume_free_bytes{job="game-server", instance="game-server-0"}', values: '5e8x5' }
    alert_rule_test:
      - alertname: DiskAlmostFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, namespace: game, instance: redis-1 }
            exp_annotations: { summary: "The disk of redis-1 is almost full or will be within hours: 476.8MiB are free." }
          - exp_labels: { severity: critical, namespace: game, instance: elasticsearch-0 }
            exp_annotations: { summary: "The disk of elasticsearch-0 is almost full or will be within hours: 476.8MiB are free." }
          - exp_labels: { severity: critical, namespace: game, job: cockroachdb, instance: cockroachdb-0 }
            exp_annotations: { summary: "The disk of cockroachdb-0 is almost full or will be within hours: 476.8MiB are free." }
          - exp_labels: { severity: critical, job: game-server, instance: game-server-0 }
            exp_annotations: { summary: "The disk of game-server-0 is almost full or will be within hours: 476.8MiB are free." }
