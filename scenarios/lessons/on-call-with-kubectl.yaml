for: 7m

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db-primary}
    spec: {selector: {app: db, role: primary}, ports: [{port: 5432}]}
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
              ports: [{containerPort: 5432}]
              readinessProbe: {exec: {command: [pg_isready]}, periodSeconds: 2}
              volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  db: replicated

clients:
  - {name: shop, writes: db-primary, from: 30s}

steps:
  - {name: trouble, at: 60s, disk: {target: db-0, fault: full}}

links:
  - https://github.com/CrunchyData/postgres-operator/issues/273
  - https://github.com/CrunchyData/postgres-operator/issues/2612

lesson:
  title:
    en: On call, with kubectl
    zh: 带着 kubectl 值班
  minutes: 15
  story:
    en: >-
      You are on call. The shop cannot save orders, and its database db-0 keeps restarting. Nobody has deployed anything, and all nodes are healthy.
      You open a terminal.
    zh: 今天你值班。网店存不了订单，数据库 db-0 在不停地重启。没有人发布过任何东西，所有节点都正常。你打开了终端。
  question:
    en: Which command tells you the cause?
    zh: 哪条命令能告诉你原因？
  answers:
    - says: {en: "kubectl get pods, under STATUS", zh: kubectl get pods 的 STATUS 一列}
      finally: '!pod["db-0"].ready && !(pod["db-0"].reason in ["CrashLoopBackOff", "Error", "Running"])'
      reply:
        en: CrashLoopBackOff says that the kubelet waits before the next start. It does not say why the process ended.
        zh: CrashLoopBackOff 只说明 kubelet 在等着下一次启动，并没有说进程为什么退出。
    - says: {en: kubectl get events, zh: kubectl get events}
      finally: events.exists(e, e.message.contains("no space"))
      reply:
        en: Events say what Kubernetes did. It restarted a container, and does not know what went wrong inside.
        zh: 事件记录的是 Kubernetes 做了什么。它重启了容器，但不知道容器里面出了什么事。
    - says: {en: "Neither: only kubectl logs", zh: 都不能，只有 kubectl logs 能}
      finally: 'pod["db-0"].restarts > 0 && pod["db-0"].reason in ["CrashLoopBackOff", "Error", "Running"] && !events.exists(e, e.message.contains("no space"))'
  watch:
    - at: 55s
      says: {en: "The shop writes to db-0, which keeps its data on a volume of 10Gi.", zh: 网店正在往 db-0 里写数据，数据放在一块 10Gi 的卷上。}
    - step: trouble
      says: {en: "The volume is full. No object in Kubernetes changes.", zh: 卷写满了。Kubernetes 里没有任何对象因此改变。}
    - when: pod["db-0"].reason == "CrashLoopBackOff"
      says: {en: "The database exits at every start. The Events say only BackOff.", zh: 数据库每次一启动就退出。事件里只有 BackOff。}
    - at: 5m
      says: {en: "After {pod[\"db-0\"].restarts} restarts, the volume is as full as before.", zh: "重启了 {pod[\"db-0\"].restarts} 次，卷还是那么满。"}
  rule:
    en: >-
      STATUS and Events show what Kubernetes does about a crash. The cause is in the log of the container that ended: kubectl logs --previous.
      A restart cures nothing that is on the volume. The shop could not write for {client.shop.maxOutageSeconds} seconds.
    zh: >-
      STATUS 和事件显示的是 Kubernetes 怎样处理崩溃。原因在已退出的那个容器的日志里，要用 kubectl logs --previous
      查看。问题出在卷上，重启就没有用。这一次，网店有 {client.shop.maxOutageSeconds} 秒写不进数据。
  task:
    asks:
      en: >-
        Bring the database back, and lose no order. With kubectl: run "sim serve on-call-with-kubectl --past 2m", and work in another shell. End it
        with Ctrl-C, and run "sim learn on-call-with-kubectl --check on-call-with-kubectl-session.yaml". Without kubectl: add your commands to the steps.
      zh: >-
        让数据库恢复，并且一笔订单也不丢。有 kubectl：运行“sim serve on-call-with-kubectl --past 2m”，在另一个终端里操作。按 Ctrl-C
        结束，再运行“sim learn on-call-with-kubectl --check on-call-with-kubectl-session.yaml”。没有 kubectl：把命令加到 steps 里。
    change: [steps]
    expect:
      - {name: {en: the database takes orders again, zh: 数据库重新接受订单}, finally: 'pod["db-0"].ready && set.db.writable == 1'}
      - {name: {en: no order is lost, zh: 没有丢失订单}, finally: client.shop.lost == 0}
    hints:
      - en: Read "kubectl logs db-0 --previous". Then look at "kubectl get pvc" and "kubectl get storageclass".
        zh: 先看“kubectl logs db-0 --previous”，再看“kubectl get pvc”和“kubectl get storageclass”。
      - en: The StorageClass allows expansion. Ask for more in the claim, not in the StatefulSet.
        zh: 这个存储类允许扩容。要改的是 PVC，不是 StatefulSet。
      - en: "Edit the claim data-db-0, and set spec.resources.requests.storage to 20Gi. Then wait until db-0 is Ready, or delete the pod to skip its back-off."
        zh: 编辑 PVC data-db-0，把 spec.resources.requests.storage 改成 20Gi。然后等 db-0 就绪，或者删除 Pod，跳过退避等待。
    solution:
      steps:
        - name: expand
          at: 130s
          kubectl: |
            patch pvc data-db-0 -p '{"spec": {"resources": {"requests": {"storage": "20Gi"}}}}'
    wrong:
      - says: {en: Delete the claim and the pod, zh: 删除 PVC 和 Pod}
        like: delete (pvc|persistentvolumeclaim)|/persistentvolumeclaims/
        change:
          steps:
            - {name: delete-claim, at: 130s, kubectl: delete pvc data-db-0 --wait=false}
            - {name: delete-pod, at: 135s, kubectl: delete pod db-0}
        reply:
          en: The new volume has room because it is empty. The orders were on the old one.
          zh: 新卷有空间，是因为它是空的。订单都在旧卷上。
      - says: {en: Ask for more in the StatefulSet, zh: 在 StatefulSet 里申请更大的卷}
        like: volumeClaimTemplates
        change:
          steps:
            - name: template
              at: 130s
              optional: true
              kubectl: |
                patch statefulset db --type=json -p '[{"op": "replace", "path": "/spec/volumeClaimTemplates/0/spec/resources/requests/storage", "value": "20Gi"}]'
        reply:
          en: The API server refuses that change. A template would also shape only new claims, and data-db-0 exists already.
          zh: API 服务器会拒绝这个修改。何况模板只影响新建的 PVC，而 data-db-0 早就存在了。
      - says: {en: Restart the pod, zh: 重启 Pod}
        like: delete pod|rollout restart|/pods/db-0|restartedAt
        change:
          steps:
            - {name: restart, at: 130s, kubectl: delete pod db-0}
        reply:
          en: The new pod gets the same claim, and so the same full volume.
          zh: 新 Pod 用的还是同一个 PVC，也就还是那块写满的卷。
  debrief:
    en: >-
      Users of a PostgreSQL operator had databases that stopped with "No space left on device". Read the log before you restart or delete anything.
      Set an alert on the free space of volumes, and find out today whether your StorageClass allows expansion.
    zh: >-
      一个 PostgreSQL Operator 的用户遇到过数据库报“No space left on device”后停止运行。重启或删除任何东西之前，先看日志。给卷的剩余空间配上告警，并且今天就去确认你的存储类是否允许扩容。
  discuss:
    - en: Everybody had the same cluster. Which command did you type first, and what did it rule out?
      zh: 大家的集群完全一样。你敲的第一条命令是什么？它排除了什么？
    - en: What would you do if the StorageClass did not allow expansion?
      zh: 如果存储类不允许扩容，你会怎么办？
  sources:
    - https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
    - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims
