# The rules of docs/alerts.md.
groups:
  - name: database
    rules:
      - alert: PodsMissing
        expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas
        for: 5m
        labels: {severity: critical}
      - alert: NodeNotReady
        expr: kube_node_status_condition{condition="Ready", status="true"} == 0
        for: 2m
        labels: {severity: warning}
      - alert: ManyConnections
        expr: mysql_global_status_threads_connected > 500
        labels: {severity: warning}
