# Rules of our own, with the strengths and the gaps of those that most clusters have.
groups:
  - name: sets
    rules:
      - alert: SetShort # keeps quiet while a rollout moves
        expr: >-
          kube_statefulset_replicas - kube_statefulset_status_replicas_ready != 0
          unless changes(kube_statefulset_status_replicas_updated[10m]) > 0
        for: 15m
        labels: {severity: warning}
      - alert: SetShortNow
        expr: kube_statefulset_replicas - kube_statefulset_status_replicas_ready > 0
        for: 1m
        labels: {severity: critical}
      - alert: SetHasUnreadyPods # counts the pods that exist, not those that are wanted
        expr: kube_statefulset_status_replicas - kube_statefulset_status_replicas_ready > 0
        for: 10m
        labels: {severity: warning}
      - alert: RolloutStuck
        expr: >-
          kube_statefulset_status_replicas_updated < kube_statefulset_replicas
          unless on (namespace, statefulset) (kube_statefulset_status_update_revision and kube_statefulset_status_current_revision)
          unless changes(kube_statefulset_status_replicas_updated[5m]) > 0
        for: 15m
        labels: {severity: warning}
      - alert: PodUnready
        expr: >-
          max by (namespace, pod) (kube_pod_status_ready{condition="false"} or kube_pod_status_phase{phase="Pending"}) == 1
          unless on (namespace, pod) kube_pod_owner{owner_kind="Job"}
        for: 15m
        labels: {severity: warning}
      - alert: PodBacksOff
        expr: present_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[5m])
        for: 15m
        labels: {severity: warning}
