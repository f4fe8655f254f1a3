for: 5m

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: accounts-internal}
    spec: {clusterIP: None, selector: {app: accounts}, ports: [{port: 8201}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: accounts-active}
    spec: {selector: {app: accounts, role: primary}, ports: [{port: 8200}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: accounts}
    spec:
      serviceName: accounts-internal
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: accounts}}
      template:
        metadata: {labels: {app: accounts}}
        spec:
          containers:
            - name: accounts
              image: accounts:1.4
              ports: [{containerPort: 8200}]
              # A pod is ready when it has a leader.
              readinessProbe: {exec: {command: [accounts, status]}, periodSeconds: 1}
              volumeMounts: [{name: data, mountPath: /var/lib/accounts}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

# How the members of the database know each other: by "ip" or by "dns" name.
runs:
  accounts: {process: raft, addresses: ip}

clients:
  - {name: logins, writes: accounts-active, from: 30s}

steps:
  - {name: test, at: 40s, kubectl: delete pod accounts-1 --wait=false}
  - {name: restart, at: 80s, kubectl: delete pods -l app=accounts --wait=false}

teaches: identity and DNS

links:
  - https://github.com/hashicorp/vault/issues/8489
  - https://github.com/hashicorp/consul/issues/1580

lesson:
  title:
    en: But we tested that
    zh: 这个场景，明明测过
  minutes: 8
  story:
    en: >-
      A shop's logins need a small database: three pods that elect a leader. In a test, one pod was deleted. It came back by itself, and nobody noticed.
      Tonight all three are restarted at once. Their disks are intact.
    zh: 网店的登录依赖一个小数据库：三个 Pod，自己选出主节点。之前测过删掉一个 Pod，它自己回来了，谁也没察觉。今晚，三个 Pod 同时重启，磁盘都完好。
  question:
    en: When can customers log in again?
    zh: 顾客什么时候能重新登录？
  answers:
    - says: {en: "After seconds, as in the test", zh: 和测试时一样，几秒钟后}
      finally: set.accounts.primary != "" && client.logins.maxOutageSeconds < 60.0
      reply:
        en: The pods were back after seconds. They just did not find each other.
        zh: Pod 几秒钟后就回来了，只是谁也找不到谁。
    - says: {en: "After some minutes, when they have sorted themselves out", zh: 过几分钟，等它们自己协调好}
      finally: set.accounts.primary != "" && client.logins.maxOutageSeconds >= 60.0
      reply:
        en: Time does not help. Next week they would still call the same old addresses.
        zh: 等多久都没用。就算到下周，它们也还是在连同样的旧地址。
    - says: {en: Not before somebody steps in, zh: 没有人插手，就一直登录不了}
      finally: set.accounts.primary == ""
      reply:
        en: Three healthy pods, three intact disks, and no leader.
        zh: 三个健康的 Pod，三块完好的磁盘，就是选不出主节点。
  watch:
    - step: test
      says:
        en: 'The test: accounts-1 is deleted. Its address is {pod["accounts-1"].ip}.'
        zh: '先看测试：删掉 accounts-1。它的地址是 {pod["accounts-1"].ip}。'
    - when: pod["accounts-1"].ready && now > 45.0
      says:
        en: 'accounts-1 is back, now at {pod["accounts-1"].ip}. The leader has told the others.'
        zh: 'accounts-1 回来了，地址变成了 {pod["accounts-1"].ip}。主节点把新地址告诉了其他成员。'
    - step: restart
      says:
        en: Tonight. All three pods are deleted, and the leader with them.
        zh: 今晚：三个 Pod 全部被删，主节点也在其中。
    - when: pods.size() == 3 && pods.all(p, p.phase == "Running" && !p.ready)
      says:
        en: All three run, each with its old data and a new address. Watch whom they call.
        zh: 三个 Pod 都跑起来了，数据还是原来的，地址却都是新的。看看它们在联系谁。
    - at: 150s
      says:
        en: A minute later there is still no leader. All three call the old addresses, and nobody answers there.
        zh: 一分钟过去了，还是没有主节点。三个成员都在呼叫旧地址，那边早已无人应答。
  rule:
    en: >-
      A new pod has the name of the old one, but a new IP address. These members had stored each other's addresses. After the test, the leader could
      correct one. After the restart all three were wrong, and there was no leader to correct them. The logins failed for {client.logins.maxOutageSeconds}
      seconds, until the end of the run.
    zh: >-
      Pod 重建后，名字不变，IP 却是新的，而这些成员记住的正是彼此的 IP。测试时只有一个地址失效，主节点可以更正；全部重启后，三个地址都失效了，也没有主节点来更正。直到运行结束，登录中断了 {client.logins.maxOutageSeconds} 秒。
  task:
    asks:
      en: Change the file so that customers can log in again within a minute of the restart.
      zh: 修改文件，让顾客在重启后一分钟内就能重新登录。
    change: [runs, manifests]
    expect:
      - {name: {en: customers can log in again within a minute, zh: 顾客一分钟内就能重新登录}, finally: client.logins.maxOutageSeconds < 60.0}
      - {name: {en: no data is lost, zh: 数据没有丢失}, finally: client.logins.lost == 0}
    hints:
      - en: What about a pod stays the same when it is replaced?
        zh: Pod 重建之后，有什么是不变的？
      - en: Let the members know each other by name. Then ask when a pod's name is in DNS at all.
        zh: 让成员用名字互相联系。然后想一想：Pod 的名字，什么时候才查得到？
      - en: >-
          Only ready pods are in DNS, and here a pod is ready only when it has found the others. The headless Service can publish the others too, with
          publishNotReadyAddresses.
        zh: 只有就绪的 Pod 才会出现在 DNS 里，而这里的 Pod 要先找到其他成员才能就绪。给 headless Service 设置 publishNotReadyAddresses，没就绪的 Pod 也能查到。
    solution:
      runs:
        accounts: {addresses: dns}
      manifests:
        - apiVersion: v1
          kind: Service
          metadata: {name: accounts-internal}
          spec: {publishNotReadyAddresses: true}
    wrong:
      - says: {en: Only use names, zh: 只改成用名字}
        change:
          runs:
            accounts: {addresses: dns}
        reply:
          en: >-
            Now not even the first start succeeds. A pod is in DNS when it is ready, and it is ready when it has found the others. Each waits for the
            others.
          zh: 这下连第一次启动都过不去了。Pod 就绪后才进 DNS，可它要先找到其他成员才能就绪。大家互相等，谁也动不了。
      - says: {en: Only set publishNotReadyAddresses, zh: 只开启 publishNotReadyAddresses}
        change:
          manifests:
            - apiVersion: v1
              kind: Service
              metadata: {name: accounts-internal}
              spec: {publishNotReadyAddresses: true}
        reply:
          en: The names are in DNS, but nobody asks for them. The members still call the old addresses.
          zh: 名字是查得到了，可没人去查，成员们联系的还是旧地址。
  debrief:
    en: >-
      A Vault cluster was stuck like this after its chart had been installed again, and Consul learned the hard way to look for new addresses. So test the
      restart of all pods, not only of one. And search configuration files, caches and firewall rules for IP addresses.
    zh: 有个 Vault 集群重装 chart 之后就这样瘫痪了，Consul 也是吃过亏才学会查找新地址。所以测试时别只重启一个 Pod，要全部重启一遍。再查一查，配置文件、缓存和防火墙规则里有没有写死的 IP。
  discuss:
    - en: Why did the test with one pod go well, and what exactly did it prove?
      zh: 只删一个 Pod 的测试为什么能通过？它到底证明了什么？
    - en: Which parts of your system keep an IP address longer than the pod lives?
      zh: 在你们的系统里，哪些地方保存的 IP 比 Pod 活得还久？
  sources:
    - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id
    - https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
