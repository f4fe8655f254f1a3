# Rules that use every feature of groups, and every kind of expression that evaluation has a shortcut for. They read the gauges a and b and
# the counter c, with the labels job and pod. The module conformance uses them, too.
groups:
- name: instants
  labels: {team: db, severity: warning}
  rules:
  - {alert: Down, expr: up == 0, for: 1m, labels: {severity: critical}, annotations: {summary: "{{ $labels.job }} is down"}}
  - {alert: Kept, expr: a > 1, for: 45s, keep_firing_for: 2m}
  - {alert: AtOnce, expr: a != b, annotations: {description: "{{ $value | humanize }} of {{ with query \"count(a)\" }}{{ . | first | value }}{{ end }}"}}
  - {alert: Absent, expr: 'absent(a{pod="p0"} > 0)', for: 30s}
  - {alert: Top, expr: "topk by (job) (1, b)", for: 2m}
  - {alert: Joined, expr: "a * on (pod, job) group_left () b > 1 unless c == 0"}
  - {alert: Ambiguous, expr: "a + on (job) (b > 1)"}
  - {alert: Twice, expr: a == 2, for: 1m, labels: {pod: any}}
  - {alert: Valued, expr: b > 0, for: 1m, labels: {value: "{{ $value }}", none: "{{ $labels.missing }}"}}
  - {alert: Asking, expr: vector(1), labels: {count: '{{ query "count(a > 0)" | first | value }}'}}
  - {alert: Offset, expr: a != a offset 3m}
  - {alert: Named, expr: '{__name__=~"a|b", pod="p1"} > 1'}
  - {alert: Scalar, expr: scalar(sum(a))}
  - {alert: Nothing, expr: time() - missing > 0}
- name: ranges
  interval: 20s
  rules:
  - {alert: Flapping, expr: "changes(a[4m]) > 1", for: 1m}
  - {alert: Still, expr: "a > 0 and changes(b[5m]) == 0", for: 3m}
  - {alert: High, expr: "max_over_time(a[2m]) > min_over_time(b[90s] offset 1m)"}
  - {alert: Silent, expr: 'absent_over_time(a{pod="p1"}[70s])'}
  - {alert: Last, expr: "last_over_time(b[10s]) >= first_over_time(a[3m])"}
  - {alert: Reset, expr: "resets(c[3m]) > 0"}
  - {alert: Calm, expr: "rate(c[50s]) == 0"}
  - {alert: Fast, expr: "increase(c[3m]) > 1.3", keep_firing_for: 30s}
  - {alert: Slopes, expr: "irate(c[2m]) > 0 or deriv(a[2m]) < 0 or idelta(b[1m]) > 0 or delta(a[5m]) > 1.1"}
  - {alert: Filling, expr: "predict_linear(a[10m], 600) > 2"}
  - {alert: Few, expr: "count_over_time(a[100s]) < 4"}
  - {alert: Mean, expr: "avg_over_time(a[5m]) > 0.9 and sum_over_time(b[70s]) > 2"}
- name: clocks
  interval: 1m
  query_offset: 25s
  rules:
  - {alert: Old, expr: time() - timestamp(a) > 20}
  - {alert: Minute, expr: minute() % 7 < 2}
  - {alert: Lonely, expr: absent(missing) * minute() > 20}
  - {alert: Sub, expr: "max_over_time((a > 1)[3m:50s])"}
  - {alert: SubCount, expr: "count_over_time(vector(1)[100s:45s]) > 2"}
  - {alert: SubRate, expr: "min_over_time(rate(c[1m])[2m:] offset 1m) == 0"}
  - {alert: Pinned, expr: "max_over_time((a @ end())[2m:1m]) > 1"}
- name: limited
  limit: 2
  rules:
  - {alert: Many, expr: a > 0, for: 1m, keep_firing_for: 1m}
  - {record: "pod:b:high", expr: b > 0}
- name: recorded
  interval: 45s
  rules:
  - {record: "job:a:sum", expr: sum by (job) (a > 0), labels: {kind: sum}}
  - {record: "job:a:top", expr: "max_over_time(job:a:sum[3m])"}
  - {record: "all:a", expr: a == 2, labels: {pod: any}}
  - {alert: Recorded, expr: "job:a:top > job:a:sum", for: 45s}
  - {alert: RecordedHigh, expr: "pod:b:high or all:a"}
- name: meta
  rules:
  - {alert: Alerting, expr: 'label_replace(ALERTS{alertname=~"Kept|Valued|Many"}, "of", "$1", "alertname", "(.*)")'}
  - {alert: Long, expr: 'time() - ALERTS_FOR_STATE{alertname="Down"} > 100'}
