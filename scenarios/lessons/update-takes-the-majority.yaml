for: 270s

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 2379}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db-leader}
    spec: {selector: {app: db, role: primary}, ports: [{port: 2379}]}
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
            - name: etcd
              image: etcd:3.6.4
              ports: [{containerPort: 2379}]
              readinessProbe: {tcpSocket: {port: 2379}, periodSeconds: 2}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  db: raft

clients:
  - {name: shop, writes: db-leader, from: 55s}

steps:
  - {name: more-data, when: set.db.readyReplicas == 3, slowStart: {target: the pods of db, by: 20s}}
  - {name: cut-off, when: set.db.readyReplicas == 3, after: 20s, for: 50s, partition: {from: db-1, to: db-0 and db-2}}
  - {name: update, when: set.db.readyReplicas == 3, after: 45s, kubectl: "set image sts/db etcd=etcd:3.6.5"}

teaches: updates

links:
  - https://github.com/gardener/etcd-druid/issues/588
  - https://github.com/akyriako/typesense-operator/issues/278

expect:
  - {name: no acknowledged write is lost, finally: client.shop.lost == 0}

lesson:
  title:
    en: An update of three healthy pods
    zh: 给三个健康的 Pod 做更新
  minutes: 8
  story:
    en: >-
      A database has three members, and two are enough for it to work. A broken network rule has cut db-1 off from the other two. They carry on, and kubectl get
      pods shows all three as Ready. Then a new version is rolled out. A member takes twenty seconds to start.
    zh: >-
      数据库有三个成员，两个在线就能工作。一条出错的网络规则切断了 db-1 与另外两个成员的联系。剩下两个照常运行，kubectl get pods 显示三个 Pod 都是 Ready。这时开始发布新版本。每个成员启动需要二十秒。
  question:
    en: What does the shop notice when the update begins?
    zh: 更新一开始，网店会察觉到什么？
  answers:
    - says: {en: "Next to nothing: pods are replaced one at a time", zh: 几乎没有：Pod 是逐个替换的}
      finally: client.shop.maxOutageSeconds < 10.0
      reply:
        en: They are. But one member was already missing, so one at a time is one too many.
        zh: 确实是逐个替换。可本来就缺了一个成员，再少一个就不够了。
    - says: {en: It cannot write until the first new pod runs, zh: 第一个新 Pod 启动之前，网店写不进数据}
      finally: client.shop.maxOutageSeconds >= 10.0
    - says: {en: "Nothing yet: the update waits until db-1 is back", zh: 暂时没有：更新会等 db-1 恢复}
      never: pod["db-2"].terminating
      after: update
      within: 25s
      reply:
        en: It would wait for a pod that is not Ready. db-1 is Ready.
        zh: Pod 不是 Ready 时才会等。可 db-1 是 Ready。
  watch:
    - step: cut-off
      says:
        en: db-1 no longer reaches the others. Two of three are enough, and the shop goes on.
        zh: db-1 联系不上另外两个成员。三个里有两个就够，网店照常营业。
    - step: update
      says:
        en: All three pods are Ready, so the update begins with db-2.
        zh: 三个 Pod 都是 Ready，于是更新从 db-2 开始。
    - when: '!pod["db-2"].ready'
      says:
        en: One member is cut off, one is starting, and one is left. It cannot confirm anything alone.
        zh: 一个失联，一个在启动，只剩一个。单凭它自己，什么都确认不了。
    - when: pod["db-2"].ready
      says:
        en: db-2 is back, and the shop can write again. The update turns to db-1.
        zh: db-2 回来了，网店又能写入。接着轮到 db-1。
  rule:
    en: >-
      A rolling update goes on when the pods are Ready, and Ready means what the readiness probe checks. An open port says nothing about the quorum. db-1 had
      been useless for half a minute, and still counted as one of three. The shop could not write for {client.shop.maxOutageSeconds} seconds.
    zh: >-
      滚动更新只看 Pod 是否 Ready，而 Ready 的含义取决于就绪探针查什么。端口开着，不代表成员之间凑得够法定人数。db-1 已经失联半分钟，却仍被算作三个健康成员之一。网店因此有
      {client.shop.maxOutageSeconds} 秒写不进数据。
  task:
    asks:
      en: >-
        Change the manifests so that the same update, at the same moment, never stops the shop for 15 seconds, and all pods have the new version in the end.
      zh: 修改清单：同一时刻做同样的更新，网店的等待要短于 15 秒，最后所有 Pod 都要用上新版本。
    change: [manifests]
    expect:
      - name: {en: the shop never waits for 15 seconds, zh: 网店每次等待都短于 15 秒}
        finally: client.shop.maxOutageSeconds < 15.0
      - name: {en: all pods have the new version, zh: 所有 Pod 都用上了新版本}
        finally: 'set.db.readyReplicas == set.db.replicas && pods.all(p, p.image == "etcd:3.6.5")'
      - name: {en: the old version runs before the update, zh: 更新之前运行的是旧版本}
        eventually: 'set.db.readyReplicas >= 3 && pods.all(p, p.image == "etcd:3.6.4")'
    search: [kill, partition]
    hints:
      - en: The update would have waited if db-1 had not been Ready.
        zh: 如果 db-1 不是 Ready，更新就会等它。
      - en: The readiness probe only checks that the port is open. Let it ask the member whether it has a leader.
        zh: 现在的就绪探针只看端口通不通。让它去问成员：你有没有主节点？
      - en: Replace tcpSocket by exec, with the command etcdctl endpoint health.
        zh: 把 tcpSocket 换成 exec，命令为 etcdctl endpoint health。
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec:
            template:
              spec:
                containers:
                  - name: etcd
                    readinessProbe: {tcpSocket: null, exec: {command: [etcdctl, endpoint, health]}}
    wrong:
      - says: {en: "Allow one missing pod at most: maxUnavailable: 1", zh: "最多允许少一个 Pod：maxUnavailable: 1"}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 1}}}
        reply:
          en: That is the default. The update counts pods that are not Ready, and db-1 is Ready.
          zh: 默认就是 1。更新数的是未 Ready 的 Pod，而 db-1 是 Ready。
      - says: {en: Wait longer between two pods with minReadySeconds, zh: 用 minReadySeconds 拉长两个 Pod 之间的间隔}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec: {minReadySeconds: 15}
        reply:
          en: That delays the second pod. The first one was already one too many.
          zh: 这只能推迟第二个 Pod，而替换第一个时就已经出事了。
  debrief:
    en: >-
      The developers of etcd-druid describe this case, and plan to choose the order of the pods themselves. An operator for Typesense replaced several members at
      once: a new image tag cost nine minutes. Before an update, ask the database whether all its members are there. Ask it again after each pod.
    zh: >-
      etcd-druid 的开发者描述过这种情况，因此打算自己决定 Pod 的更新顺序。Typesense 的一个 Operator 曾同时替换多个成员，只改了一个镜像标签，就中断了九分钟。更新之前，先问问数据库：成员都在吗？每替换一个
      Pod，再问一次。
  discuss:
    - en: What does the readiness probe of your most important database check?
      zh: 你们最重要的数据库，就绪探针到底检查了什么？
    - en: After a power cut no member has a leader. What does a probe that asks for one mean for a set that starts its pods in order?
      zh: 整体断电之后，哪个成员都没有主节点。如果探针要求先有主节点，按顺序启动的 StatefulSet 会怎样？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#rolling-updates
