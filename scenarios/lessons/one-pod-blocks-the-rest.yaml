for: 5m

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: search}
    spec: {selector: {app: search}, ports: [{port: 7700}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: search}
    spec:
      serviceName: search
      replicas: 3
      selector: {matchLabels: {app: search}}
      template:
        metadata: {labels: {app: search}}
        spec:
          containers:
            - name: search
              image: getmeili/meilisearch:v1.15
              ports: [{containerPort: 7700}]
              readinessProbe: {httpGet: {path: /health, port: 7700}, periodSeconds: 1}
              volumeMounts: [{name: index, mountPath: /meili_data}]
      volumeClaimTemplates:
        - metadata: {name: index}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

clients:
  - {name: customers, reads: search, rate: 2, from: 30s}

steps:
  # The index of search-0 is damaged, so its process crashes each time that it starts.
  - {name: crash, when: 'pod["search-0"].phase == "Running"', crashLoop: search-0, optional: true}

teaches: ordering

links:
  - https://github.com/radondb/radondb-mysql-kubernetes/issues/820
  - https://github.com/cockroachdb/cockroach-operator/issues/470
  - https://github.com/opensearch-project/opensearch-k8s-operator/issues/1182

lesson:
  title:
    en: One of three is broken
    zh: 三个里坏了一个
  minutes: 7
  story:
    en: >-
      A shop has three search servers. Each has the whole index, and one alone could serve all customers. They are off at night. This morning the index
      of search-0 is damaged, so search-0 crashes whenever it starts.
    zh: 网店有三台搜索服务器，每台都有完整的索引，一台就够所有顾客用。为了省钱，晚上全部关掉。今天早上，search-0 的索引损坏了，一启动就崩溃。
  question:
    en: How many of the three serve customers five minutes after the start?
    zh: 启动五分钟后，三台里有几台在为顾客服务？
  answers:
    - says: {en: None, zh: 一台也没有}
      finally: set.search.readyReplicas == 0
      reply:
        en: One broken server has taken two healthy ones with it, before they existed.
        zh: 一台坏的拖住了两台好的，那两台甚至还没创建。
    - says: {en: Two, zh: 两台}
      finally: set.search.readyReplicas == 2
      reply:
        en: The other two would run well, if they existed.
        zh: 另外两台本来能正常运行，可它们压根没被创建。
    - says: {en: "Three, after some restarts", zh: 三台，多重启几次就好}
      finally: set.search.readyReplicas == 3
      reply:
        en: A restart does not repair an index.
        zh: 重启修不好索引。
  watch:
    - step: crash
      says:
        en: search-0 is the first to start, and crashes.
        zh: search-0 最先启动，然后崩溃了。
    - when: pod["search-0"].restarts >= 3
      says:
        en: Kubernetes has restarted it {pod["search-0"].restarts} times. Customers get errors.
        zh: Kubernetes 已经把它重启了 {pod["search-0"].restarts} 次，顾客看到的全是报错。
    - at: 4m
      says:
        en: Look for search-1 and search-2.
        zh: 找一找 search-1 和 search-2 在哪里。
  rule:
    en: >-
      A StatefulSet starts its pods in order. By default it creates a pod only when the one before it is running and ready. If that never happens, all
      the others are missing too. Customers could not search for {client.customers.maxOutageSeconds} seconds, until the end of the run.
    zh: >-
      StatefulSet 按顺序启动 Pod。默认情况下，前一个 Pod 运行并就绪之后，才会创建下一个。前一个起不来，后面的就全都没有。直到运行结束，顾客有
      {client.customers.maxOutageSeconds} 秒搜不了东西。
  task:
    asks:
      en: Change the manifest so that customers wait for less than a minute, although search-0 stays broken.
      zh: 修改清单：就算 search-0 修不好，也要让顾客在一分钟内用上搜索。
    change: [manifests]
    expect:
      - {name: {en: customers wait for less than a minute, zh: 顾客等待不到一分钟}, finally: client.customers.maxOutageSeconds < 60.0}
      - {name: {en: searches do not fail, zh: 搜索不报错}, finally: client.customers.failed == 0}
    hints:
      - en: The three servers do not need each other. Does Kubernetes know that?
        zh: 三台服务器互不依赖。Kubernetes 知道这一点吗？
      - en: The order is a policy of the StatefulSet, podManagementPolicy. Its default is OrderedReady.
        zh: 启动顺序由 StatefulSet 的 podManagementPolicy 决定，默认是 OrderedReady。
      - en: "Add podManagementPolicy: Parallel to the spec of the StatefulSet."
        zh: "在 StatefulSet 的 spec 里加上 podManagementPolicy: Parallel。"
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: search}
          spec: {podManagementPolicy: Parallel}
    wrong:
      - says: {en: Run five servers instead of three, zh: 把三台加到五台}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: search}
              spec: {replicas: 5}
        reply:
          en: Now four healthy servers wait for search-0 instead of two.
          zh: 原来是两台好的等着 search-0，现在变成四台一起等。
      - says: {en: Allow three unavailable pods with maxUnavailable, zh: 用 maxUnavailable 允许三个 Pod 不可用}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: search}
              spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 3}}}
        reply:
          en: That field is about updates. The first start does not read it.
          zh: 这个字段只管滚动更新，首次启动时不起作用。
  debrief:
    en: >-
      CockroachDB and OpenSearch were stuck in this way after all their pods had stopped. Pod 0 became Ready only when it found the others, and the others were
      created only when pod 0 was Ready. The policy cannot be changed later: delete the StatefulSet with --cascade=orphan, which spares the pods, and create
      it again.
    zh: >-
      CockroachDB 和 OpenSearch 的 Pod 全部停掉之后，就这样卡死过：0 号 Pod 要找到其他成员才能就绪，其他成员又要等 0 号就绪才会创建。这个策略之后不能改。要改，只能用
      --cascade=orphan 删除 StatefulSet（Pod 会保留），再重新创建。
  discuss:
    - en: When do you want the pods to start in order?
      zh: 什么时候需要让 Pod 按顺序启动？
    - en: Which of your systems would come back by themselves if all their pods stopped at once?
      zh: 你们有哪些系统，在所有 Pod 同时停掉之后能自己恢复？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies
