scenario: readiness-needs-quorum-deadlock
variant: bug
set:
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
pagedAt: 3m
page:
  en: The database mysql has not come back after a restart.
  zh: 数据库 mysql 重启之后一直没有恢复。
title:
  en: The first pod waits for a quorum, and the others wait for it
  zh: 第一个 Pod 在等多数派，其余 Pod 在等它
cause:
  en: >-
    All three pods were deleted at once. With OrderedReady, the StatefulSet creates mysql-1 only when mysql-0 is Ready.
    But mysql-0 is Ready only with a leader, and an election needs a second member.
  zh: 三个 Pod 同时被删除。在 OrderedReady 策略下，mysql-0 就绪后才会创建 mysql-1。但 mysql-0 要有领导者才算就绪，而选举需要第二个成员。
evidence:
  - {command: describe pod mysql-0, shows: Readiness probe failed}
  - {command: get statefulset mysql -o yaml, shows: OrderedReady}
fix:
  - >-
    patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
    "readinessProbe": null}]}}}}'
  - delete pod mysql-0
why:
  en: >-
    Without the probe, mysql-0 becomes Ready and the others follow. Afterwards, recreate the StatefulSet with
    podManagementPolicy Parallel, and put the probe back.
  zh: 去掉探针后 mysql-0 就能就绪，其余 Pod 随之启动。事后应以 podManagementPolicy Parallel 重建 StatefulSet，并把探针加回去。
