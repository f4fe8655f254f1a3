for: 10m

cluster:
  nodes:
    # The scheduler prefers the emptiest node, so the database starts on the big one.
    - {name: big, zone: zone-a, cpu: "16", memory: 64Gi}
    - {name: small, zone: zone-a}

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
              ports: [{containerPort: 5432}]
              readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

clients:
  - {name: shop, writes: db, from: 40s}

steps:
  - {name: power-lost, at: 60s, crash: node big}
  - {name: force-delete, at: 120s, kubectl: delete pod db-0 --force --grace-period=0}

links:
  - https://github.com/longhorn/longhorn/issues/10689
  - https://github.com/hetznercloud/csi-driver/issues/337

expect:
  - {name: the new pod waits for the disk, at: 400s, that: '!pod["db-0"].ready && claim["data-db-0"].attachedTo == ["big"]'}

lesson:
  title:
    en: The pod has moved
    zh: Pod 搬家了
  minutes: 10
  story:
    en: >-
      db-0 keeps its data on a network disk. Its node loses its power. The on-call engineer makes sure that the machine is off, and after a minute
      deletes the pod by force. At once there is a new db-0 on a healthy node.
    zh: db-0 的数据放在一块网络磁盘上。它所在的节点断电了。值班工程师确认机器已经关机，一分钟后强制删除了 Pod。新的 db-0 马上出现在一个健康的节点上。
  question:
    en: How much longer does the shop wait for its database?
    zh: 商店还要等多久才能用上数据库？
  answers:
    - says: {en: A few seconds, zh: 几秒钟}
      eventually: pod["db-0"].ready
      after: force-delete
      within: 1m
      reply:
        en: A new pod takes seconds. Its disk does not.
        zh: 新 Pod 几秒就能起来，磁盘可没这么快。
    - says: {en: About six minutes, zh: 大约六分钟}
      finally: pod["db-0"].ready && client.shop.maxOutageSeconds > 360.0
    - says: {en: Until somebody repairs the old node, zh: 等到有人修好旧节点}
      finally: '!pod["db-0"].ready'
      reply:
        en: Kubernetes does take the disk away from a dead node, but only after a long wait.
        zh: Kubernetes 最终会把磁盘从死掉的节点上强行卸下，只是要先等很久。
  watch:
    - at: 55s
      says: {en: "db-0 runs on the node big, and its disk is attached there.", zh: db-0 跑在节点 big 上，磁盘也挂在那里。}
    - step: power-lost
      says: {en: "The node is dead. For Kubernetes, the disk is still attached to it.", zh: 节点断电了。但在 Kubernetes 的记录里，磁盘还挂在它上面。}
    - step: force-delete
      says: {en: "The old pod is deleted by force. The new one is on the node small, and needs the same disk.", zh: 旧 Pod 被强制删除。新 Pod 分到节点 small，要用的还是那块磁盘。}
    - when: pod["db-0"].ready
      says: {en: "Only now the disk has moved, and the database is back.", zh: 直到现在，磁盘才换了节点，数据库恢复服务。}
  rule:
    en: >-
      A ReadWriteOnce disk is attached to one node at a time. A dead node cannot confirm that it has let go, so Kubernetes waits six minutes before it
      detaches the disk by force. The shop could not write for {client.shop.maxOutageSeconds} seconds.
    zh: >-
      ReadWriteOnce 的磁盘同一时刻只能挂在一个节点上。死掉的节点没法确认自己已经放手，所以 Kubernetes 要等六分钟才强行卸载。这一次，商店有
      {client.shop.maxOutageSeconds} 秒写不进数据。
  task:
    asks:
      en: You know that the node is off. Tell Kubernetes, so that the shop can write again within four minutes of the crash.
      zh: 你已经确认节点断电了。把这件事告诉 Kubernetes，让商店在断电后四分钟内恢复写入。
    change: [steps]
    expect:
      - {name: the shop can write again within four minutes, finally: client.shop.maxOutageSeconds < 240.0}
      - {name: {en: the database runs, zh: 数据库在运行}, finally: 'pod["db-0"].ready'}
    hints:
      - en: A taint on a node can say that it is out of service.
        zh: 节点上可以打一种污点，表示它已停止服务。
      - en: "The taint is node.kubernetes.io/out-of-service, with the value nodeshutdown and the effect NoExecute."
        zh: 这个污点是 node.kubernetes.io/out-of-service，值为 nodeshutdown，效果为 NoExecute。
      - en: "Add a step: kubectl taint nodes big node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
        zh: 加一个步骤：kubectl taint nodes big node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    solution:
      steps:
        - {name: out-of-service, at: 130s, kubectl: taint nodes big node.kubernetes.io/out-of-service=nodeshutdown:NoExecute}
    wrong:
      - says: {en: Delete the pod again, zh: 再删一次 Pod}
        change:
          steps:
            - {name: again, at: 150s, kubectl: delete pod db-0 --force --grace-period=0}
        reply:
          en: The next pod waits for the same disk.
          zh: 新的 Pod 等的还是同一块磁盘。
      - says: {en: Delete the Node object, zh: 删除 Node 对象}
        change:
          steps:
            - {name: delete-node, at: 130s, kubectl: delete node big}
        reply:
          en: A missing Node proves nothing about the machine. The disk stays attached for the same six minutes.
          zh: Node 对象没了，并不能证明机器真的停了。磁盘照样要挂满六分钟。
  debrief:
    en: >-
      Users of Longhorn and of Hetzner's volumes have met this wait. Use the taint only if the machine is really off: if it still runs, two machines
      write to one disk. Remove the taint when the node is back, or no pod can run there.
    zh: >-
      Longhorn 和 Hetzner 云盘的用户都遇到过这种等待。只有在机器确实断电时才能打这个污点：如果它还在运行，就会有两台机器同时写一块磁盘。节点恢复后记得去掉污点，否则
      Pod 没法再调度上去。
  discuss:
    - en: Why does Kubernetes not detach the disk at once?
      zh: Kubernetes 为什么不立刻卸下磁盘？
    - en: How would the night have gone if the database had a replica on another node?
      zh: 如果数据库在另一个节点上还有从库，这一夜会是什么样？
  sources:
    - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/
