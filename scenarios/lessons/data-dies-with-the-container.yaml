for: 170s

cluster:
  nodes:
    # The scheduler prefers the emptiest node, so the database starts on node-1.
    - {name: node-1, zone: zone-a, cpu: "16", memory: 64Gi}
    - {name: node-2, zone: zone-a}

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
              # Where PostgreSQL writes. It needs an empty directory, and a new disk has a lost+found.
              env: [{name: PGDATA, value: /var/lib/postgresql/data/pgdata}]
              ports: [{containerPort: 5432}]
              readinessProbe: {exec: {command: [pg_isready]}, periodSeconds: 1}
              volumeMounts:
                - {name: sockets, mountPath: /var/run/postgresql}
          volumes:
            - {name: sockets, emptyDir: {}}

runs:
  db: replicated

clients:
  - {name: shop, writes: db, rate: 5, from: 20s, until: 160s}

steps:
  - {name: crash, when: client.shop.acknowledged >= 300, oomKill: db-0}
  - {name: node-update, follows: crash, after: 30s, kubectl: drain node-1 --delete-emptydir-data}

teaches: storage

links:
  - https://github.com/Hubs-Foundation/hubs-cloud/pull/387
  - https://github.com/tektoncd/results/pull/153

lesson:
  title:
    en: Everything is green again
    zh: 一切又恢复正常了
  minutes: 6
  story:
    en: >-
      A shop keeps its orders in PostgreSQL on Kubernetes. After 300 orders, the database runs out of memory and is killed. Seconds later,
      Kubernetes has restarted it, and everything is green again.
    zh: 一家网店把订单存在 Kubernetes 上的 PostgreSQL 里。收到第 300 笔订单时，数据库内存耗尽，被系统杀掉。几秒钟后，Kubernetes 把它重启，一切又恢复正常。
  question:
    en: How many of the 300 orders are still there?
    zh: 这 300 笔订单，还剩多少？
  answers:
    - says: {en: None, zh: 一笔不剩}
      finally: client.shop.lost >= 300
      reply:
        en: And nothing reports the loss. The pod was ready after seconds, with an empty database.
        zh: 而且没有任何地方提示数据丢了。Pod 几秒钟就恢复就绪，只是数据库空空如也。
    - says: {en: All but the last few, zh: 只少了最后几笔}
      finally: client.shop.lost > 0 && client.shop.lost < 300
      reply:
        en: On a server of its own, PostgreSQL would have replayed its log. Here the log is gone too.
        zh: 如果跑在自己的服务器上，PostgreSQL 会回放日志，把数据找回来。可在这里，日志也一起没了。
    - says: {en: All of them, zh: 一笔不少}
      finally: client.shop.lost == 0
      reply:
        en: The pod kept its name and its node. It did not keep its files.
        zh: Pod 的名字没变，节点也没变，文件却没留下来。
  watch:
    - when: client.shop.acknowledged >= 280
      says:
        en: The database stores each order in the file system of its container.
        zh: 数据库把每笔订单都存在容器自己的文件系统里。
    - step: crash
      says:
        en: "The shop has confirmed {client.shop.acknowledged} orders to its customers. Now the database is killed."
        zh: "网店已经向顾客确认了 {client.shop.acknowledged} 笔订单。就在这时，数据库被杀掉了。"
    - when: pod["db-0"].ready && pod["db-0"].restarts == 1
      says:
        en: The same pod is Ready again on the same node. But its database is empty, and all the orders are lost.
        zh: 又就绪了。还是那个 Pod，还在那个节点上，数据库却是空的，订单全丢了。
    - step: node-update
      says:
        en: The node is due for an update, so it is drained. The pod has to move.
        zh: 节点要升级，先腾空，Pod 得换个地方。
    - when: pod["db-0"].ready && pod["db-0"].node == "node-2"
      says:
        en: The pod is Ready on the other node, and empty again. The orders since the crash are lost too.
        zh: Pod 在另一个节点上就绪了，数据库又空了。崩溃之后的订单也丢了。
  rule:
    en: >-
      A restarted container begins with its image, as on its first day. What the old container wrote to its own file system is gone. Together,
      the crash and the move cost the shop {client.shop.lost} confirmed orders. A StatefulSet alone does not change that: data needs a volume that outlives the
      pod.
    zh: >-
      容器重启后，会从镜像重新开始，和第一天一模一样。旧容器写在自己文件系统里的东西全都没了。崩溃加上换节点，网店一共丢了 {client.shop.lost}
      笔已经确认的订单。光用 StatefulSet 解决不了这个问题：数据要放在比 Pod 活得更久的卷上。
  task:
    asks:
      en: Change the manifest so that no order is lost, neither in the crash nor in the move to another node.
      zh: 修改清单，让订单一笔都不丢：数据库崩溃时不丢，Pod 换节点时也不丢。
    change: [manifests]
    search: [kill, evict]
    expect:
      - {name: {en: no order is lost, zh: 订单一笔都没丢}, finally: client.shop.lost == 0}
      - {name: {en: the database runs, zh: 数据库正常运行}, finally: 'pod["db-0"].ready'}
      - {name: {en: the database has a disk of its own, zh: 数据库有自己的磁盘}, finally: 'claims.exists(c, c.pod == "db-0" && c.phase == "Bound")'}
    hints:
      - en: PostgreSQL writes below /var/lib/postgresql/data. Mount a volume there.
        zh: PostgreSQL 把数据写在 /var/lib/postgresql/data 下面。在那里挂载一块卷。
      - en: An emptyDir ends with its pod. A PersistentVolumeClaim does not.
        zh: emptyDir 会随 Pod 一起消失，PersistentVolumeClaim 不会。
      - en: >-
          Add volumeClaimTemplates to the spec of the StatefulSet, with one claim named data. Then add volumeMounts to the container, with the name
          data and the mountPath above.
        zh: 在 StatefulSet 的 spec 里加上 volumeClaimTemplates，声明一个名为 data 的 PVC；再给容器加上 volumeMounts，name 写 data，mountPath 写上面那个目录。
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec:
            template:
              spec:
                containers:
                  - name: postgres
                    volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
            volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    wrong:
      - says: {en: Mount an emptyDir, zh: 挂载一个 emptyDir}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec:
                template:
                  spec:
                    containers:
                      - name: postgres
                        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
                    volumes: [{name: data, emptyDir: {}}]
        reply:
          en: An emptyDir lives as long as its pod. It survives the crash, but the move replaces the pod.
          zh: emptyDir 和 Pod 同生共死。崩溃时它还在；可一换节点，Pod 就是新的了，数据也跟着没了。
      - says: {en: Mount the volume at /data, zh: 把卷挂载到 /data}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec:
                template:
                  spec:
                    containers:
                      - name: postgres
                        volumeMounts: [{name: data, mountPath: /data}]
                volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
        reply:
          en: The pod now has a disk, but PostgreSQL writes to another directory.
          zh: 磁盘是有了，PostgreSQL 却把数据写在别的目录里。
      - says: {en: Give the database more memory, zh: 给数据库加内存}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec:
                template:
                  spec:
                    containers:
                      - name: postgres
                        resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}
        reply:
          en: That may delay a crash. The next restart, for whatever reason, costs the orders again.
          zh: 加内存也许能让崩溃来得晚一些。但不管什么原因，只要再重启一次，订单照样丢光。
  debrief:
    en: >-
      Hubs and Tekton Results did have a volume, but mounted it where PostgreSQL does not write. So test it before the first crash: write
      a row, delete the pod, and look for the row.
    zh: Hubs 和 Tekton Results 都配了卷，却挂载到了 PostgreSQL 不写数据的目录。所以别等到第一次崩溃才发现，先自己试一次：写一行数据，删掉 Pod，再看那行数据还在不在。
  discuss:
    - en: A test kills the database process and passes, although the data is in an emptyDir. Which test would have failed?
      zh: 数据放在 emptyDir 里，杀掉数据库进程的测试照样能通过。换成什么样的测试，才会失败？
    - en: Which of your services write files that are on no volume? What would a restart cost?
      zh: 你们有哪些服务把文件写在了卷以外的地方？重启一次，会丢掉什么？
  sources:
    - https://kubernetes.io/docs/concepts/storage/volumes/
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
