title: Every healthy rollout pages somebody
teaches: alerts
why: |
  The rule fires when a pod has been missing for a minute. No pod of this rollout is away that long, but the rule counts
  pods; it does not follow them. As soon as one is ready the next one goes, and Prometheus never sees the moment between.
  The database serves its clients throughout, and a critical alert fires. People soon learn to ignore it.

  A longer "for" would also delay the alert in a real outage. The fix is two rules: a quick, critical one for a lost
  majority, and a slow warning for a single pod.
links:
  - https://github.com/kubernetes-sigs/kubernetes-mixin/pull/359
for: 8m

manifests:
  - manifests/mysql.yaml

runs:
  mysql: raft

clients:
  - {name: shop, writes: mysql-primary, rate: 2, from: 2m}

steps:
  - {at: 170s, for: 190s, slowStart: {target: the pods of mysql, by: 40s}}
  - {name: rollout, at: 3m, kubectl: rollout restart statefulset/mysql}

expect:
  - {name: the rollout ends, finally: set.mysql.readyReplicas == 3}
  - {name: clients hardly notice it, finally: client.shop.maxOutageSeconds < 10.0}

variants:
  bug:
    alerts:
      - name: database
        rules:
          - alert: PodsMissing
            expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas
            for: 1m
            labels: {severity: critical}
    moments:
      - at: 250s
        says: One pod after the other is away. To the rule PodsMissing that is one long outage.
    expect:
      - {name: the alert fires although nothing has failed, finally: 'falseAlarms() == ["PodsMissing"]'}
  cure:
    title: Page for a lost majority, and only warn of a single pod
    alerts:
      - name: database
        rules:
          - alert: MajorityMissing
            expr: kube_statefulset_status_replicas_ready <= kube_statefulset_replicas / 2
            for: 1m
            labels: {severity: critical}
          - alert: PodsMissing
            expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas
            for: 10m
            labels: {severity: warning}
    moments:
      - at: 250s
        says: Two of three pods are ready at any time, so the critical rule has no reason to fire.
    expect:
      - {name: no alert fires, finally: firstAlert() == ""}
