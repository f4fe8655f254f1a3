groups:
  - name: nodes
    rules:
      - alert: NodeSilent
        expr: kube_node_status_condition{condition="Ready", status!="true"} == 1 unless on (node) kube_node_spec_unschedulable == 1
        for: 15m
        labels: {severity: warning}
      - alert: NodeTainted
        expr: count by (node) (kube_node_spec_taint{key="node.kubernetes.io/unreachable"})
        for: 15m
        labels: {severity: warning}
      - alert: ManyKubeletsSilent
        expr: avg by (job) (up{job="kubelet"}) < 0.9
        for: 10m
        labels: {severity: warning}
