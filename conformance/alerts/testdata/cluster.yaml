# Rules about the metrics of a recorded run. They are short-tempered, so that most runs make some of them fire.
groups:
- name: pods
  labels: {severity: warning}
  rules:
  - record: set:ready:ratio
    expr: kube_statefulset_status_replicas_ready / kube_statefulset_replicas
  - alert: SetShort
    expr: set:ready:ratio < 1
    for: 1m
    annotations: {summary: "{{ $labels.statefulset }} is {{ $value | humanizePercentage }} ready"}
  - alert: SetStuck
    expr: min_over_time(set:ready:ratio[3m]) < 1 and changes(kube_statefulset_status_replicas_updated[2m]) == 0
    for: 2m
  - alert: NoSet
    expr: absent(kube_statefulset_status_replicas_ready > 0)
  - alert: PodUnready
    expr: (kube_pod_status_ready{condition="true"} == 0) * on (uid) group_left (node) topk by (uid) (1, kube_pod_info)
    for: 30s
    keep_firing_for: 1m
  - alert: PodWaits
    expr: max_over_time(kube_pod_container_status_waiting_reason[2m]) unless on (uid) kube_pod_deletion_timestamp
  - alert: PodRestarts
    expr: increase(kube_pod_container_status_restarts_total[5m]) > 0
  - alert: PodYoung
    expr: time() - kube_pod_created < 90
- name: machines
  interval: 20s
  query_offset: 10s
  rules:
  - alert: TargetsDown
    expr: avg by (job) (up) < 1
    for: 40s
    labels: {severity: '{{ if lt $value 0.5 }}critical{{ else }}warning{{ end }}'}
  - alert: NodeSilent
    expr: avg_over_time(kube_node_status_condition{condition="Ready", status="unknown"}[2m]) > 0.3
  - alert: NodeTainted
    expr: count_over_time(count by (node) (kube_node_spec_taint)[2m:20s]) > 2
- name: jobs
  interval: 1m
  rules:
  - alert: JobSlow
    expr: time() - kube_job_status_start_time > 60 and kube_job_status_active > 0
  - alert: JobFailed
    expr: kube_job_failed{condition="true"} == 1
  - alert: ManyAlerts
    expr: count(ALERTS{alertstate="firing", alertname!="ManyAlerts"}) > 2
