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
  - delete statefulset mysql --cascade=orphan
  - apply -f parallel.yaml
applies:
  - StatefulSet/mysql.spec.podManagementPolicy=Parallel
why:
  en: >-
    You write parallel.yaml yourself: it is the same StatefulSet with podManagementPolicy Parallel, a field that cannot
    be patched. mysql-0 keeps running, and the other pods start at once. Removing the readiness probe and deleting
    mysql-0 needs no file, but is slower and leaves the database without the probe.
  zh: parallel.yaml 需要自己编写：内容是同一个 StatefulSet，只把无法直接修改的 podManagementPolicy 改成 Parallel。mysql-0 继续运行，其余 Pod 立即启动。去掉就绪探针再删除 mysql-0 不需要文件，但更慢，而且数据库从此没有就绪探针。
