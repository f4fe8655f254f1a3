for: 5m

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
      updateStrategy: {rollingUpdate: {partition: 1}}
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
            - name: etcd
              image: etcd:3.6.4
              ports: [{containerPort: 2379}]
              resources: {limits: {memory: 1Gi}}
              readinessProbe: {tcpSocket: {port: 2379}, periodSeconds: 2}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  db: {process: raft, memory: {start: 200Mi, grows: 20Mi, most: 700Mi}}

clients:
  - {name: shop, writes: db-leader, from: 55s}

steps:
  - name: less-memory
    at: 70s
    kubectl: |
      patch sts db -p '{"spec": {"template": {"spec": {"containers": [{"name": "etcd", "resources": {"limits": {"memory": "500Mi"}}}]}}}}'
  - {name: eviction, at: 2m, evict: db-0}

teaches: updates

links:
  - https://github.com/kubernetes/kubernetes/issues/70442
  - https://github.com/kubernetes/kubernetes/issues/119685
  - https://github.com/kubernetes/kubernetes/issues/121534

expect:
  - {name: db-0 keeps the old limit, finally: 'pod["db-0"].restarts == 0'}

lesson:
  title:
    en: Try it on one member first
    zh: 先拿一个成员试试
  minutes: 8
  story:
    en: >-
      A database with three members is to use less memory: 500Mi instead of 1Gi. To be careful, somebody tries the new limit behind a partition: 1, so that db-0
      keeps the old one for now. Then db-0 is evicted from its node, and created again.
    zh: >-
      一个三成员的数据库要节省内存，上限从 1Gi 降到 500Mi。为稳妥起见，有人把更新策略的 partition 设为 1，先试一试，db-0 暂时不动。就在这时，db-0 被驱逐出节点，然后重新创建。
  question:
    en: Which limit does the new db-0 have?
    zh: 新的 db-0 用的是哪个上限？
  answers:
    - says: {en: "500Mi: new pods are made from the present template", zh: 500Mi：新建的 Pod 按现在的模板来}
      at: 160s
      that: pods.exists(p, p.name == "db-0" && p.revision == set.db.updateRevision)
      reply:
        en: So it would be with a Deployment, or with the update strategy OnDelete. A partition makes a StatefulSet remember both versions.
        zh: 如果是 Deployment，或者更新策略是 OnDelete，确实如此。有了 partition，StatefulSet 会把新旧两个版本都记住。
    - says: {en: "1Gi, as before", zh: 1Gi，和以前一样}
      at: 160s
      that: pods.exists(p, p.name == "db-0" && p.revision != set.db.updateRevision)
    - says: {en: "There is none: it is created when the trial is over", zh: 还没有新的 db-0：试用结束后才会创建}
      at: 160s
      that: '!pods.exists(p, p.name == "db-0")'
      reply:
        en: A missing pod is replaced at once. That goes before any update.
        zh: 缺了 Pod 会立刻补上，这比更新优先。
  watch:
    - step: less-memory
      says:
        en: The update begins with the highest ordinal, db-2.
        zh: 更新从序号最大的 db-2 开始。
    - when: set.db.updatedReplicas == 2
      says:
        en: db-2 was Ready, so db-1 follows. Two of three members have the new limit now.
        zh: db-2 已经 Ready，接着轮到 db-1。现在三个成员里有两个用上了新上限。
    - step: eviction
      says:
        en: db-0 has to leave its node. It comes back with the old limit.
        zh: db-0 被驱逐出节点。它回来后，用的还是旧上限。
    - at: 4m50s
      says:
        en: "500Mi is too little. db-1 and db-2 have been killed {pod['db-1'].restarts + pod['db-2'].restarts} times, and without them there is no quorum."
        zh: "500Mi 不够用。db-1 和 db-2 一共被杀掉 {pod['db-1'].restarts + pod['db-2'].restarts} 次。少了它们，就凑不够法定人数。"
  rule:
    en: >-
      Pods below the partition keep the old template, even if they are created again. But a partition is an ordinal, not a number of pods: all pods from it on get
      the new template, the highest first. Of three members, partition: 1 changes two. The shop could not write for up to {client.shop.maxOutageSeconds} seconds.
    zh: >-
      序号小于 partition 的 Pod 一直用旧模板，重建也不变。但 partition 是序号，不是 Pod 的数量：从这个序号起，所有 Pod 都会换成新模板，从最大的开始。三个成员配 partition: 1，改动的是两个。网店最长有
      {client.shop.maxOutageSeconds} 秒写不进数据。
  task:
    asks:
      en: Try the new limit on exactly one member. The shop must never wait for 25 seconds, even though db-0 is evicted meanwhile.
      zh: 只在一个成员上试用新上限。哪怕 db-0 中途被驱逐，网店的等待也要短于 25 秒。
    change: [manifests, steps]
    expect:
      - name: {en: one member has the new limit, zh: 只有一个成员用上了新上限}
        finally: set.db.updatedReplicas == 1 && set.db.currentRevision != set.db.updateRevision
      - name: {en: the trial begins before db-0 is evicted, zh: db-0 被驱逐之前，试用就已开始}
        eventually: now > 70.0 && now < 120.0 && set.db.updatedReplicas == 1
      - name: {en: the shop never waits for 25 seconds, zh: 网店每次等待都短于 25 秒}
        finally: client.shop.maxOutageSeconds < 25.0
    hints:
      - en: Only the highest ordinal should be in the update.
        zh: 应当只更新序号最大的那个成员。
      - en: "The members are 0, 1 and 2. Which partition leaves only the last one?"
        zh: "成员的序号是 0、1、2。partition 取多少，才只剩最后一个？"
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec: {updateStrategy: {rollingUpdate: {partition: 2}}}
    wrong:
      - says: {en: Use OnDelete and delete db-2 by hand, zh: 改用 OnDelete，再手动删除 db-2}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec: {updateStrategy: {$patch: replace, type: OnDelete}}
          steps:
            - {name: by-hand, at: 75s, kubectl: delete pod db-2}
        reply:
          en: With OnDelete, every pod that is created again gets the new template. So db-0 has the new limit too after its eviction.
          zh: 在 OnDelete 下，凡是重建的 Pod 都用新模板。db-0 被驱逐之后，也换成了新上限。
  debrief:
    en: >-
      With partition: 1, a user saw four of five pods change and reported a bug in Kubernetes. It was what the partition asks for. Kubernetes 1.27 did have a bug at
      first: a pod below the partition got the new version when it was created again. And if a set is scaled to 0 and back, Kubernetes forgets the old version, and
      all pods get the new one.
    zh: >-
      有用户设了 partition: 1，发现五个 Pod 更新了四个，便给 Kubernetes 报了 bug，其实 partition 就是这个意思。真正的 bug 出现在早期的 1.27：序号小于 partition
      的 Pod，重建后也换成了新版本。另外，StatefulSet 缩到 0 再扩回来，Kubernetes 就忘了旧版本，所有 Pod 都会用新的。
  discuss:
    - en: How long must a canary run before you trust it? What would have shown here that the limit is too low?
      zh: 金丝雀要跑多久才值得信任？在这个例子里，看哪个指标能发现上限太低？
    - en: Which member of your database is the best one to try a new version on?
      zh: 在你们的数据库里，拿哪个成员试新版本最合适？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions
