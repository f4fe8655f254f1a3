groups:
  - name: jobs
    rules:
      - alert: PodPending
        expr: kube_pod_status_phase{phase="Pending"} == 1
        for: 15m
        labels: {severity: warning}
      - alert: LastRunFailed
        expr: >-
          kube_cronjob_status_last_schedule_time - kube_cronjob_status_last_successful_time > 0
          unless kube_cronjob_status_active + kube_cronjob_spec_suspend > 0
        labels: {severity: critical}
      - alert: JobGaveUp
        expr: kube_job_failed{condition="true"} == 1
        labels: {severity: warning}
      - alert: ScheduleSuspended
        expr: kube_cronjob_spec_suspend == 1
        labels: {severity: warning}
