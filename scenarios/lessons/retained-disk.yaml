for: 4m

cluster:
  zones: [zone-a]

manifests:
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: shop-disk}
    spec:
      capacity: {storage: 10Gi}
      accessModes: [ReadWriteOnce]
      storageClassName: by-hand
      persistentVolumeReclaimPolicy: Retain
      csi: {driver: disk.csi.statefulsim, volumeHandle: shop-disk}
  - &service
    apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}
  - &database
    apiVersion: apps/v1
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
          spec: {accessModes: [ReadWriteOnce], storageClassName: by-hand, resources: {requests: {storage: 10Gi}}}

files:
  db.yaml: [*database]

runs:
  db: replicated

clients:
  - {name: orders, writes: db, rate: 2, from: 30s, until: 60s}
  - {name: customers, reads: db, from: 85s}

steps:
  - {name: mistake, at: 60s, kubectl: delete statefulset db}
  - {name: repair, at: 70s, kubectl: apply -f db.yaml}
  # Weeks later.
  - {name: uninstall, at: 110s, kubectl: delete statefulset db}
  - {name: tidy, at: 120s, kubectl: delete pvc data-db-0}
  - name: install
    at: 130s
    kubectl: |
      apply -f db.yaml

links:
  - https://github.com/kubernetes/kubernetes/issues/20753
  - https://github.com/jupyterhub/zero-to-jupyterhub-k8s/issues/3718

lesson:
  title:
    en: Deleted by mistake
    zh: 手滑删库
  minutes: 8
  story:
    en: >-
      A shop keeps its orders in a database with one pod and one disk. Somebody deletes the StatefulSet by mistake, and the pod is gone with it. Ten
      seconds later, the same manifest is applied again.
    zh: 网店的订单存在一个数据库里，只有一个 Pod、一块磁盘。有人手滑删掉了 StatefulSet，Pod 也跟着没了。十秒钟后，他把同一份清单重新 apply 了一遍。
  question:
    en: What do customers find?
    zh: 顾客会看到什么？
  answers:
    - says: {en: "No shop, because the disk still belongs to the old StatefulSet", zh: 网店打不开，磁盘还归旧的 StatefulSet 所有}
      at: 105s
      that: '!pod["db-0"].ready'
      reply:
        en: The claim belongs to no StatefulSet. It only needs the right name.
        zh: PVC 不归哪个 StatefulSet 所有，名字对得上就行。
    - says: {en: The shop without any orders, zh: 网店恢复，订单没了}
      at: 105s
      that: pod["db-0"].ready && client.customers.found == 0
      reply:
        en: Deleting a StatefulSet does not delete its claims. Kubernetes is careful with data.
        zh: 删除 StatefulSet 不会删除它的 PVC。对待数据，Kubernetes 很谨慎。
    - says: {en: The shop with all orders, zh: 网店恢复，订单都在}
      at: 105s
      that: pod["db-0"].ready && client.customers.found > 0
  watch:
    - step: mistake
      says:
        en: "{client.orders.acknowledged} orders are on the disk. The StatefulSet is deleted, and so is its pod. The claim stays."
        zh: "磁盘上有 {client.orders.acknowledged} 笔订单。StatefulSet 被删，Pod 也没了，PVC 还在。"
    - when: client.customers.found > 0
      says:
        en: The new pod has the old name, so it gets the old claim. All orders are there.
        zh: 新 Pod 还叫原来的名字，用的就是原来的 PVC。订单都在。
    - step: tidy
      says:
        en: Weeks later, the shop is installed once more. This time somebody tidies up first, and deletes the claim too. The reclaim policy of the disk is Retain, so it stays.
        zh: 几周后，网店要重新安装。这次有人先做了清理，把 PVC 也删了。磁盘的回收策略是 Retain，所以还留着。
    - at: 180s
      says:
        en: 'The new claim is {claim["data-db-0"].phase}, and so is the pod. Customers get errors.'
        zh: '新的 PVC 是 {claim["data-db-0"].phase}，Pod 也一样。顾客看到的全是报错。'
  rule:
    en: >-
      The claims of a StatefulSet survive its deletion, unless it says otherwise. If a claim is deleted, the reclaim policy decides about the disk: Delete destroys it, Retain keeps
      it. But a volume that was kept still belongs to the deleted claim, and a new claim does not get it, even with the same name. Customers waited for
      {client.customers.maxOutageSeconds} seconds, until the end of the run.
    zh: >-
      删除 StatefulSet，PVC 默认会保留。删除 PVC，磁盘的去留就看回收策略：Delete 会销毁，Retain 会保留。但保留下来的卷仍然记着已删除的那个
      PVC，新的 PVC 哪怕同名也拿不到它。直到运行结束，顾客等了 {client.customers.maxOutageSeconds} 秒。
  task:
    asks:
      en: The claim is deleted, and that cannot be undone. Add a command that brings back the shop with all its orders.
      zh: PVC 已经删了，没法撤销。加一条命令，让网店带着全部订单恢复。
    change: [steps]
    expect:
      - {name: {en: the claim was deleted, zh: PVC 确实被删过}, eventually: now > 115.0 && claims.size() == 0}
      - {name: {en: customers find their orders, zh: 顾客能看到自己的订单}, finally: 'pod["db-0"].ready && client.customers.found > 60'}
      - {name: {en: no order is lost, zh: 订单一笔都没丢}, finally: client.orders.lost == 0}
    hints:
      - en: Look at the volume shop-disk instead of the claim. Its status is Released, not Available.
        zh: 别盯着 PVC，看看 shop-disk 这个卷。它的状态是 Released，不是 Available。
      - en: The field spec.claimRef of the volume still names the deleted claim.
        zh: 卷的 spec.claimRef 里，记的还是已经删掉的那个 PVC。
      - en: Remove the field. kubectl patch pv shop-disk --type=json can do that, with the operation remove and the path /spec/claimRef.
        zh: 删掉这个字段：用 kubectl patch pv shop-disk --type=json，op 写 remove，path 写 /spec/claimRef。
    solution:
      steps:
        - name: free
          at: 150s
          kubectl: |
            patch pv shop-disk --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
    wrong:
      - says: {en: Delete the new claim and the pod once more, zh: 把新的 PVC 和 Pod 再删一次}
        change:
          steps:
            - {name: claim, at: 150s, kubectl: delete pvc data-db-0}
            - {name: pod, at: 151s, kubectl: delete pod db-0}
        reply:
          en: The next claim is just as new to the volume.
          zh: 再建一个 PVC，对这个卷来说照样是陌生的。
      - says: {en: Name the volume in the claim, zh: 在 PVC 里写明卷的名字}
        change:
          steps:
            - name: ask
              at: 150s
              kubectl: |
                patch pvc data-db-0 -p '{"spec": {"volumeName": "shop-disk"}}'
        reply:
          en: Now the claim asks for the right volume. But the volume still belongs to the old claim.
          zh: PVC 要的卷是对了，可这个卷还归原来的 PVC 所有。
  debrief:
    en: >-
      Users of JupyterHub met this when they installed its chart again. Their StorageClass created new, empty disks, and the old ones stayed Released. Use
      Retain for databases, and practise the way back.
    zh: >-
      有 JupyterHub 用户重装 chart 时就遇到过：存储类自动建了新的空盘，旧盘则停在 Released。数据库的卷要用 Retain，也要提前练一练怎么把它找回来。
  discuss:
    - en: Why does Kubernetes not simply give the volume to the next claim?
      zh: Kubernetes 为什么不直接把卷交给下一个 PVC？
    - en: Which reclaim policy do the disks of your databases have? How would you find out?
      zh: 你们数据库的磁盘用的是哪种回收策略？怎么查？
  sources:
    - https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage
