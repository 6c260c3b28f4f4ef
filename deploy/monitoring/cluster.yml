# Rules for Kubernetes only, based on kube-state-metrics, CockroachDB and the kubelets. cluster.test.yml and disks.test.yml have the tests.
groups:
  - name: cluster
    rules:
      # The restore drill verifies the newest backup, however old it is. So the earlier of the two timestamps counts, and only if both jobs have succeeded.
      - record: backup_last_success_timestamp_seconds
        expr: |
          min(kube_cronjob_status_last_successful_time{cronjob=~"backup-daily|restore-drill"})
            and count(count by (cronjob) (kube_cronjob_status_last_successful_time{cronjob=~"backup-daily|restore-drill"})) == 2

      - alert: HourlyBackupsFail
        expr: time() - max(kube_cronjob_status_last_successful_time{cronjob="backup-hourly"}) > 90 * 60
        labels: { severity: warning }
        annotations:
          summary: "The hourly backup has not succeeded for 90 minutes: a restore would lose more than an hour."

      # An unscheduled pod has no scrape target, so ServerDown cannot fire for it.
      - alert: PodsMissing
        expr: max by (statefulset) (kube_statefulset_replicas - kube_statefulset_status_replicas_ready) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "StatefulSet {{ $labels.statefulset }} is short of ready pods by {{ $value }}."

      # The metric is 0 without a licence and negative after its end. A single node is never throttled.
      - alert: DatabaseLicenceEnding
        expr: min(seconds_until_enterprise_license_expiry) < 21 * 86400 and count(seconds_until_enterprise_license_expiry) > 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "CockroachDB's licence is missing, has expired or expires within three weeks: the database will be throttled."

  # More volumes for the disk alerts of alerts.yml. Kubelets count only for pods that do not measure their own volume, so that a disk has
  # one alert. Prometheus fills its own up to its retention size. A store that CockroachDB has not measured yet has a capacity of 0.
  - name: volumes
    rules:
      - record: data_volume_free_bytes
        expr: |
          min by (namespace, job, instance) (capacity_available{job="cockroachdb"} and capacity{job="cockroachdb"} > 0)
            or min by (namespace, instance) (label_replace(
              kubelet_volume_stats_available_bytes{
                persistentvolumeclaim=~"data-(backup-store|redis|alertmanager|grafana|elasticsearch)-[0-9]+"},
              "instance", "$1", "persistentvolumeclaim", "data-(.+)"))

      - record: data_volume_size_bytes
        expr: |
          min by (namespace, job, instance) (capacity{job="cockroachdb"} > 0)
            or min by (namespace, instance) (label_replace(
              kubelet_volume_stats_capacity_bytes{
                persistentvolumeclaim=~"data-(backup-store|redis|alertmanager|grafana|elasticsearch)-[0-9]+"},
              "instance", "$1", "persistentvolumeclaim", "data-(.+)"))
