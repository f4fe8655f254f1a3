scenario: rolling-update-quorum-loss
variant: cure
set:
  - StatefulSet/mysql.spec.replicas=1
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - >-
    files={quota.yaml: [{apiVersion: v1, kind: ResourceQuota, metadata: {name: team},
    spec: {hard: {requests.memory: 512Mi}}}]}
  - >-
    steps=[{name: new-quota, at: 70s, kubectl: apply -f quota.yaml},
    {name: routine-restart, at: 120s, kubectl: rollout restart statefulset mysql}]
pagedAt: 3m
page:
  en: Checkout cannot save orders in the database mysql.
  zh: 结账服务无法把订单写入数据库 mysql。
title:
  en: A ResourceQuota refuses the new pod
  zh: ResourceQuota 拒绝创建新 Pod
cause:
  en: >-
    Somebody set a memory quota below what the database requests. A quota does not affect running pods, so nothing
    failed until a restart deleted mysql-0 and the API server refused its replacement.
  zh: 有人设置的内存配额低于数据库的请求量。配额不影响正在运行的 Pod，所以直到一次重启删除了 mysql-0、API 服务器拒绝创建新 Pod，故障才出现。
evidence:
  - {command: describe statefulset mysql, shows: exceeded quota}
fix:
  - |-
    patch resourcequota team -p '{"spec": {"hard": {"requests.memory": "2Gi"}}}'
  - rollout restart statefulset mysql
why:
  en: The pod fits into the larger quota. A change to the StatefulSet makes its controller try again without waiting.
  zh: 配额调大后就容得下这个 Pod。修改 StatefulSet 会让控制器立即重试，不必等待退避结束。
