for: 230s

cluster:
  nodes:
    - {name: node-1}
    - {name: node-2}
    - {name: node-3}
    - {name: node-4}
    - {name: node-5}
    - {name: node-6}
    - {name: node-7}

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: store}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: store}, ports: [{port: 2379}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: store-primary}
    spec: {selector: {app: store, role: primary}, ports: [{port: 2379}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: store}
    spec:
      serviceName: store
      replicas: 4
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: store}}
      template:
        metadata: {labels: {app: store}}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: store}}}
          containers:
            - name: store
              image: store:3
              ports: [{containerPort: 2379}]
              readinessProbe: {exec: {command: [store, health]}, periodSeconds: 2}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  store: raft

clients:
  - {name: shop, writes: store-primary, from: 60s}

steps:
  - {name: first, at: 90s, crash: the node of store-1}
  - {name: second, at: 150s, crash: the node of store-2}

links:
  - https://github.com/etcd-io/etcd/issues/10842

lesson:
  title:
    en: One more, to be safe
    zh: 多加一个更保险？
  minutes: 7
  story:
    en: >-
      The shop keeps its orders in a store with three members, which survives the loss of one. The team wants more than that, and adds a fourth. Then two of
      the four nodes lose their power, one a minute after the other.
    zh: 网店的订单存在一个三成员的集群里，坏掉一个照常工作。团队还不放心，又加了第四个成员。后来，四个节点中有两个先后断电，前后相隔一分钟。
  question:
    en: When does the shop stop taking orders?
    zh: 网店从什么时候起接不了单？
  answers:
    - says: {en: "At the second loss, as with three members", zh: 第二个节点断电时，和三个成员时一样}
      finally: client.shop.maxOutageSeconds > 40.0 && client.shop.maxOutageSeconds <= 120.0
    - says: {en: "At the first loss, until somebody removes the dead member", zh: 第一个节点断电时，直到有人移除坏掉的成员}
      finally: client.shop.maxOutageSeconds > 120.0
      reply:
        en: Three of four are a majority. They go on after a few seconds.
        zh: 四个里还有三个，仍然过半，几秒钟后就能继续。
    - says: {en: "Never: half of the members are left, with all the data", zh: 一直能接单：还剩一半成员，数据都在}
      finally: client.shop.maxOutageSeconds <= 40.0
      reply:
        en: The two do have all the data. But two of four may not decide anything.
        zh: 剩下的两个确实有全部数据。但四个里只有两个，什么都决定不了。
  watch:
    - at: 85s
      says: {en: "Four members are running. One of them leads.", zh: 四个成员在运行，其中一个是主节点。}
    - step: first
      says: {en: "The first node dies. Three members are left, and they go on.", zh: 第一个节点断电。还剩三个成员，照常工作。}
    - step: second
      says: {en: "The second node dies. Two members are left, and each asks the other for its vote.", zh: 第二个节点断电。只剩两个成员，互相拉票。}
    - at: 220s
      says: {en: "Two of four votes are no majority. There is no leader, and no order is taken.", zh: 四票里只有两票，没有过半。选不出主节点，也就接不了单。}
  rule:
    en: >-
      Every decision needs more than half of all members, dead ones included: 2 of 3, 3 of 4, 3 of 5. That is the quorum. So four members survive one loss,
      exactly like three. If half were enough, both halves of a divided network could go on, each with its own orders.
    zh: >-
      每个决定都要过半数成员同意，坏掉的也算在总数里：3 个里要 2 个，4 个里要 3 个，5 个里也是 3 个。这就是法定人数。所以四个成员只经得起坏一个，和三个完全一样。如果一半就够，网络一分为二时，两边会各接各的单。
  task:
    asks:
      en: Make the store survive the loss of both nodes. Each member costs money, so use as few as possible.
      zh: 让集群经得起这两个节点先后断电。每个成员都要花钱，所以越少越好。
    change: [manifests]
    expect:
      - name: {en: the shop never waits longer than half a minute, zh: 网店每次最多等半分钟}
        finally: client.shop.maxOutageSeconds < 30.0
      - name: {en: no member is superfluous, zh: 没有多余的成员}
        finally: set.store.replicas <= 5 && set.store.replicas % 2 == 1
    hints:
      - en: After two losses, the members that are left must still be more than half.
        zh: 坏掉两个之后，剩下的仍然要过半。
      - en: "To survive n losses takes 2n + 1 members."
        zh: 要经得起坏 n 个，一共需要 2n + 1 个成员。
      - en: "Set spec.replicas of the StatefulSet to 5."
        zh: 把 StatefulSet 的 spec.replicas 设为 5。
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: store}
          spec: {replicas: 5}
    wrong:
      - says: {en: Go back to three members, zh: 退回三个成员}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: store}
              spec: {replicas: 3}
        reply:
          en: That is cheaper and as safe as four. But one of three is no majority either.
          zh: 更省钱，也和四个一样安全。可是三个里只剩一个，同样没有过半。
      - says: {en: Run six members, zh: 用六个成员}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: store}
              spec: {replicas: 6}
        reply:
          en: Six survive two losses, like five. The sixth only raises the quorum from three to four.
          zh: 六个经得起坏两个，五个也一样。第六个成员只是把法定人数从三抬到了四。
  debrief:
    en: >-
      A user ran etcd with four members, and reported a bug when it stopped with two. etcd, ZooKeeper and Consul usually run with three or five. A fourth
      member costs money, makes each write wait for one more answer, and protects against nothing. Two data centres do not help either: if the one with more
      members fails, the rest is no majority.
    zh: >-
      有用户部署了四个成员的 etcd，只剩两个时集群停摆，便当成 bug 上报。etcd、ZooKeeper、Consul 通常部署三个或五个成员。第四个要花钱，每次写入还要多等一个成员确认，却防不住任何故障。只有两个机房也不行：成员较多的那个一旦出事，剩下的就不过半。
  discuss:
    - en: Your company has two data centres. Where do you put five members, and what happens if either of them fails?
      zh: 公司只有两个机房，五个成员该怎么放？任何一个机房出事会怎样？
    - en: A minute lay between the two failures. What could you have done in it to keep four members going?
      zh: 两次断电相隔一分钟。在这一分钟里做什么，就能让四个成员的集群不停？
  sources:
    - https://etcd.io/docs/latest/faq/
