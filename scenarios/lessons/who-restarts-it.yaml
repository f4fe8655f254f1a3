for: 8m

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
              readinessProbe: {exec: {command: [pg_isready]}, periodSeconds: 2}
              volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

clients:
  - {name: shop, writes: db, from: 40s}

steps:
  - {name: no-api-server, at: 60s, for: 2m, stop: kube-apiserver}
  - {name: crash, at: 90s, kill: db-0}
  # Later the process hangs: it is there, but does nothing any more.
  - {name: hangs, at: 5m, optional: true, hang: db-0}

links:
  - https://github.com/n8n-io/n8n-hosting/pull/124
  - https://github.com/portworx/helm/pull/272

lesson:
  title:
    en: Nobody in charge
    zh: 群龙无首的两分钟
  minutes: 8
  story:
    en: >-
      The API server of a cluster is down for two minutes. kubectl gets no answer, and no controller can do anything. In the middle of that, the
      shop's only database crashes.
    zh: 集群的 API server 停了两分钟：kubectl 没有响应，控制器也都干不了活。偏偏这时，网店唯一的数据库崩溃了。
  question:
    en: When can the shop write again?
    zh: 网店什么时候能恢复写入？
  answers:
    - says: {en: "When the API server is back", zh: 等 API server 恢复之后}
      at: 290s
      that: client.shop.maxOutageSeconds >= 30.0 && pod["db-0"].ready
      reply:
        en: A new pod would need the API server. But the pod is still there. Only its process has ended.
        zh: 新建 Pod 确实离不开 API server。但 Pod 还在，退出的只是里面的进程。
    - says: {en: "After some seconds, with no API server", zh: 几秒钟后，不用等 API server}
      at: 290s
      that: client.shop.maxOutageSeconds < 30.0 && pod["db-0"].ready
    - says: {en: Not before somebody restarts the pod, zh: 要等有人去重启 Pod}
      at: 290s
      that: '!pod["db-0"].ready'
      reply:
        en: Nobody has to. The node has its own agent for that.
        zh: 不用人动手，节点上自有负责这件事的组件。
  watch:
    - step: no-api-server
      says:
        en: The API server is gone. The shop does not notice, because its writes do not pass through it.
        zh: API server 停了。网店毫无察觉，因为写数据根本不经过它。
    - step: crash
      says:
        en: The database process ends with an error.
        zh: 数据库进程异常退出。
    - at: 170s
      says:
        en: "The API server is still down. But the kubelet has restarted the container, and the shop waited for only {client.shop.maxOutageSeconds} seconds."
        zh: "API server 还没恢复，kubelet 却已经把容器重启了。网店只等了 {client.shop.maxOutageSeconds} 秒。"
    - step: hangs
      says:
        en: Later that day, all is well in the cluster. The database process hangs. It does not end, and it does not answer.
        zh: 当天晚些时候，集群一切正常，数据库进程却卡死了：不退出，也不响应。
    - at: 470s
      says:
        en: 'The pod is {pod["db-0"].phase}, but not Ready. Nobody restarts it.'
        zh: 'Pod 的状态是 {pod["db-0"].phase}，但没有就绪，也没有谁来重启它。'
  rule:
    en: >-
      Each node has a kubelet, which restarts containers by itself, even without the API server. But it acts only when a process ends, or when a
      liveness probe fails. A failed readiness probe just takes the pod out of its Services. The crash cost the shop seconds, and the hanging
      process {client.shop.maxOutageSeconds} seconds, until the end of the run.
    zh: >-
      每个节点上都有 kubelet，容器由它直接重启，API server 不在也没关系。但它只在两种情况下动手：进程退出了，或者存活探针失败了。就绪探针失败，只会把
      Pod 从 Service 里摘掉。崩溃只耽误了几秒，卡死却让网店停了 {client.shop.maxOutageSeconds} 秒，直到运行结束。
  task:
    asks:
      en: Change the manifest so that the shop never waits for two minutes, even if the process hangs.
      zh: 修改清单：就算进程卡死，网店每次中断也不能超过两分钟。
    change: [manifests]
    search: [kill]
    expect:
      - {name: {en: the shop never waits for two minutes, zh: 网店每次中断都不到两分钟}, finally: client.shop.maxOutageSeconds < 120.0}
      - {name: {en: the hanging process is restarted, zh: 卡死的进程会被重启}, finally: 'pod["db-0"].ready && pod["db-0"].restarts > 1'}
    hints:
      - en: The kubelet can restart a hanging process too. It only has to know.
        zh: 卡死的进程，kubelet 也能重启，只是得有人告诉它。
      - en: The container has a readinessProbe. Which probe leads to a restart?
        zh: 容器已经有 readinessProbe 了。哪一种探针失败后会触发重启？
      - en: "Add a livenessProbe with the same command, pg_isready, and periodSeconds: 10."
        zh: "加上 livenessProbe，命令同样用 pg_isready，并设置 periodSeconds: 10。"
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db}
          spec: {template: {spec: {containers: [{name: postgres, livenessProbe: {exec: {command: [pg_isready]}, periodSeconds: 10}}]}}}
    wrong:
      - says: {en: Let the liveness probe open a connection (tcpSocket), zh: 存活探针只测端口（tcpSocket）}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec: {template: {spec: {containers: [{name: postgres, livenessProbe: {tcpSocket: {port: 5432}, periodSeconds: 10}}]}}}
        reply:
          en: The kernel accepts the connection, even if the process behind it hangs. The probe has to ask the database itself.
          zh: 就算进程卡死了，内核照样会接受连接。探针要问到数据库本身才行。
      - says: {en: Let the readiness probe run more often, zh: 让就绪探针检查得更频繁}
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: db}
              spec: {template: {spec: {containers: [{name: postgres, readinessProbe: {periodSeconds: 1, failureThreshold: 1}}]}}}
        reply:
          en: The pod is out of its Service sooner. That restarts nothing.
          zh: Pod 会更早从 Service 里摘掉，但不会因此重启。
  debrief:
    en: >-
      A customer of n8n had an outage of 17 hours: the connections to the database were dead, but the address that the liveness probe asked always said "ok". A probe
      that is too strict does harm as well. The next lesson shows it.
    zh: n8n 有个客户的服务中断过 17 小时：到数据库的连接早就断了，存活探针访问的地址却始终返回 ok。不过，探针太严也会出事，下一课就会看到。
  discuss:
    - en: What else keeps working while the API server is down, and what does not?
      zh: API server 停机期间，还有哪些功能照常工作，哪些不行？
    - en: Should a liveness probe fail when another service is down?
      zh: 如果是别的服务挂了，存活探针应该失败吗？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts
    - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
