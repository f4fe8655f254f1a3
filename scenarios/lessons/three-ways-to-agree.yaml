for: 60s

latencies: {provision: 200ms, attach: 200ms, mount: 100ms, imagePull: 200ms, processStart: {min: 1s, max: 2s}, roleLabel: 50ms}

manifests:
  - {apiVersion: v1, kind: Service, metadata: {name: raft-peers}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: raft}, ports: [{port: 5000}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: raft}, spec: {selector: {app: raft, role: primary}, ports: [{port: 5000}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: raft}
    spec:
      serviceName: raft-peers
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: raft}}
      template:
        metadata: {labels: {app: raft}}
        spec:
          containers:
            - name: raft
              image: store:3
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates:
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: zk-peers}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: zk}, ports: [{port: 2181}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: zk}, spec: {selector: {app: zk, role: primary}, ports: [{port: 2181}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: zk}
    spec:
      serviceName: zk-peers
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: zk}}
      template:
        metadata: {labels: {app: zk}}
        spec:
          containers:
            - name: zk
              image: bitnami/zookeeper:3.9
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates:
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: paxos-peers}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: paxos}, ports: [{port: 5000}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: paxos}, spec: {selector: {app: paxos, role: primary}, ports: [{port: 5000}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: paxos}
    spec:
      serviceName: paxos-peers
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: paxos}}
      template:
        metadata: {labels: {app: paxos}}
        spec:
          containers:
            - name: paxos
              image: store:3
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates:
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}

runs:
  raft: {process: raft, commitTimeout: 500ms}
  paxos: paxos
  zk:
    process: zookeeper
    tickTime: 2s # the unit of the two limits
    initLimit: 10 # the ticks that a follower has to catch up
    syncLimit: 5 # the ticks of silence after which leader and follower give each other up

clients:
  - {name: raft, writes: raft, rate: 4, timeout: 500ms, from: 18s}
  - {name: zk, writes: zk, rate: 4, timeout: 500ms, from: 18s}
  - {name: paxos, writes: paxos, rate: 4, timeout: 500ms, from: 18s}

steps:
  - {name: crash, at: 20s, kill: the primary of raft and the primary of zk and the primary of paxos}
  # The Java process of ZooKeeper's leader collects garbage.
  - {name: pause, at: 32s, for: 2s, hang: the primary of zk}
  - {name: silence, at: 44s, hang: the primary of raft and the primary of zk and the primary of paxos}

links:
  - https://github.com/apache/pulsar/issues/308
  - https://github.com/palantir/atlasdb/issues/4538

lesson:
  title:
    en: Three ways to agree
    zh: 三种达成共识的方式
  minutes: 10
  story:
    en: >-
      Three stores have three members each and default timeouts. They run Raft, ZooKeeper's ZAB, and Multi-Paxos. First all three leaders crash, and
      ZooKeeper has a new one soonest. Later all three leaders freeze: they answer nothing, but their connections stay open.
    zh: 三个存储集群各有三个成员，超时都是默认值，分别运行 Raft、ZooKeeper 的 ZAB 和 Multi-Paxos。先是三个主节点同时崩溃，ZooKeeper 最先选出了新的。后来三个主节点又同时卡死：不再应答，连接却没有断。
  question:
    en: Whose clients wait longest after the freeze?
    zh: 卡死之后，谁的客户端等得最久？
  answers:
    - says: {en: "Those of Raft, because only a member with an up-to-date log can win", zh: Raft 的，因为只有日志够新的成员才能当选}
      finally: client.raft.maxOutageSeconds > client.zk.maxOutageSeconds && client.raft.maxOutageSeconds > client.paxos.maxOutageSeconds
      reply:
        en: That rule can cost a round of votes. But look at when each election begins.
        zh: 这条规则可能多花一轮投票。不过请看看各自的选举是什么时候开始的。
    - says: {en: "Those of ZooKeeper, although it was the fastest before", zh: ZooKeeper 的，尽管上一次它最快}
      finally: client.zk.maxOutageSeconds > client.raft.maxOutageSeconds && client.zk.maxOutageSeconds > client.paxos.maxOutageSeconds
    - says: {en: "Those of Multi-Paxos, because its new leader must first learn what it has missed", zh: Multi-Paxos 的，因为新的主节点得先补齐缺的内容}
      finally: client.paxos.maxOutageSeconds > client.zk.maxOutageSeconds && client.paxos.maxOutageSeconds > client.raft.maxOutageSeconds
      reply:
        en: It does learn that first, but in one round of messages, which takes milliseconds. Look at when each election begins.
        zh: 它确实要先补齐，但只需一轮消息，几毫秒就够了。请看看各自的选举是什么时候开始的。
  watch:
    - step: crash
      says: {en: "All three leaders crash, and the kernel closes their connections.", zh: 三个主节点同时崩溃，内核关闭了它们的连接。}
    - at: 20.7s
      says:
        en: ZooKeeper's followers saw the connection close, and have already elected. The others still wait for a heartbeat.
        zh: ZooKeeper 的从节点看到连接断开，已经选完了。另外两个集群还在等心跳。
    - step: silence
      says: {en: "Now all three leaders freeze. No connection closes.", zh: 现在三个主节点同时卡死，没有任何连接断开。}
    - at: 51s
      says:
        en: Raft and Multi-Paxos have new leaders, as quickly as before. ZooKeeper's followers still wait for the old one.
        zh: Raft 和 Multi-Paxos 已经有了新的主节点，和上次一样快。ZooKeeper 的从节点还在等原来那个。
  rule:
    en: >-
      Each of the three protocols elects within a moment, and none loses an acknowledged write. The time goes into noticing that the leader is gone.
      ZooKeeper notices a closed connection at once, but silence only after syncLimit times tickTime. Its client waited {client.zk.maxOutageSeconds} seconds,
      that of Raft {client.raft.maxOutageSeconds}, and that of Multi-Paxos {client.paxos.maxOutageSeconds}.
    zh: >-
      三种协议的选举都只要一瞬间，也都不会丢失已确认的写入。时间花在发现主节点没了这件事上。连接断开，ZooKeeper 立刻就知道；对方只是沉默，它就要等 syncLimit 乘以 tickTime
      那么久。它的客户端等了 {client.zk.maxOutageSeconds} 秒，Raft 的等了 {client.raft.maxOutageSeconds} 秒，Multi-Paxos 的等了 {client.paxos.maxOutageSeconds} 秒。
  task:
    asks:
      en: >-
        Tune ZooKeeper so that its client never waits 9 seconds. Between the crash and the freeze its leader pauses for 2 seconds to collect garbage. That
        must not cost an election.
      zh: 调整 ZooKeeper 的参数，让它的客户端每次等待都不到 9 秒。在崩溃和卡死之间，它的主节点会因为垃圾回收停顿 2 秒，这不能引发选举。
    change: [runs]
    expect:
      - name: {en: the client never waits 9 seconds, zh: 客户端每次等待都不到 9 秒}
        finally: client.zk.maxOutageSeconds < 9.0
      - name: {en: the pause costs no election, zh: 停顿没有引发选举}
        never: members.exists(m, m.set == "zk" && m.role != "Leader" && m.leader == "")
        after: pause
        within: 5s
    hints:
      - en: Two limits are counted in ticks. Only one of them applies to a leader that already serves.
        zh: 有两个时限以 tick 计，其中只有一个适用于已经在提供服务的主节点。
      - en: The time until the followers give up must be longer than the pause, and well below 9 seconds.
        zh: 从节点放弃等待的时间要比那次停顿长，又要明显短于 9 秒。
      - en: Set syncLimit to 2, as the official image does.
        zh: 像官方镜像那样，把 syncLimit 设为 2。
    solution:
      runs:
        zk: {syncLimit: 2}
    wrong:
      - says: {en: Lower initLimit, zh: 调小 initLimit}
        change:
          runs:
            zk: {initLimit: 2}
        reply:
          en: That limit applies only while a follower connects and catches up. The followers wait for a silent leader as long as before.
          zh: 这个时限只管从节点连接和追赶数据的阶段。面对沉默的主节点，它们还是要等那么久。
      - says: {en: "Make a tick very short, 100 ms", zh: 把 tick 压到很短：100 毫秒}
        change:
          runs:
            zk: {tickTime: 100ms}
        reply:
          en: The freeze is now noticed in half a second. So is each pause of a healthy leader, and each election disconnects all clients.
          zh: 现在半秒就能发现卡死。可健康的主节点每停顿一下也会被当成故障，而每次选举都会断开所有客户端。
  debrief:
    en: >-
      A test that kills the leader's process measures the best case. A node that loses its power or its network closes no connection, so test that too.
      The command sim run consensus-side-by-side shows six faults in one table. There only Raft suffers from a slow disk of the leader, and only Multi-Paxos from a
      follower that comes and goes.
    zh: >-
      杀掉主节点进程的演练，测到的只是最好的情况。节点断电或断网时不会关闭任何连接，这种情况也要演练。命令 sim run consensus-side-by-side
      用一张表列出六种故障：主节点磁盘变慢，只有 Raft 受影响；从节点时断时续，只有 Multi-Paxos 受影响。
  discuss:
    - en: How did you last test a failover? Did the old leader close its connections?
      zh: 你们上一次是怎么演练故障切换的？旧的主节点关闭连接了吗？
    - en: How long is the longest pause of your leader, and how far above it is your timeout?
      zh: 你们的主节点最长会停顿多久？超时比它长多少？
  sources:
    - https://zookeeper.apache.org/doc/current/zookeeperAdmin.html
    - https://arxiv.org/abs/2004.05074
