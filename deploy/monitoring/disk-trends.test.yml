# Like disks.test.yml, for trends that take days. Every rule is evaluated at each step, so the steps are longer here.
rule_files: [cluster.yml, alerts.yml]
evaluation_interval: 5m
group_eval_order: [volumes, disks]
tests:
  - name: A loss of 11.5 GB a day warns almost four days ahead, until the volume is grown, and a loss of 1.4 GB does not
    interval: 1m
    input_series:
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '100e9x2100 200e9x10' }
      - series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}'
        values: '60e9-8e6x2100 143e9x10'
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-1", store="2"}', values: '100e9x2110' }
      - { series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-1", store="2"}', values: '30e9-1e6x2110' }
    alert_rule_test:
      - { alertname: DiskFilling, eval_time: 29h }
      - alertname: DiskFilling
        eval_time: 35h
        exp_alerts:
          - exp_labels: { severity: warning, namespace: game, job: cockroachdb, instance: cockroachdb-0 }
            exp_annotations: { summary: "The disk of cockroachdb-0 is low on space or will be full within days: 40.23GiB are free." }
      - { alertname: DiskAlmostFull, eval_time: 35h }
      - { alertname: DiskFilling, eval_time: 35h5m }

  - name: A daily cycle is no trend
    interval: 1m
    input_series:
      - { series: 'capacity{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}', values: '100e9x2200' }
      - series: 'capacity_available{namespace="game", job="cockroachdb", instance="cockroachdb-0", store="1"}'
        values: '45e9-25e6x719 27e9+25e6x719 45e9-25e6x760'
    alert_rule_test:
      - { alertname: DiskFilling, eval_time: 12h }
      - { alertname: DiskFilling, eval_time: 26h }
      - { alertname: DiskFilling, eval_time: 36h }
      - { alertname: DiskAlmostFull, eval_time: 12h }
