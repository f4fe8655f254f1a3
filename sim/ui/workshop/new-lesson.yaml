# A lesson is a scenario with one more section, lesson. Copy this one, and change it from top to bottom.
#   sim validate my-lesson.yaml          finds mistakes in the file
#   sim validate --play my-lesson.yaml   plays it as a class would: does one answer come true, does the solution work?
#   sim learn my-lesson.yaml             shows it as learners see it
# Any text can be one line, or a line for each language (en, zh).

# First comes the world: how long it exists, its manifests, its clients, and what happens when.
for: 4m

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
            - name: postgres
              image: postgres:17
              readinessProbe: {tcpSocket: {port: 5432}, initialDelaySeconds: 60, periodSeconds: 5}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

clients:
  - {name: shop, writes: db, from: 80s}

steps:
  - {name: pod-deleted, at: 100s, kubectl: delete pod db-0}

lesson:
  # What learners read before they predict: less than 80 words, and nothing that gives the answer away.
  title: {en: A database starts again, zh: 数据库重启}
  minutes: 10
  story:
    en: A shop writes to a database with one pod. Somebody deletes the pod, and the StatefulSet creates it again.
    zh: 网店往只有一个 Pod 的数据库里写数据。有人删掉了这个 Pod，StatefulSet 随即把它重新建了出来。
  question:
    en: How long does the shop wait for its database?
    zh: 网店要等多久才能再用上数据库？

  # The run decides which answer is right: the one whose condition holds. Exactly one must. The reply is for people who chose the answer.
  answers:
    - says: {en: A few seconds, zh: 几秒钟}
      finally: client.shop.maxOutageSeconds < 30.0
      reply:
        en: The database does start in seconds. Look at what Kubernetes waits for.
        zh: 数据库确实几秒就启动了。看看 Kubernetes 还在等什么。
    - says: {en: About a minute, zh: 大约一分钟}
      finally: client.shop.maxOutageSeconds >= 30.0 && pod["db-0"].ready
    - says: {en: Until somebody repairs it, zh: 直到有人来修}
      finally: '!pod["db-0"].ready'
      reply:
        en: Nobody has to do anything. The StatefulSet replaces its pod.
        zh: 不用人管，StatefulSet 会自己补上 Pod。

  # The run pauses at each caption: at an instant, when a step begins, or when a condition becomes true after the pause before it.
  watch:
    - at: 95s
      says: {en: "The shop writes to db-0.", zh: "网店正在往 db-0 里写数据。"}
    - step: pod-deleted
      says: {en: The pod is deleted., zh: Pod 被删除。}
    - when: pod["db-0"].phase == "Running" && !pod["db-0"].ready
      says: {en: "The new pod runs, but it is not Ready, so no request reaches it.", zh: "新 Pod 已经在运行，但还没有就绪，所以收不到任何请求。"}
    - when: pod["db-0"].ready
      says: {en: "Now it is Ready, and the shop can write again.", zh: "Pod 终于就绪，网店又能写入了。"}

  # An expression between braces becomes its value in the run, so that no figure is invented.
  rule:
    en: >-
      A Service sends requests only to pods that are Ready. With initialDelaySeconds, Kubernetes does not even ask before that time is over. The
      shop could not write for {client.shop.maxOutageSeconds} seconds.
    zh: >-
      Service 只把请求发给已就绪的 Pod。设置了 initialDelaySeconds，时间不到，Kubernetes 连探测都不会开始。网店有 {client.shop.maxOutageSeconds}
      秒写不进数据。

  # Then learners change the file until everything under expect holds, with several seeds.
  task:
    asks:
      en: Change the manifests so that the shop waits less than 30 seconds.
      zh: 修改清单，让网店的等待时间少于 30 秒。
    change: [manifests]
    expect:
      - {name: the shop waits less than 30 seconds, finally: client.shop.maxOutageSeconds < 30.0}
      - {name: the database runs, finally: 'pod["db-0"].ready'}
    hints:
      - {en: What does the new pod wait for?, zh: 新 Pod 在等什么？}
      - {en: Look at the readiness probe., zh: 看看就绪探针。}
    # The solution changes the file as a variant does. A manifest of the same kind and name is a patch.
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec: {template: {spec: {containers: [{name: postgres, readinessProbe: {initialDelaySeconds: 0}}]}}}
    # What people try first, and why that does not help.
    wrong:
      - says: {en: Probe more often, zh: 探测得更频繁}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec: {template: {spec: {containers: [{name: postgres, readinessProbe: {periodSeconds: 1}}]}}}
        reply:
          en: The first probe still comes after a minute.
          zh: 第一次探测仍然要等一分钟。

  # What to take home, and questions for a class.
  debrief:
    en: If a program starts slowly, give it a startupProbe. It waits as long as needed, and no longer.
    zh: 程序启动慢，就用 startupProbe：该等多久就等多久，不会多等。
  discuss:
    - en: Which of your programs have a fixed delay? Where does the number come from?
      zh: 你们的哪些程序设置了固定延迟？这个数字是怎么来的？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/pods/probes/
