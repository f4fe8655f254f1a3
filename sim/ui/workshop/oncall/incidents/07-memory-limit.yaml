scenario: memory-limit
variant: bug
set:
  - StatefulSet/mysql.spec.podManagementPolicy=Parallel
  - 'runs.mysql={process: raft, memory: {start: 400Mi, grows: 25Mi, every: 1s, most: 1500Mi}}'
  - 'clients=[{name: checkout, writes: mysql-primary, from: 25s}]'
pagedAt: 170s
page:
  en: Checkout keeps losing its connection to the database mysql, for longer each time.
  zh: 结账服务与数据库 mysql 的连接反复中断，而且一次比一次久。
title:
  en: The cache outgrows the memory limit
  zh: 缓存超出了内存限制
cause:
  en: >-
    The database's cache grows to 1500Mi, but each container has a limit of 1Gi. The kernel killed every member each
    time its cache warmed up, and the kubelet waited longer before each restart.
  zh: 数据库的缓存会增长到 1500Mi，而容器的内存限制是 1Gi。每次缓存预热，进程都会被内核杀死，kubelet 重启前的等待也越来越长。
evidence:
  - {command: describe pod mysql-0, shows: OOMKilled}
fix:
  - >-
    patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
    "resources": {"requests": {"memory": "2Gi"}, "limits": {"memory": "2Gi"}}}]}}}}'
  - delete pod mysql-0 mysql-1 mysql-2
why:
  en: The cache fits into 2Gi. The database is down anyway, so replacing all pods at once is faster than a rollout.
  zh: 2Gi 足够容纳缓存。数据库反正已经不可用，一次替换所有 Pod 比滚动更新更快。
