scenario: probe-fails
variant: slow
set:
  - StatefulSet/mysql.spec.replicas=1
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s, reconnects: true}]'
  - 'steps=[{name: under-load, at: 90s, slowProbe: {target: mysql-0, probe: readiness, by: 2s}}]'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database mysql.
  zh: 结账服务无法把订单写入数据库 mysql。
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
  - delete pod mysql-0
why:
  en: The probe gets enough time. The rollout does not replace a pod that is not Ready, so you delete the pod yourself.
  zh: 探针有了足够的时间。滚动更新不会替换未就绪的 Pod，所以要手动删除它。
