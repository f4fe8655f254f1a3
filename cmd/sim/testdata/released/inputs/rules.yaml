groups:
- name: pods
  rules:
  - {alert: PodMissing, expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas, for: 2m}
  - {alert: Busy, expr: node_load1 > 8}
