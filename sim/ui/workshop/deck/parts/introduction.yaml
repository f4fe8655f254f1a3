introduction:
  - title: {en: A database needs more than a Deployment, zh: 数据库需要的不只是 Deployment}
    table:
      - [{}, {en: Deployment, zh: Deployment}, {en: StatefulSet, zh: StatefulSet}]
      - [{en: Pod names, zh: Pod 名称}, {en: "Random: web-7d4b9-x2k8f", zh: 随机：web-7d4b9-x2k8f}, {en: "Fixed: db-0, db-1, db-2", zh: 固定：db-0、db-1、db-2}]
      - [{en: DNS, zh: DNS}, {en: One name for all pods, zh: 所有 Pod 共用一个名字}, {en: "A name for each: db-0.db", zh: 各有名字：db-0.db}]
      - [{en: Storage, zh: 存储}, {en: The same PVC for all pods, zh: 所有 Pod 共用 PVC}, {en: A PVC for each pod, zh: 每个 Pod 一个 PVC}]
      - [{en: Start, zh: 启动}, {en: All at once, zh: 同时启动}, {en: In order, zh: 按顺序启动}]
      - [{en: Update, zh: 更新}, {en: Adds a new pod first, zh: 先增加新 Pod}, {en: Stops the old pod first, zh: 先停掉旧 Pod}]
    caption:
      en: Any web server can replace another. Each member of a database has its own data.
      zh: Web 服务器可以互相替代，数据库的每个成员却有自己的数据。
    note:
      en: |-
        Ask what a database member must find again after a restart. Collect two answers: its data, and the other members.
        The PVC solves the first, and the DNS name the second. A PVC (PersistentVolumeClaim) is a request for a disk that outlives the pod.
        The rows on start and update show the defaults.
      zh: |-
        提问：数据库成员重启后必须找回什么？引出两个答案：自己的数据，以及其他成员。
        前者靠 PVC，后者靠 DNS 名称。PVC（PersistentVolumeClaim）是对磁盘的申请，Pod 没了，磁盘还在。
        启动和更新这两行说的是默认行为。
  - title: {en: The fields that make a StatefulSet, zh: StatefulSet 的关键字段}
    code:
      en: |-
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: 3                  # the pods db-0, db-1 and db-2
          serviceName: db              # a headless Service, for db-0.db
          template:
            spec:
              containers:
                - name: db
                  volumeMounts: [{name: data, mountPath: /data}]
          volumeClaimTemplates:        # the PVCs data-db-0, data-db-1, …
            - metadata: {name: data}
              spec:
                accessModes: [ReadWriteOnce]
                resources: {requests: {storage: 10Gi}}
      zh: |-
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: 3                  # Pod：db-0、db-1、db-2
          serviceName: db              # 无头 Service，提供 db-0.db
          template:
            spec:
              containers:
                - name: db
                  volumeMounts: [{name: data, mountPath: /data}]
          volumeClaimTemplates:        # PVC：data-db-0、data-db-1……
            - metadata: {name: data}
              spec:
                accessModes: [ReadWriteOnce]
                resources: {requests: {storage: 10Gi}}
    note:
      en: |-
        This is an excerpt. The selector, the labels and the image are as in a Deployment.
        The number in a pod's name is its ordinal. A headless Service has clusterIP: None, and you create it yourself.
        The name "data" links the mount to the PVC template. Come back to this slide if learners need the syntax in a task.
      zh: |-
        这里只是节选。selector、标签和镜像的写法与 Deployment 相同。
        Pod 名称里的数字叫序号。无头 Service 的 clusterIP 是 None，需要自己创建。
        “data”这个名字把挂载点和 PVC 模板连在一起。做练习时如果学员忘了写法，可以回到这一页。
  - title: {en: Pods start in order, zh: Pod 按顺序启动}
    until: second
    subject: ordering
    caption:
      en: db-0 is Ready, so Kubernetes has created db-1. db-2 does not exist yet.
      zh: db-0 已就绪，Kubernetes 才创建 db-1。db-2 还不存在。
    note:
      en: |-
        Ready means that the pod's readiness probe succeeds. Running is not enough.
        The order lets the first member set up the database, and the others join it one at a time.
      zh: |-
        就绪（Ready）是指就绪探针成功，光是 Running 还不够。
        有了顺序，第一个成员可以先初始化数据库，其他成员再逐个加入。
  - title: {en: Each pod has its own volume, zh: 每个 Pod 都有自己的卷}
    until: written
    subject: writes
    caption:
      en: The shop writes to the leader, which copies each write to the other members. A square is one write.
      zh: 网店向主节点写入，主节点再把每次写入复制给其他成员。一个方块代表一次写入。
    note:
      en: |-
        Read the picture from the top: the client, the Service, and the nodes with their pods and PVCs. The crown marks the leader, also called the primary.
        Kubernetes copies no data. Replication is the database's job.
        This database uses Raft: it acknowledges a write once two of the three members have stored it.
      zh: |-
        从上往下讲图：客户端、Service、节点以及上面的 Pod 和 PVC。戴皇冠的是主节点，也叫主库或领导者。
        Kubernetes 不复制数据，复制是数据库自己的事。
        这个数据库用的是 Raft：三个成员里有两个存好，才确认一次写入。
  - title: {en: The database elects its leader, zh: 主节点由数据库自己选出}
    until: elected
    subject: election
    caption:
      en: The leader's process dies. The others miss its heartbeat, and elect a new leader with two of three votes.
      zh: 主节点的进程挂了。其他成员等不到心跳，以三票中的两票选出新的主节点。
    note:
      en: |-
        Introduce three words. A heartbeat is the leader's regular sign of life. A term is a numbered round of voting. A quorum is more than half of all members.
        Kubernetes restarts the container, but takes no part in the election. No write is acknowledged until there is a new leader.
      zh: |-
        介绍三个词：心跳是主节点定期发出的存活信号；任期是带编号的一轮选举；法定人数是全体成员的过半数。
        Kubernetes 会重启容器，但不参与选举。新主节点选出之前，任何写入都得不到确认。
  - title: {en: A replaced pod keeps its identity, zh: Pod 被替换，身份不变}
    until: moved
    subject: ordering
    caption:
      en: node-1 is drained. db-1 returns with the same name and PVC, on another node and with a new IP address.
      zh: node-1 被腾空。db-1 回来时名字和 PVC 都没变，节点和 IP 地址却换了。
    note:
      en: |-
        Ask what belongs in a configuration file: the IP address or the DNS name? Only the name stays.
        Kubernetes creates the new db-1 only after the old one is gone, because two pods with one identity could corrupt the data.
      zh: |-
        提问：配置文件里该写 IP 地址还是 DNS 名称？只有名称不会变。
        旧的 db-1 消失之后，Kubernetes 才创建新的，因为两个 Pod 共用一个身份可能写坏数据。
  - title: {en: Updates replace one pod at a time, zh: 更新时逐个替换 Pod}
    until: updating
    subject: update
    caption:
      en: A new image reaches db-2 first, and db-1 waits until db-2 is Ready. A partition can stop the update part-way.
      zh: 新镜像先用在 db-2 上，db-1 要等 db-2 就绪。设置 partition 可以让更新停在中途。
    note:
      en: |-
        Each version of the pod template is a revision. The update goes from the highest ordinal to the lowest.
        With updateStrategy.rollingUpdate.partition, the update leaves pods with a lower ordinal alone. That has nothing to do with a network partition.
        Sum up: a StatefulSet provides names, volumes and order. Replication, failover and backups are up to you.
      zh: |-
        Pod 模板的每个版本叫一个 revision。更新从最大的序号往最小的进行。
        设置 updateStrategy.rollingUpdate.partition 后，序号比它小的 Pod 不会被更新。这和网络分区没有关系。
        小结：StatefulSet 提供名字、卷和顺序；复制、故障切换和备份要靠你自己。
