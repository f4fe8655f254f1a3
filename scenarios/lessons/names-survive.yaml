for: 190s

cluster:
  nodes:
    # The scheduler prefers an empty and large node, so each pod starts on the node with its number.
    - {name: node-0, zone: zone-a, cpu: "64", memory: 256Gi}
    - {name: node-1, zone: zone-a, cpu: "8", memory: 32Gi}
    - {name: node-2, zone: zone-a, cpu: "2", memory: 8Gi}

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, selector: {app: db}, ports: [{port: 3306}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db-primary}
    spec: {selector: {app: db, role: primary}, ports: [{port: 3306}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      replicas: 3
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
            - name: mysql
              image: mysql:8.4
              ports: [{containerPort: 3306}]
              readinessProbe: {exec: {command: [mysqladmin, ping]}, periodSeconds: 2}
              volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  db: replicated

latencies:
  processStop: 15s # The database writes its memory to disk before it stops.

clients:
  - {name: orders, writes: db-primary, rate: 5, from: 80s}

steps:
  - {name: failover, when: set.db.readyReplicas == 3, transferLeadership: db-2}
  - {name: replace, at: 90s, kubectl: delete pod db-1}
  - name: scale
    at: 150s
    kubectl: |
      scale statefulset db --replicas=2

teaches: identity and DNS

links:
  - https://github.com/zalando/postgres-operator/issues/776
  - https://github.com/zalando/postgres-operator/pull/136

lesson:
  title:
    en: One pod too many
    zh: 多了一个 Pod
  minutes: 8
  story:
    en: >-
      A shop's database has three pods. Since a failover, db-2 is the primary. db-1 has just been replaced by a new pod. To save money,
      somebody scales the StatefulSet to two.
    zh: 网店的数据库有三个 Pod。上次故障切换之后，主库是 db-2；db-1 刚刚重建过。为了省钱，有人把 StatefulSet 缩到两个副本。
  question:
    en: Which pod goes?
    zh: 哪个 Pod 会被删掉？
  answers:
    - says: {en: "db-2, the primary", zh: db-2，也就是主库}
      finally: pods.size() == 2 && !pods.exists(p, p.name == "db-2")
      reply:
        en: The primary, of all pods. Its number was the highest.
        zh: 偏偏是主库，就因为它的编号最大。
    - says: {en: "db-1, the newest", zh: db-1，它最新}
      finally: pods.size() == 2 && !pods.exists(p, p.name == "db-1")
      reply:
        en: A Deployment would prefer to remove a young pod. A StatefulSet does not look at the age.
        zh: Deployment 缩容时会优先删除较新的 Pod，StatefulSet 不看这个。
    - says: {en: "db-0, a replica that nobody needs", zh: db-0，一个可有可无的从库}
      finally: pods.size() == 2 && !pods.exists(p, p.name == "db-0")
      reply:
        en: You would choose a replica. Kubernetes does not know which pod is the primary.
        zh: 如果由你来选，会挑一个从库。可 Kubernetes 并不知道谁是主库。
  watch:
    - step: replace
      says:
        en: 'db-1 is deleted. It has the address {pod["db-1"].ip} and a volume of its own.'
        zh: '删掉 db-1。它的地址是 {pod["db-1"].ip}，还有一块自己的卷。'
    - when: pod["db-1"].ready && !pod["db-1"].terminating && now > 95.0
      says:
        en: 'A new pod has taken over the name db-1 and the old volume. Only the address is new: {pod["db-1"].ip}.'
        zh: '新的 Pod 接过了 db-1 这个名字，也接过了原来的卷。只有地址变了：{pod["db-1"].ip}。'
    - step: scale
      says:
        en: Three pods become two. Watch the orders.
        zh: 三个 Pod 要变成两个。留意订单。
    - when: pods.size() == 2
      says:
        en: db-2 is gone, and db-0 and db-1 are left. The orders have waited for {client.orders.maxOutageSeconds} seconds.
        zh: db-2 没了，剩下 db-0 和 db-1。订单中断了 {client.orders.maxOutageSeconds} 秒。
  rule:
    en: >-
      The pods of a StatefulSet have numbers, and are not interchangeable. A new pod takes over the name and the volume of the old one. Scaling down removes
      the highest number, whatever the pod is doing. Here that was the primary, and {client.orders.failed} orders failed.
    zh: >-
      StatefulSet 的 Pod 各有编号，不能互换。新 Pod 会接过旧 Pod 的名字和卷。缩容总是先删编号最大的，不管它正在做什么。这次删掉的恰好是主库，{client.orders.failed}
      笔订单失败了。
  task:
    asks:
      en: >-
        Scale the StatefulSet to two pods without an interruption. No order may wait for four seconds.
        Use kubectl commands: adding or changing a transferLeadership step does not count.
      zh: 把 StatefulSet 缩到两个副本，但不能影响业务：订单中断要少于四秒。请用 kubectl 命令完成：添加或修改 transferLeadership 步骤不算数。
    change: [steps]
    expect:
      - {name: {en: orders never wait for four seconds, zh: 订单每次中断都不到四秒}, finally: client.orders.maxOutageSeconds < 4.0}
      - {name: {en: no order is lost, zh: 订单一笔都没丢}, finally: client.orders.lost == 0}
      - {name: {en: two pods are left, zh: 还剩两个 Pod}, finally: set.db.replicas == 2 && pods.size() == 2 && set.db.readyReplicas == 2}
    hints:
      - en: You cannot choose the pod. But do the numbers have to begin with 0?
        zh: 删哪个 Pod 由不得你。但编号一定要从 0 开始吗？
      - en: The field ordinals.start of a StatefulSet's spec is the lowest number. Which two pods do you want to keep?
        zh: StatefulSet 的 spec 里有个字段 ordinals.start，就是最小的编号。你想留下哪两个 Pod？
      - en: Instead of kubectl scale, patch the StatefulSet. Set replicas to 2 and ordinals.start to 1 in the same command.
        zh: 不用 kubectl scale，改用 kubectl patch：在同一条命令里，把 replicas 设为 2，ordinals.start 设为 1。
    solution:
      steps:
        - name: scale
          at: 150s
          kubectl: |
            patch statefulset db -p '{"spec": {"replicas": 2, "ordinals": {"start": 1}}}'
    wrong:
      - says: {en: Mark db-0 as the cheapest pod to delete, zh: 给 db-0 标上最低的删除成本}
        change:
          steps:
            - {name: mark, at: 140s, kubectl: annotate pod db-0 controller.kubernetes.io/pod-deletion-cost=-100}
        reply:
          en: Only ReplicaSets read the annotation pod-deletion-cost. A StatefulSet ignores it.
          zh: 只有 ReplicaSet 会看 pod-deletion-cost 这个注解，StatefulSet 根本不理会。
      - says: {en: Delete the primary first, zh: 先把主库删掉}
        change:
          steps:
            - {name: first, at: 130s, kubectl: delete pod db-2}
        reply:
          en: That is the same interruption, only earlier.
          zh: 订单照样会中断，只是提前了而已。
  debrief:
    en: >-
      Zalando's operator for PostgreSQL had this problem, so now it hands the primary over to pod 0 before it scales down. In production you can do the same,
      or move the start as here. But check first that nothing expects a pod with the number 0.
    zh: >-
      Zalando 的 PostgreSQL operator 也遇到过这个问题，后来改成缩容前先把主库切换到 0 号 Pod。在生产环境中你也可以这么做，或者像这里一样改起始编号。不过改之前要确认，没有什么东西依赖
      0 号 Pod。
  discuss:
    - en: Why does a StatefulSet keep the names, when a Deployment gives each pod a new one?
      zh: Deployment 每次都给 Pod 起新名字，StatefulSet 为什么要保留名字？
    - en: An autoscaler changes the number of replicas at night. What does that mean for your database?
      zh: 如果自动扩缩容在半夜调整副本数，你们的数据库会怎么样？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees
    - https://github.com/kubernetes/enhancements/issues/3335
