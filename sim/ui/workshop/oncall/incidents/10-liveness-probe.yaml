scenario: liveness-kills-recovery
variant: bug
set:
  - StatefulSet/mysql.spec.podManagementPolicy=Parallel
  - runs.mysql=raft
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - vars.recovery=50s
  - steps.large-log.slowStart.target=the pods of mysql
  - steps.crash.kill=the pods of mysql
pagedAt: 3m
page:
  en: The database mysql crashed during a large import, and has not come back.
  zh: 数据库 mysql 在一次大批量导入时崩溃，至今没有恢复。
title:
  en: The liveness probe interrupts crash recovery
  zh: 存活探针打断了崩溃恢复
cause:
  en: >-
    All members crashed, and needed 50 seconds to replay their logs. The liveness probe allows 15 seconds, so the
    kubelet killed them during every recovery.
  zh: 所有成员都崩溃了，各自需要 50 秒来重放日志。存活探针只给 15 秒，所以每次恢复到一半，它们都会被 kubelet 杀死。
evidence:
  - {command: describe pod mysql-0, shows: failed liveness probe}
fix:
  - >-
    patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
    "startupProbe": {"tcpSocket": {"port": 3306}, "periodSeconds": 2, "failureThreshold": 150}}]}}}}'
  - delete pod mysql-0 mysql-1 mysql-2
why:
  en: >-
    A startup probe holds off the liveness probe until the database answers. Replacing all pods at once lets them
    recover together and form a quorum.
  zh: 启动探针会让存活探针等到数据库能应答之后才开始。一次替换所有 Pod，它们就能同时恢复并构成多数派。
