for: 6m

cluster:
  nodes:
    # The scheduler prefers the emptiest nodes, so Elasticsearch starts on the old ones.
    - {name: old-1, zone: zone-a, cpu: "16", memory: 64Gi, labels: {pool: old}}
    - {name: old-2, zone: zone-a, cpu: "16", memory: 64Gi, labels: {pool: old}}
    - {name: old-3, zone: zone-a, cpu: "16", memory: 64Gi, labels: {pool: old}}
    - {name: new-1, zone: zone-a}
    - {name: new-2, zone: zone-a}
    - {name: new-3, zone: zone-a}

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: es-nodes}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: es}, ports: [{port: 9300}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: es}
    spec: {selector: {app: es}, ports: [{port: 9200}]}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: es}
    spec: {maxUnavailable: 1, selector: {matchLabels: {app: es}}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: es}
    spec:
      serviceName: es-nodes
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: es}}
      template:
        metadata: {labels: {app: es}}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {labelSelector: {matchLabels: {app: es}}, topologyKey: kubernetes.io/hostname}
          containers:
            - name: elasticsearch
              image: docker.elastic.co/elasticsearch/elasticsearch:8.17.0
              ports: [{containerPort: 9200}, {containerPort: 9300}]
              resources: {requests: {cpu: "2", memory: 8Gi}}
              readinessProbe:
                periodSeconds: 5
                exec:
                  command:
                    - sh
                    - -c
                    - curl --fail localhost:9200/_cluster/health
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}}

runs:
  es: {process: elasticsearch, parts: 6, copies: 2, data: 10Gi, ingest: 40Mi}

clients:
  - {name: shop, writes: es, from: 60s, timeout: 2s, retries: 1, reconnects: true}

steps:
  - {name: drain, at: 90s, kubectl: drain -l pool=old}

links:
  - https://github.com/coralogix/prometheus-alert-readiness/pull/3
  - https://github.com/elastic/helm-charts/issues/215
  - https://github.com/elastic/helm-charts/issues/691

expect:
  - {name: the old nodes are empty, finally: 'pods.all(p, p.node.startsWith("new")) && set.es.readyReplicas == 3'}

lesson:
  title:
    en: Draining a yellow cluster
    zh: 腾空一个黄色的集群
  minutes: 10
  story:
    en: >-
      A shop's Elasticsearch has three pods, and two copies of each shard. Yellow means that a shard lacks its replica; red, that it has no usable copy. A
      PodDisruptionBudget allows one pod to be away. You drain all three nodes while data pours in. The first eviction turns the cluster yellow.
    zh: >-
      网店的 Elasticsearch 有三个 Pod，每个分片存两份。黄色表示有分片缺了副本，红色表示有分片一份能用的都没有。PodDisruptionBudget（PDB）只允许少一个
      Pod。数据还在不断写入，你开始腾空这三个节点。第一个 Pod 一被驱逐，集群就变黄了。
  question:
    en: What happens next?
    zh: 接下来会怎样？
  answers:
    - says: {en: The drain waits for green before each further eviction, zh: drain 每次都等集群变绿，再驱逐下一个}
      never: set.es.degradedParts > 4 # one pod has copies of four shards
      from: 90s
      reply:
        en: The drain asks only the budget, and the budget counts Ready pods. Neither knows the colour.
        zh: drain 只问 PDB，而 PDB 只数 Ready 的 Pod。它们都不知道集群是什么颜色。
    - says: {en: "It stays yellow: one pod is away at most, and there are two copies", zh: 一直是黄色：最多少一个 Pod，而数据有两份}
      never: members.exists(m, m.role.contains("red cluster"))
      from: 90s
      reply:
        en: A copy counts only when it has caught up. Look at the colour when the first pod is Ready again.
        zh: 副本追上进度之后才算数。看看第一个 Pod 重新 Ready 时，集群是什么颜色。
    - says: {en: "It turns red, although the budget is kept", zh: PDB 没被违反，集群却变红了}
      eventually: now > 90.0 && members.exists(m, m.role.contains("red cluster"))
  watch:
    - step: drain
      says:
        en: The cluster is green, and the drain begins. The budget lets it evict one pod.
        zh: 集群是绿色的，腾空开始。PDB 允许驱逐一个 Pod。
    - when: pods.exists(p, p.node.startsWith("new") && p.ready)
      says:
        en: That pod is Ready on a new node. But it has yet to fetch what it missed, so {set.es.degradedParts} of 6 shards still have only one copy in sync.
        zh: 这个 Pod 已经在新节点上 Ready 了，可它还没补上错过的写入，所以 6 个分片里仍有 {set.es.degradedParts} 个只有一份是同步的。
    - when: members.exists(m, m.role.contains("red cluster"))
      says:
        en: The budget has let the next pod go. For {set.es.offlineParts} of the shards it had the only copy in sync, so the cluster is red.
        zh: PDB 放走了下一个 Pod。有 {set.es.offlineParts} 个分片唯一同步的那一份就在它上面，于是集群变红。
  rule:
    en: >-
      A budget counts Ready pods, not copies. A pod that returns is Ready as soon as its probe passes, long before its shards have caught up. Elasticsearch does not
      promote a copy that has missed writes, so those shards are offline until the evicted pod is back.
    zh: >-
      PDB 数的是 Ready 的 Pod，不是数据副本。Pod 回来以后，探针一通过就算 Ready，而它的分片还远远没有追上。Elasticsearch 不会把漏了写入的副本提升为主分片，所以在被驱逐的 Pod
      回来之前，这些分片都用不了。
  task:
    asks:
      en: Change the manifests so that the same drain empties the old nodes, the cluster never turns red, and the shop keeps writing.
      zh: 修改清单，让同样的 drain 能腾空旧节点，集群始终不变红，网店也能一直写入。
    change: [manifests]
    expect:
      - name: {en: the cluster never turns red, zh: 集群始终没有变红}
        never: members.exists(m, m.role.contains("red cluster"))
        from: 90s
      - name: {en: the shop keeps writing to every shard, zh: 网店对每个分片都能持续写入}
        finally: client.shop.maxOutageSeconds < 15.0 && client.shop.failed + client.shop.unknown <= 2
      - name: {en: the old nodes are empty, zh: 旧节点已经全部腾空}
        finally: 'pods.all(p, p.node.startsWith("new")) && set.es.readyReplicas == 3'
    hints:
      - en: The budget waits until the last pod is Ready. What should Ready mean for a pod that has just started?
        zh: PDB 会等上一个 Pod 变成 Ready。对刚启动的 Pod 来说，Ready 应该意味着什么？
      - en: "_cluster/health?wait_for_status=green&timeout=1s fails unless the cluster is green. But pods that already serve must stay Ready while it is yellow."
        zh: "集群不是绿色时，_cluster/health?wait_for_status=green&timeout=1s 会失败。但集群变黄时，已经在服务的 Pod 必须保持 Ready。"
      - en: "Ask for green only once: test -f /tmp/green || (curl --fail 'localhost:9200/_cluster/health?wait_for_status=green&timeout=1s' && touch /tmp/green)"
        zh: "只要求绿一次：test -f /tmp/green || (curl --fail 'localhost:9200/_cluster/health?wait_for_status=green&timeout=1s' && touch /tmp/green)"
    solution:
      manifests:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: es}
          spec:
            template:
              spec:
                containers:
                  - name: elasticsearch
                    readinessProbe:
                      exec:
                        command:
                          - sh
                          - -c
                          - test -f /tmp/green || (curl --fail 'localhost:9200/_cluster/health?wait_for_status=green&timeout=1s' && touch /tmp/green)
    wrong:
      - says: {en: Make every probe ask for green, zh: 每次探测都要求绿色}
        like: wait_for_status=green
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: es}
              spec:
                template:
                  spec:
                    containers:
                      - name: elasticsearch
                        readinessProbe:
                          exec: {command: [sh, -c, "curl --fail 'localhost:9200/_cluster/health?wait_for_status=green&timeout=1s'"]}
        reply:
          en: The colour belongs to the whole cluster. As soon as it is yellow, all pods leave the Service, and the shop reaches nobody.
          zh: 颜色是整个集群的状态。集群一变黄，所有 Pod 都会被摘出 Service，网店谁也连不上。
      - says: {en: Leave the URL without quotes, zh: URL 不加引号}
        like: ' [^ ''"]*health\?[^ ''"]*&\w'
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: es}
              spec:
                template:
                  spec:
                    containers:
                      - name: elasticsearch
                        readinessProbe:
                          exec: {command: [sh, -c, "test -f /tmp/green || (curl --fail localhost:9200/_cluster/health?wait_for_status=green&timeout=1s && touch /tmp/green)"]}
        reply:
          en: At an unquoted &, the shell sends curl to the background. It then runs timeout=1s, which sets a variable and always succeeds. So the probe passes at once.
          zh: 遇到没加引号的 &，shell 会把 curl 放到后台，接着执行 timeout=1s。这只是给变量赋值，永远成功，所以探针立刻就通过了。
      - says: {en: Call curl without --fail, zh: 调用 curl 时不加 --fail}
        like: 'curl( [^ -]\S*| -[^ f]+)* \S*wait_for_status=green'
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: es}
              spec:
                template:
                  spec:
                    containers:
                      - name: elasticsearch
                        readinessProbe:
                          exec: {command: [sh, -c, "test -f /tmp/green || (curl 'localhost:9200/_cluster/health?wait_for_status=green&timeout=1s' && touch /tmp/green)"]}
        reply:
          en: A cluster that is not green answers with the status 408. Without --fail, curl succeeds with any status, so the probe passes while the cluster is yellow.
          zh: 集群不是绿色时会返回状态码 408。不加 --fail，curl 收到任何状态码都算成功，所以集群还是黄色，探针就通过了。
      - says: {en: Slow it down with minReadySeconds, zh: 用 minReadySeconds 放慢速度}
        like: minReadySeconds
        change:
          manifests:
            - apiVersion: apps/v1
              kind: StatefulSet
              metadata: {name: es}
              spec: {minReadySeconds: 120}
        reply:
          en: That slows only a rolling update. A budget counts a pod as soon as it is Ready, so the drain is as fast as before.
          zh: 它只能放慢滚动更新。Pod 一 Ready，PDB 就把它算上，所以 drain 还是和原来一样快。
  debrief:
    en: >-
      Elastic's Helm chart asks each new container to see green once. That has a price: one user with large indices saw a restarted pod stay unready for hours. Elastic's
      operator changes the budget instead, and allows an eviction only while the cluster is green. By hand, drain one node at a time, and wait for green in between.
    zh: >-
      Elastic 的 Helm chart 要求每个新容器先见到一次绿色。这也有代价：一位索引很大的用户发现，重启后的 Pod 几个小时都没有 Ready。Elastic 的 operator 则是动态调整
      PDB，只在集群是绿色时才允许驱逐。手工操作时，一次只腾空一个节点，等集群变绿再动下一个。
  discuss:
    - en: With this probe, what happens if the cluster is already yellow when the drain begins?
      zh: 用了这个探针，如果腾空开始时集群已经是黄色，会发生什么？
    - en: What does Ready mean for your Kafka brokers? How long do they need to catch up?
      zh: 你们的 Kafka broker 在什么条件下算 Ready？它们追上进度要多久？
  sources:
    - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
    - https://github.com/elastic/cloud-on-k8s/issues/2936
