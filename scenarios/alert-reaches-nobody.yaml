title: The alert fires, and Alertmanager sends it nowhere
teaches: alerts
why: |
  The rule works: it fires about two minutes after the node has died. But the root route still ends at the receiver "null", as
  the chart kube-prometheus-stack installs it, and the team's own route asks for a label that the rule does not set.
  Alertmanager accepts the alert, shows it on its page, and tells nobody.

  The fix is a route by a label that every urgent alert has. The pager then rings 30 s after the alert: that is group_wait,
  in which Alertmanager collects related alerts for one message.
links:
  - https://prometheus.io/docs/alerting/latest/configuration/#route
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
        for: 1m
        labels: {severity: critical}

alertmanager:
  route:
    receiver: "null"
    group_by: [namespace]
    routes:
      - {receiver: on-call, matchers: ['team = "db"']}
  receivers:
    - name: "null"
    - {name: on-call, pagerduty_configs: [{routing_key_file: /etc/pager/key}]}

steps:
  - {name: power, at: 3m, crash: the node of orders-0}

expect:
  - {name: an alert fires within three minutes, finally: told("orders") <= duration("3m")}

variants:
  bug:
    moments:
      - at: 6m
        says: The alert has no label “team”, so it stays with the root route. Its receiver has no integration.
    expect:
      - {name: nobody is ever paged, finally: paged("orders") == never}
  cure:
    title: A route for every critical alert reaches the pager
    alertmanager:
      route:
        routes:
          - {receiver: on-call, matchers: ['severity = "critical"']}
    moments:
      - at: 6m
        says: The alert is critical, so its route leads to the pager.
    expect:
      - {name: the pager rings after group_wait, finally: paged("orders") == told("orders") + duration("30s")}
