for: 30m

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: orders}
    spec: {clusterIP: None, selector: {app: orders}, ports: [{port: 3306}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders}
    spec:
      serviceName: orders
      replicas: 1
      selector: {matchLabels: {app: orders}}
      template:
        metadata: {labels: {app: orders}}
        spec:
          containers:
            - name: mysql
              image: mysql:8.4
              ports: [{containerPort: 3306}]
              readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 5, initialDelaySeconds: 35}
            - name: exporter
              image: prom/mysqld-exporter:v0.17.2
              ports: [{name: metrics, containerPort: 9104}]

alerts:
  - name: database
    rules:
      - alert: DatabaseDown
        expr: mysql_up == 0
        for: 1m
        labels: {severity: critical}
      - alert: SetStuck
        expr: >-
          kube_statefulset_status_replicas_ready < kube_statefulset_replicas
          and changes(kube_statefulset_status_replicas_updated[10m]) == 0
        for: 7m
        labels: {severity: warning}
      - alert: PodNotReady
        expr: kube_pod_status_ready{condition="true"} == 0
        for: 10m
        labels: {severity: warning}

clients:
  - {name: shop, writes: orders, rate: 0.2, from: 4m}

steps:
  - {name: restart, at: 2m, kubectl: delete pod orders-0}
  - {name: power-lost, at: 5m, crash: the node of orders-0}

links:
  - https://github.com/prometheus/mysqld_exporter/issues/448
  - https://github.com/kubernetes-sigs/kubernetes-mixin/pull/543

lesson:
  title:
    en: Which alert comes first?
    zh: 哪条告警最先响？
  minutes: 10
  story:
    en: >-
      The database orders has one pod, with an exporter beside MySQL. Three alerts watch it. DatabaseDown: mysql_up is 0 for one minute.
      SetStuck: a pod is missing for seven minutes, unless a rollout has just moved. PodNotReady: a pod is not Ready for ten minutes. Then its
      node loses power.
    zh: >-
      数据库 orders 只有一个 Pod，里面除了 MySQL 还有一个 exporter。有三条告警盯着它。DatabaseDown：mysql_up 为 0，持续一分钟。SetStuck：缺少 Pod
      持续七分钟，但滚动更新刚有进展时不算。PodNotReady：Pod 不 Ready，持续十分钟。这时，它所在的节点断电了。
  question:
    en: Which alert fires first?
    zh: 哪条告警最先触发？
  answers:
    - says: {en: "DatabaseDown, which waits one minute", zh: 只等一分钟的 DatabaseDown}
      finally: firstAlert() == "DatabaseDown"
      reply:
        en: It would fire if only MySQL had died. But who is left to report the 0?
        zh: 如果只是 MySQL 挂了，它确实会触发。可是现在，还有谁来上报这个 0 呢？
    - says: {en: "SetStuck, which waits seven minutes", zh: 等七分钟的 SetStuck}
      finally: firstAlert() == "SetStuck"
      reply:
        en: Its wait has to pass without a break. To this rule, a pod that is replaced or evicted looks like a rollout that moves.
        zh: 这七分钟必须是连续的。而在这条规则看来，Pod 被替换或被驱逐，都像是滚动更新有了进展。
    - says: {en: "PodNotReady, which waits ten minutes", zh: 等十分钟的 PodNotReady}
      finally: firstAlert() == "PodNotReady"
  watch:
    - step: restart
      says: {en: "An ordinary restart, before the shop opens. No alert fires, and none should.", zh: 网店开门前的一次普通重启。没有告警，也不该有。}
    - step: power-lost
      says: {en: "The power is gone, for MySQL and for its exporter. mysql_up does not become 0. It disappears.", zh: 断电了，MySQL 和 exporter 一起停了。mysql_up 没有变成 0，而是直接消失了。}
    - when: '!pod["orders-0"].ready'
      says: {en: "Kubernetes has noticed, and the pod is no longer Ready. The ten minutes of PodNotReady begin.", zh: Kubernetes 发现了，Pod 不再是 Ready。PodNotReady 的十分钟开始计时。}
    - when: pod["orders-0"].terminating
      says: {en: "The pod is evicted, and the number of updated replicas changes. SetStuck takes that for a rollout, and keeps quiet for ten more minutes.", zh: Pod 被驱逐，已更新的副本数随之变化。SetStuck 把这当成了滚动更新，于是再沉默十分钟。}
  rule:
    en: >-
      A rule can only compare series that exist, and its “for” counts only while the condition holds without a break. So the shortest “for”
      says little about which alert comes first. The shop had been down for {told("orders")} when the first one fired.
    zh: >-
      规则只能比较存在的时间序列，而且只有条件连续成立，for 才会计时。所以 for 最短的告警未必最先触发。第一条告警触发时，网店已经中断了 {told("orders")}。
  task:
    asks:
      en: Change the rules so that an alert about orders fires within four minutes of the power failure, and none because of the ordinary restart.
      zh: 修改规则：断电后四分钟内要有一条关于 orders 的告警触发，而那次普通的重启不能触发任何告警。
    change: [alerts]
    expect:
      - {name: {en: an alert fires within four minutes, zh: 四分钟内有告警触发}, finally: told("orders") < duration("4m")}
      - {name: {en: the restart wakes nobody, zh: 重启不会吵醒任何人}, finally: firstAlert() == "" || firedAt(firstAlert()) > duration("5m")}
    hints:
      - en: Which series still exist when the exporter is dead?
        zh: exporter 挂掉之后，还有哪些时间序列存在？
      - en: Prometheus writes the series “up” for every target. It is 0 when a scrape fails.
        zh: Prometheus 会为每个抓取目标记录一条名为 up 的序列。抓取失败时，它的值是 0。
      - en: 'Add a rule with the expression up == 0, and let it wait one minute.'
        zh: 加一条规则，表达式写 up == 0，让它等一分钟。
    solution:
      alerts:
        - name: exporter
          rules:
            - alert: ExporterDown
              expr: up{pod=~"orders-.*"} == 0
              for: 1m
              labels: {severity: critical}
    wrong:
      - says: {en: Let the rule on mysql_up fire at once, zh: 让 mysql_up 的规则立即触发}
        like: '^mysql_up\b.* for \d+s$'
        change:
          alerts:
            - {name: sooner, rules: [{alert: DatabaseDownNow, expr: mysql_up == 0, labels: {severity: critical}}]}
        reply:
          en: The wait is not the problem. Without the exporter there is no mysql_up at all.
          zh: 问题不在等待时间。没有 exporter，就根本没有 mysql_up。
      - says: {en: Fire as soon as a pod is not Ready, zh: Pod 一不 Ready 就告警}
        like: '^kube_pod_status_ready\b.* for \d+s$'
        change:
          alerts:
            - {name: sooner, rules: [{alert: PodNotReadyNow, expr: 'kube_pod_status_ready{condition="true"} == 0', labels: {severity: critical}}]}
        reply:
          en: That is quick, but it also fires at every restart. Give the pod time to start.
          zh: 这样是快了，但每次重启也都会告警。要给 Pod 留出启动的时间。
  debrief:
    en: >-
      Widely used rules have both gaps. Rules on mysql_up, pg_up or redis_up are silent when the exporter dies with its database. The usual rule
      for missing replicas pauses for ten minutes after each change, to stay quiet in rollouts. Try your own rules with sim check --alerts.
    zh: >-
      常用的告警规则里，这两个漏洞都有。exporter 和数据库一起挂掉时，基于 mysql_up、pg_up 或 redis_up 的规则不会触发。常见的副本不足规则，为了不在滚动更新时误报，每次变化后都会暂停十分钟。可以用
      sim check --alerts 试试你自己的规则。
  discuss:
    - en: Which of your alerts have you never seen fire? How do you know that they can?
      zh: 你们有哪些告警从来没见它响过？怎么知道它真的会响？
    - en: What would tell you if Prometheus itself had run on that node?
      zh: 如果 Prometheus 自己就跑在那个节点上，谁来通知你？
  sources:
    - https://prometheus.io/docs/prometheus/latest/querying/basics/#staleness
    - https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/
