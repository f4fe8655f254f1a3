title: The node dies, and the alert for a dead database stays silent
teaches: alerts
why: |
  The exporter asks the database, and reports mysql_up 0 if it gets no answer. But it runs in the same pod. When the node
  loses its power, the exporter is as dead as the database: the scrape fails, Prometheus marks all its series as stale,
  and a rule on mysql_up has nothing to compare. It notices a dead process, and nothing worse.

  Prometheus itself writes the series "up" for every target, with 0 for a scrape that failed. The fix is a second rule on
  that.
links:
  - https://github.com/prometheus/mysqld_exporter/issues/448
for: 10m

manifests:
  - manifests/orders.yaml

clients:
  - {name: shop, writes: orders, rate: 0.5, from: 90s}

alerts:
  - name: database
    rules:
      - alert: ServerRefuses
        expr: mysql_up < 1
        for: 1m
        labels: {severity: critical}

steps:
  - {name: power, at: 3m, crash: the node of orders-0}

expect:
  - {name: the shop is down until the end, finally: client.shop.maxOutageSeconds > 400.0}
  - {name: the rule on mysql_up is never even pending, finally: '!pending("ServerRefuses")'}

variants:
  bug:
    moments:
      - at: 220s
        says: The exporter has died with the database. mysql_up is not 0; it no longer exists.
    expect:
      - {name: nobody is ever told, finally: told("orders") == never}
  cure:
    title: A rule on "up" notices the dead exporter
    alerts:
      - name: exporter
        rules:
          - alert: ExporterSilent
            expr: up{pod=~"orders-.*"} < 1
            for: 1m
            labels: {severity: critical}
    moments:
      - at: 220s
        says: The exporter has died with the database. Prometheus cannot scrape it, and sets its series “up” to 0.
    expect:
      - {name: an alert fires within two minutes, finally: told("orders") <= duration("2m")}
