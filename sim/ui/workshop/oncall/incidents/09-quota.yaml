scenario: rolling-update-quorum-loss
variant: cure
set:
  - StatefulSet/mysql.spec.podManagementPolicy=Parallel
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - >-
    files={quota.yaml: [{apiVersion: v1, kind: ResourceQuota, metadata: {name: team},
    spec: {hard: {requests.memory: 1536Mi}}}]}
  - >-
    steps=[{name: new-quota, at: 70s, kubectl: apply -f quota.yaml},
    {name: first-restart, at: 90s, kubectl: delete pod mysql-2},
    {name: second-restart, at: 120s, kubectl: delete pod mysql-1}]
pagedAt: 3m
page:
  en: The database mysql has had no primary for a minute, and orders are failing.
  zh: 数据库 mysql 已经一分钟没有主库，下单失败。
title:
  en: A ResourceQuota refuses new pods
  zh: ResourceQuota 拒绝创建新 Pod
cause:
  en: >-
    Somebody set a memory quota below what the database requests. A quota does not affect running pods, so nothing
    failed until two pods were deleted. The API server refused their replacements, and mysql-0 alone has no quorum.
  zh: 有人设置的内存配额低于数据库的请求量。配额不影响正在运行的 Pod，所以直到两个 Pod 被删除，故障才出现：API 服务器拒绝创建新 Pod，只剩 mysql-0 无法构成多数派。
evidence:
  - {command: describe statefulset mysql, shows: exceeded quota}
fix:
  - |-
    patch resourcequota team -p '{"spec": {"hard": {"requests.memory": "4Gi"}}}'
  - annotate statefulset mysql retry=now
why:
  en: The pods fit into the larger quota. A change to the StatefulSet makes its controller try again without waiting.
  zh: 配额调大后就容得下这些 Pod。修改 StatefulSet 会让控制器立即重试，不必等待退避结束。
