# Like alerts.test.yml, for cluster.yml.
rule_files: [cluster.yml]
tests:
  - name: A backup counts once a drill has succeeded, and grows old although the drills go on
    interval: 1m
    input_series:
      - { series: 'kube_cronjob_status_last_successful_time{cronjob="backup-daily"}', values: '10 10 10' }
      - { series: 'kube_cronjob_status_last_successful_time{cronjob="restore-drill"}', values: '_ 60 120' }
    promql_expr_test:
      - { expr: backup_last_success_timestamp_seconds, eval_time: 0m }
      - { expr: backup_last_success_timestamp_seconds, eval_time: 2m, exp_samples: [{ labels: backup_last_success_timestamp_seconds, value: 10 }] }

  - name: An hourly backup is missed
    interval: 1m
    input_series:
      - { series: 'kube_cronjob_status_last_successful_time{cronjob="backup-hourly"}', values: '0+0x100' }
    alert_rule_test:
      - { alertname: HourlyBackupsFail, eval_time: 90m }
      - alertname: HourlyBackupsFail
        eval_time: 91m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "The hourly backup has not succeeded for 90 minutes: a restore would lose more than an hour." }

  - name: A pod finds no node
    interval: 1m
    input_series:
      - { series: 'kube_statefulset_replicas{statefulset="redis"}', values: '3+0x20' }
      - { series: 'kube_statefulset_status_replicas_ready{statefulset="redis"}', values: '2+0x20' }
    alert_rule_test:
      - { alertname: PodsMissing, eval_time: 9m }
      - alertname: PodsMissing
        eval_time: 10m
        exp_alerts: [{ exp_labels: { severity: warning, statefulset: redis }, exp_annotations: { summary: StatefulSet redis is short of ready pods by 1. } }]

  - name: A single node needs no licence, but a second one does until a licence is set
    interval: 1m
    input_series:
      - { series: 'seconds_until_enterprise_license_expiry{instance="cockroachdb-0"}', values: '0x200 30000000x20' }
      - { series: 'seconds_until_enterprise_license_expiry{instance="cockroachdb-1"}', values: '_x100 0x100 30000000x20' }
    alert_rule_test:
      - { alertname: DatabaseLicenceEnding, eval_time: 99m }
      - alertname: DatabaseLicenceEnding
        eval_time: 170m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: "CockroachDB's licence is missing, has expired or expires within three weeks: the database will be throttled." }
      - { alertname: DatabaseLicenceEnding, eval_time: 210m }
