scenario: memory-limit
variant: bug
set:
  - StatefulSet/mysql.spec.replicas=1
  - 'runs.mysql={process: replicated, memory: {start: 400Mi, grows: 25Mi, every: 1s, most: 1500Mi}}'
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
    The database's cache grows to 1500Mi, but its container has a limit of 1Gi. The kernel killed the process each
    time the cache warmed up, and the kubelet waited longer before each restart.
  zh: 数据库的缓存会增长到 1500Mi，而容器的内存限制是 1Gi。每次缓存预热，进程都会被内核杀死，kubelet 重启前的等待也越来越长。
evidence:
  - {command: describe pod mysql-0, shows: OOMKilled}
fix:
  - >-
    patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
    "resources": {"requests": {"memory": "2Gi"}, "limits": {"memory": "2Gi"}}}]}}}}'
  - delete pod mysql-0
why:
  en: The cache fits into 2Gi. The rollout does not replace a pod that is not Ready, so you delete the pod yourself.
  zh: 2Gi 足够容纳缓存。滚动更新不会替换未就绪的 Pod，所以要手动删除它。
