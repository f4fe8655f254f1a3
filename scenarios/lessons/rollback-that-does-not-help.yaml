for: 9m

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 5432}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db-primary}
    spec: {selector: {app: db, role: primary}, ports: [{port: 5432}]}
  # The last replica serves the reports, so that they slow nobody down.
  - apiVersion: v1
    kind: Service
    metadata: {name: db-reports}
    spec: {selector: {statefulset.kubernetes.io/pod-name: db-2}, ports: [{port: 5432}]}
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
            - name: postgres
              image: postgres:17.6
              ports: [{containerPort: 5432}]
              readinessProbe: {exec: {command: [pg_isready]}, periodSeconds: 2}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  db: replicated

clients:
  - {name: shop, writes: db-primary, from: 60s}
  - {name: reports, reads: db-reports, stale: true, from: 70s}

steps:
  - {at: 0s, failPull: "postgres:17.66"}
  - {name: update, at: 2m, kubectl: set image sts/db postgres=postgres:17.66}
  - {name: rollback, at: 4m, kubectl: rollout undo sts/db}

teaches: updates

links:
  - https://github.com/kubernetes/kubernetes/issues/67250
  - https://github.com/scylladb/scylla-operator/issues/2459

expect:
  - {name: the shop notices nothing, finally: client.shop.maxOutageSeconds < 5.0}

lesson:
  title:
    en: A typo in the image tag
    zh: 镜像标签打错了一位
  minutes: 6
  story:
    en: >-
      Somebody updates a database of three pods, with a typo in the tag: this image does not exist. The shop writes to the primary, db-0. The reports read from the
      last replica, db-2. After two minutes the update is rolled back with kubectl rollout undo.
    zh: >-
      有人更新一个三副本的数据库，镜像标签却打错了，这个镜像并不存在。网店往主库 db-0 写订单，报表读的是最后一个从库 db-2。两分钟后，有人用 kubectl rollout undo 回滚。
  question:
    en: What does the shop notice of all this?
    zh: 整个过程中，网店会察觉到什么？
  answers:
    - says: {en: It has no database until the rollback, zh: 回滚之前一直用不了数据库}
      finally: client.shop.maxOutageSeconds >= 60.0
      reply:
        en: That would need all three pods to be replaced. The update does not get that far.
        zh: 三个 Pod 都被替换才会这样，而更新根本走不到那一步。
    - says: {en: "A few seconds without a primary, when db-0 is replaced", zh: 替换 db-0 时，有几秒钟没有主库}
      finally: client.shop.maxOutageSeconds >= 5.0 && client.shop.maxOutageSeconds < 60.0
      reply:
        en: db-0 would be the last to be replaced, and only after the others are Ready.
        zh: db-0 排在最后，要等其他 Pod 都 Ready 才轮到它。
    - says: {en: Nothing, zh: 什么都察觉不到}
      finally: client.shop.maxOutageSeconds < 5.0
  watch:
    - step: update
      says:
        en: The update replaces db-2 first.
        zh: 更新先替换 db-2。
    - when: pod["db-2"].reason == "ImagePullBackOff"
      says:
        en: The registry does not have this image. The update stops here, and the shop writes on. Only the reports have nothing to read from.
        zh: 镜像仓库里没有这个镜像。更新停在这里，网店照常写入，只有报表读不到数据。
    - step: rollback
      says:
        en: The set has its old template again. Look at db-2.
        zh: StatefulSet 的模板已经改回来了。注意看 db-2。
    - at: 8m30s
      says:
        en: "More than four minutes later db-2 still wants {pod['db-2'].image}."
        zh: "四分多钟过去了，db-2 要的还是 {pod['db-2'].image}。"
  rule:
    en: >-
      A rolling update begins with the last pod, and goes on only when the new one is Ready. So a broken image costs one pod, and the shop noticed nothing. But the
      update also waits for a pod that will never be Ready. A rollback changes only the template: db-2 stays broken until somebody deletes it, and then its
      successor gets the good template.
    zh: >-
      滚动更新从最后一个 Pod 开始，新 Pod Ready 了才会继续。所以镜像再坏也只坏一个 Pod，网店毫无察觉。但如果这个 Pod 永远不会 Ready，更新也会一直等下去。回滚改的只是模板，db-2
      仍然是坏的。要有人把它删掉，重建的 Pod 才会用上正确的模板。
  task:
    asks:
      en: The update and its typo stay. Get the reports back within five minutes of the update.
      zh: 更新和打错的标签都保持不变。请让报表在更新后五分钟内恢复。
    change: [steps, manifests]
    expect:
      - name: {en: the update is tried, zh: 更新确实执行过}
        eventually: 'pod["db-2"].image == "postgres:17.66"'
      - name: {en: the reports are back within five minutes, zh: 报表在五分钟内恢复}
        finally: client.reports.maxOutageSeconds < 300.0
      - name: {en: all pods run the old version, zh: 所有 Pod 都在用旧版本}
        finally: 'set.db.readyReplicas == 3 && pods.all(p, p.image == "postgres:17.6")'
    hints:
      - en: The template is right after the rollback. Only one pod does not have it.
        zh: 回滚之后模板已经正确，只差一个 Pod 没有用上它。
      - en: "Add a step after the rollback: kubectl: delete pod db-2."
        zh: "在回滚之后加一步：kubectl: delete pod db-2。"
    solution:
      steps:
        - {name: delete, at: 250s, kubectl: delete pod db-2}
    wrong:
      - says: {en: "Delete the broken pod first, then roll back", zh: 先删掉坏的 Pod，再回滚}
        change:
          steps:
            - {name: delete, at: 200s, kubectl: delete pod db-2}
        reply:
          en: Before the rollback the template is still the broken one, and so is the new pod.
          zh: 回滚之前模板还是错的，重建的 Pod 自然也是坏的。
      - says: {en: Restart the rollout after the rollback, zh: 回滚后再执行一次 rollout restart}
        change:
          steps:
            - {name: restart, at: 250s, kubectl: rollout restart sts/db}
        reply:
          en: That only changes the template once more. The set still waits for db-2.
          zh: 这只是又改了一次模板，StatefulSet 仍然在等 db-2。
  debrief:
    en: >-
      The documentation of Kubernetes calls the cure a forced rollback, and the issue about it has been open since 2018. A pipeline that rolls back by itself has the
      same problem. So let it check the pods, and not only the result of kubectl rollout undo.
    zh: >-
      Kubernetes 文档把这种处理办法叫作“强制回滚”，相关的 issue 从 2018 年一直开到现在。流水线的自动回滚也会遇到同样的问题，所以别只看 kubectl rollout undo 是否成功，还要检查 Pod 本身。
  discuss:
    - en: Who would notice in your team that one replica has been broken for a week?
      zh: 如果一个副本坏了一周，你们团队里谁会发现？
    - en: A Deployment recovers from the same mistake by itself. What is different?
      zh: 同样的错误，Deployment 可以自行恢复。区别在哪里？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback
