for: 135s

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: store}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: store}, ports: [{port: 2379}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: store-primary}
    spec: {selector: {app: store, role: primary}, ports: [{port: 2379}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: store}
    spec:
      serviceName: store
      replicas: 3
      selector: {matchLabels: {app: store}}
      template:
        metadata: {labels: {app: store}}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: store}}}
          containers:
            - name: store
              image: store:3
              ports: [{containerPort: 2379}]
              readinessProbe: {exec: {command: [store, health]}, periodSeconds: 2}
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  store:
    process: raft
    heartbeatTimeout: 5s # how long a peer waits for its leader
    electionTimeout: 5s # how long a candidate waits for votes

clients:
  - {name: shop, writes: store-primary, rate: 5, from: 70s, until: 130s}

steps:
  - {name: same-instant, at: 75s, timers: {set: store, how: together}}
  # The old leader is not back before the others have elected.
  - {name: long-log, at: 75s, slowStart: {target: "pods with app=store", by: 60s}}
  - {name: crash, at: 80s, kill: the primary of store}
  # Later a backup fills the network, and each message takes 100 ms.
  - {name: backup, at: 105s, for: 20s, degrade: {from: the pods of store, to: the pods of store, latency: 100ms}}

teaches: failover

links:
  - https://github.com/etcd-io/etcd/issues/846
  - https://github.com/etcd-io/etcd/issues/765

lesson:
  title:
    en: Two candidates
    zh: 两个候选人
  minutes: 9
  story:
    en: >-
      The shop keeps its orders in a store with three members. To be safe, all timeouts are 5 seconds. The leader's process dies. Five seconds later both
      remaining members notice, at the very same instant, and each asks the other for its vote.
    zh: 网店的订单存在一个三成员的集群里。为了稳妥，所有超时都设成 5 秒。主节点的进程挂了。5 秒后，剩下的两个成员在同一瞬间察觉，同时向对方拉票。
  question:
    en: What happens next?
    zh: 接下来会怎样？
  answers:
    - says: {en: "Nobody wins, and the shop waits for at least five more seconds", zh: 谁也没当选，网店至少还要再等 5 秒}
      eventually: peers.exists(p, p.state == "Leader" && p.term > 3)
      after: crash
    - says: {en: "The one with more data wins, and the shop writes again at once", zh: 数据更全的那个当选，网店马上恢复写入}
      eventually: peers.exists(p, p.state == "Leader" && p.term == 3)
      after: crash
      reply:
        en: A member needs up-to-date data to be elected. But nobody takes back a vote that was given.
        zh: 数据够新才有资格当选，但已经投出的票，谁也不能收回。
    - says: {en: "Both become leader, until they hear of each other", zh: 两个都当上主节点，直到发现对方}
      eventually: set.store.writable > 1
      after: crash
      reply:
        en: Each has one vote of three. A leader needs two, so only one can win a round.
        zh: 三票里各得一票，而当选需要两票，所以一轮最多选出一个。
  watch:
    - step: crash
      says: {en: "The leader's process dies. The others still wait for its heartbeat.", zh: 主节点的进程挂了，另外两个还在等它的心跳。}
    - when: peers.filter(p, p.state == "Candidate" && p.term == 3).size() == 2
      says: {en: "Both are candidates. Each has already voted for itself.", zh: 两个都成了候选人，票也都投给了自己。}
    - when: peers.exists(p, p.state == "Leader" && p.term > 3)
      says: {en: "After a random wait, one of them asked first. This time it gets both votes.", zh: 各自随机等了一会儿，其中一个抢先拉票，这次拿到了两票。}
  rule:
    en: >-
      A member has one vote in each round, and a candidate gives it to itself. If two ask at the same instant, nobody has a majority. That is rare, because
      each wait has a random length, and for the same reason the next round nearly always succeeds. No data is lost, but the shop waited
      {client.shop.maxOutageSeconds} seconds.
    zh: >-
      每一轮选举，每个成员只有一票，候选人会投给自己。两个同时参选，谁也过不了半数。这种情况很少见，因为等待的时长是随机的；也正因为随机，下一轮几乎总能选出来。数据没有丢，但网店等了
      {client.shop.maxOutageSeconds} 秒。
  task:
    asks:
      en: >-
        Tune the store so that the shop never waits longer than 6 seconds. There will be another split vote, and half a minute later a backup that fills the
        network, so that each message takes 100 ms.
      zh: 调整集群的参数，让网店每次最多等 6 秒。同样的分票还会发生一次；半分钟后又有备份任务占满网络，每条消息要走 100 毫秒。
    change: [runs]
    expect:
      - name: {en: the shop never waits longer than 6 seconds, zh: 网店每次最多等 6 秒}
        finally: client.shop.maxOutageSeconds < 6.0
    hints:
      - en: The shop waited twice, once for a heartbeat that did not come, and once for votes that did not come.
        zh: 网店等了两次：一次等不来心跳，一次等不来选票。
      - en: Both timeouts can be shorter. But a heartbeat and its answer need time too, even while a backup runs.
        zh: 两个超时都可以缩短。但心跳一来一回也要时间，备份期间更慢。
      - en: "Set heartbeatTimeout and electionTimeout to 1s."
        zh: 把 heartbeatTimeout 和 electionTimeout 都设为 1s。
    solution:
      runs:
        store: {heartbeatTimeout: 1s, electionTimeout: 1s}
    wrong:
      - says: {en: Only notice the dead leader sooner, zh: 只让成员更快发现主节点挂了}
        change:
          runs:
            store: {heartbeatTimeout: 2s}
        reply:
          en: The election begins sooner, but a split vote still costs the old election timeout.
          zh: 选举确实开始得早了，可一旦分票，还是要等原来那么长的选举超时。
      - says: {en: "Make both timeouts as short as possible, such as 50 ms", zh: 两个超时都压到最短，比如 50 毫秒}
        like: 'heartbeatTimeout: 1?\d?\dms'
        change:
          runs:
            store: {heartbeatTimeout: 50ms, electionTimeout: 50ms}
        reply:
          en: The first election is over in no time. But during the backup each heartbeat comes too late, and healthy leaders are replaced again and again.
          zh: 第一次选举一眨眼就完成了。可备份期间心跳总是迟到，健康的主节点一次次被换掉。
  debrief:
    en: >-
      In an etcd cluster between the two coasts of the USA, heartbeats timed out all the time until its timeouts were raised. etcd advises an election timeout of
      at least ten times the round trip between members. A shorter one causes needless elections, and a much longer one makes every failover slower.
    zh: >-
      有一个横跨美国东西海岸的 etcd 集群，心跳不停超时，调大超时之后才稳定下来。etcd 的建议是：选举超时至少为成员之间往返时间的十倍。太短，会有多余的选举；太长，每次切换都更慢。
  discuss:
    - en: What is the round trip between your zones, and which timeouts follow from it?
      zh: 你们可用区之间的往返时间是多少？由此该设多长的超时？
    - en: Why is the wait random? What would happen if all members waited equally long?
      zh: 为什么等待时间要随机？如果所有成员等得一样久，会怎样？
  sources:
    - https://etcd.io/docs/v3.5/tuning
    - https://raft.github.io/raft.pdf
