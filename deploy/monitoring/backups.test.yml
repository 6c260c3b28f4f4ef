# Like alerts.test.yml, for alerts that take days, with a longer evaluation interval.
rule_files: [alerts.yml]
evaluation_interval: 10m
tests:
  - name: A backup of yesterday is old, and the newest one counts
    interval: 5m
    input_series:
      - { series: 'backup_last_success_timestamp_seconds{instance="one"}', values: '0+0x400' }
      - { series: 'backup_last_success_timestamp_seconds{instance="other"}', values: '3600+0x400' }
    alert_rule_test:
      - { alertname: BackupOld, eval_time: 27h }
      - { alertname: BackupMissing, eval_time: 27h }
      - alertname: BackupOld
        eval_time: 28h
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations: { summary: The newest verified backup is 1d 3h 0m 0s old. }

  - name: A mesh without a backup after a day
    interval: 10m
    alert_rule_test:
      - { alertname: BackupMissing, eval_time: 23h }
      - alertname: BackupMissing
        eval_time: 24h
        exp_alerts: [{ exp_labels: { severity: warning }, exp_annotations: { summary: No verified backup exists. } }]
