title: A database is scaled to zero, and no alert fires
teaches: alerts
why: |
  Most rules for StatefulSets compare the ready pods with the wanted ones. Somebody scales the database to zero in the wrong
  cluster: none are ready, none are wanted, and the rule is content. The exporter has gone with its pod, so mysql_up is not
  0; it is missing. Every request fails, and nothing is even pending.

  A comparison can only speak of series that exist. The fix is a rule that names the database and fires when the good news
  is absent. It also covers a set that was deleted.
links:
  - https://prometheus.io/docs/prometheus/latest/querying/functions/#absent
for: 10m

manifests:
  - manifests/orders.yaml

clients:
  - {name: shop, writes: orders, rate: 0.5, from: 90s}

alerts:
  - name: database
    rules:
      - alert: PodsMissing
        expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas
        for: 2m
        labels: {severity: critical}
      - alert: ServerRefuses
        expr: mysql_up < 1
        for: 1m
        labels: {severity: critical}

steps:
  - {name: mistake, at: 3m, kubectl: scale statefulset/orders --replicas=0}

expect:
  - {name: the shop is down until the end, finally: client.shop.maxOutageSeconds > 400.0}

variants:
  bug:
    moments:
      - at: 4m
        says: No pod is ready and none is wanted, so the rule PodsMissing finds nothing wrong.
    expect:
      - {name: nobody is ever told, finally: told("orders") == never}
  cure:
    title: A rule that looks back notices that the database is gone
    alerts:
      - name: orders
        rules:
          - alert: OrdersGone
            # A bare absent() would also fire whenever kube-state-metrics is down.
            expr: |
              max_over_time(kube_statefulset_replicas{statefulset="orders"}[1h]) > 0
              unless on (namespace, statefulset) kube_statefulset_replicas > 0
              and on (job, instance) kube_node_info
            for: 2m
            labels: {severity: critical}
    moments:
      - at: 4m
        says: A moment ago orders wanted pods, and now it wants none. That is what the rule OrdersGone looks for.
    expect:
      - {name: an alert fires within three minutes, finally: told("orders") <= duration("3m")}
