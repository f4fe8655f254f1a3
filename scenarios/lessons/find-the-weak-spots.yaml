for: 13m

cluster:
  nodes:
    # The scheduler prefers the emptiest node, so orders-0 starts on the big one.
    - {name: big, cpu: "16", memory: 64Gi}
    - {name: small-1}
    - {name: small-2}

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: orders}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: orders}, ports: [{port: 27017}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders}
    spec:
      serviceName: orders
      replicas: 3
      selector: {matchLabels: {app: orders}}
      template:
        metadata: {labels: {app: orders}}
        spec:
          containers:
            - name: mongo
              image: mongo:8.0
              command: [mongod, --replSet, rs0, --bind_ip_all]
              ports: [{containerPort: 27017}]
              readinessProbe: {tcpSocket: {port: 27017}, periodSeconds: 5}
              livenessProbe:
                exec: {command: [mongosh, --eval, db.adminCommand('ping')]}
              volumeMounts: [{name: data, mountPath: /data/db}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs: {orders: mongodb}

clients:
  - {name: shop, writes: orders, from: 60s}

steps:
  - {name: upgrade, at: 90s, kubectl: drain big}
  - {name: upgraded, at: 150s, kubectl: uncordon big}
  - {name: power-lost, at: 220s, for: 8m, crash: the node of orders-0}

links:
  - https://github.com/rancher/k3k/issues/522

expect:
  - {name: {en: all three are ready before the power is lost, zh: 断电前三个成员都已 Ready}, at: 219s, that: set.orders.readyReplicas == 3}

lesson:
  title:
    en: Find the weak spots
    zh: 找出薄弱环节
  minutes: 12
  story:
    en: >-
      A shop's MongoDB comes from a popular template: three voting members on three nodes. One node is drained for a new kernel, and takes pods again a
      minute later. All three members are Ready. Then another node loses its power.
    zh: >-
      网店的 MongoDB 照搬了一份流行模板：三个有投票权的成员，分布在三个节点上。为了升级内核，一个节点被腾空，一分钟后恢复调度，三个成员全部 Ready。随后，另一个节点断电。
  question:
    en: How long can the shop not take orders?
    zh: 网店有多久不能下单？
  answers:
    - says: {en: Until the power is back, zh: 直到恢复供电}
      finally: client.shop.maxOutageSeconds >= 470.0
    - says: {en: "About six minutes, until Kubernetes moves the pod", zh: 大约六分钟，等 Kubernetes 把 Pod 迁走}
      finally: client.shop.maxOutageSeconds >= 60.0 && client.shop.maxOutageSeconds < 470.0
      reply:
        en: Kubernetes never replaces a pod of a StatefulSet while its node is merely silent.
        zh: 只要节点只是失联，Kubernetes 就不会替换 StatefulSet 的 Pod。
    - says: {en: "A few seconds: two of three members still run", zh: 几秒钟：三个成员还剩两个}
      finally: client.shop.maxOutageSeconds < 60.0
      reply:
        en: Two of three would be a majority. But count the members that the dead node had.
        zh: 三个剩两个，确实够法定人数。但请数一数，断电的节点上到底有几个成员。
  watch:
    - at: 85s
      says: {en: "One member on each node, as everybody expects.", zh: 每个节点一个成员，和大家想的一样。}
    - step: upgrade
      says: {en: "The node big is drained. Its member has to go somewhere.", zh: "节点 big 被腾空，上面的成员得另找地方。"}
    - step: upgraded
      says: {en: "big takes pods again, but it gets none: Kubernetes does not move pods that run. Two members share a node.", zh: "big 恢复调度，却没有 Pod 回来：Kubernetes 不会搬动运行中的 Pod。现在有两个成员挤在同一个节点上。"}
    - step: power-lost
      says: {en: "That node loses its power. One member of three is left, and one is no majority.", zh: 偏偏是这个节点断电。三个成员只剩一个，不够法定人数。}
  rule:
    en: >-
      The scheduler prefers to spread the pods of a set, but nothing in this template demands it. One drain is enough to put two members on one node, and
      they stay there. The shop took no orders for {client.shop.maxOutageSeconds} seconds.
    zh: >-
      调度器会尽量把同一个 StatefulSet 的 Pod 分开，但这份模板里没有任何硬性要求。腾空一次节点，就足以让两个成员挤到一起，而且不会再分开。网店有 {client.shop.maxOutageSeconds} 秒不能下单。
  task:
    asks:
      en: >-
        Change the manifest so that the shop waits less than a minute when the same happens again. The template has another weak spot: the manifest must also pass the drills
        drain and slow-start of "sim check". When a check fails, it says what sim check advises.
      zh: >-
        修改清单，再遇到同样的情况时，网店停顿不到一分钟。这份模板还有另一处弱点：清单还要通过 sim check 的 drain 和 slow-start 两项演练。检查不通过时，会列出 sim check 的建议。
    change: [manifests]
    drills: [drain, slow-start]
    expect:
      - {name: {en: the shop waits less than a minute, zh: 网店停顿不到一分钟}, finally: client.shop.maxOutageSeconds < 60.0}
    hints:
      - en: A preference is not enough. Two members must never share a node, even if one of them has to wait.
        zh: “尽量”还不够。两个成员绝不能共用一个节点，哪怕其中一个要等。
      - en: "Look up podAntiAffinity, or topologySpreadConstraints, with the topologyKey kubernetes.io/hostname."
        zh: "查一查 podAntiAffinity 或 topologySpreadConstraints，topologyKey 用 kubernetes.io/hostname。"
      - en: After a crash MongoDB may need minutes to recover. A startupProbe keeps the livenessProbe waiting until then.
        zh: MongoDB 崩溃后可能要花几分钟恢复。加上 startupProbe，livenessProbe 会等它启动完再开始。
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: orders}
          spec:
            template:
              spec:
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: orders}}}
                containers:
                  - name: mongo
                    startupProbe: {tcpSocket: {port: 27017}, periodSeconds: 5, failureThreshold: 120}
    wrong:
      - says: {en: Only prefer different nodes, zh: 只是“尽量”分开}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: orders}
              spec:
                template:
                  spec:
                    affinity:
                      podAntiAffinity:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          - weight: 100
                            podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: orders}}}
        reply:
          en: While one node is drained only two are left, and the third member has to share. A preference gives way then.
          zh: 腾空一个节点后只剩两个，第三个成员只能和别人挤。“尽量”这时就让步了。
      - says: {en: Add a PodDisruptionBudget, zh: 加一个 PodDisruptionBudget}
        change:
          manifests:
            - apiVersion: policy/v1
              kind: PodDisruptionBudget
              metadata: {name: orders}
              spec: {maxUnavailable: 1, selector: {matchLabels: {app: orders}}}
        reply:
          en: A budget slows down drains. It has no say in where pods go, and none in a loss of power.
          zh: 预算只能让腾空慢下来，管不了 Pod 去哪儿，更管不了断电。
  debrief:
    en: >-
      Templates are written to start everywhere, also on a laptop with one node. So they leave out what protects you in production. Run "sim check" on what you have
      taken over: it breaks one thing after another, and tries each change before it advises it.
    zh: >-
      模板要在任何地方都能跑起来，包括只有一个节点的笔记本，所以往往省掉了生产环境真正需要的保护。对照搬来的清单跑一遍 sim check：它会逐项制造故障，每条建议也都先试过再给出。
  discuss:
    - en: "With the strict rule a member may stay Pending while a node is drained. When is that worse than sharing a node?"
      zh: 用了硬性规则，腾空节点期间可能有成员一直 Pending。什么情况下，这比挤在一个节点上更糟？
  sources:
    - https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
