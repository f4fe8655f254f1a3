scenario: probe-fails
variant: slow
set:
  - StatefulSet/mysql.spec.podManagementPolicy=Parallel
  - runs.mysql=raft
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s, reconnects: true}]'
  - 'steps=[{name: under-load, at: 90s, slowProbe: {target: the pods of mysql, probe: readiness, by: 2s}}]'
pagedAt: 150s
page:
  en: The evening sale has begun, and checkout cannot connect to the database mysql.
  zh: 晚间促销刚刚开始，结账服务就连不上数据库 mysql 了。
title:
  en: The readiness probe is slower than its timeout
  zh: 就绪探针的耗时超过了超时时间
cause:
  en: >-
    The query of the readiness probe began to take 2 seconds, and its timeout is 1 second. The database still worked,
    but the Service stopped sending connections to it.
  zh: 就绪探针的查询变慢，需要 2 秒，而超时时间只有 1 秒。数据库本身仍然正常，但 Service 不再把连接转发给它。
evidence:
  - {command: describe pod mysql-0, shows: timed out}
fix:
  - >-
    patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
    "readinessProbe": {"timeoutSeconds": 5}}]}}}}'
  - delete pod mysql-0 mysql-1 mysql-2
why:
  en: The probe gets enough time. No pod gets traffic, so replacing all of them at once is faster than a rollout.
  zh: 探针有了足够的时间。所有 Pod 都没有流量，一次全部替换比滚动更新更快。
