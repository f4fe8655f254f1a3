title: A backup has never worked, so its age raises no alert
teaches: alerts
why: |
  The rule is sound: it fires when the last successful backup is more than two hours old. But this CronJob names a Secret
  that nobody created, and has never succeeded. kube-state-metrics exports the time of the last success only once there was
  one, so the rule has no series to work on. It protects every backup but the one that needs it most.

  The fix is to count from the creation of the CronJob as long as there is no success.
links:
  - https://github.com/kubernetes/kube-state-metrics/blob/main/docs/metrics/workload/cronjob-metrics.md
for: 150m

manifests:
  - manifests/orders.yaml
  - {apiVersion: v1, kind: Secret, metadata: {name: bucket-key}, stringData: {key: change-me}}
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: backup}
    spec:
      schedule: "0 * * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          activeDeadlineSeconds: 600
          template:
            spec:
              restartPolicy: Never
              containers:
                - {name: backup, image: "mysql:8.4", envFrom: [{secretRef: {name: bucket-keys}}]}

expect:
  - {name: every backup fails, finally: 'cronjob.backup.lastScheduleSeconds == 7200.0 && jobs.all(j, j.failedFinally)'}

variants:
  bug:
    alerts:
      - name: backups
        rules:
          - alert: BackupTooOld
            expr: time() - kube_cronjob_status_last_successful_time > 2 * 3600
            labels: {severity: critical}
    moments:
      - at: 125m
        says: No backup has ever succeeded, so there is no series whose age the rule could measure.
    expect:
      - {name: nobody is ever told, finally: told("backup") == never}
  cure:
    title: Without a success, the rule counts from the creation of the CronJob
    alerts:
      - name: backups
        rules:
          - alert: BackupTooOld
            expr: time() - (kube_cronjob_status_last_successful_time or kube_cronjob_created) > 2 * 3600
            labels: {severity: critical}
    moments:
      - at: 125m
        says: No backup has ever succeeded, and the CronJob is two hours old. That is enough for the rule.
    expect:
      - {name: the alert fires after two hours, finally: firedAt("BackupTooOld") <= duration("121m") && told("backup") != never}
