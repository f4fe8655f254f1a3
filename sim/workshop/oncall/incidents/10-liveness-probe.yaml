scenario: liveness-kills-recovery
variant: bug
set:
  - StatefulSet/mysql.spec.replicas=1
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - vars.recovery=50s
pagedAt: 3m
page:
  en: Checkout cannot save orders in the database mysql.
  zh: 结账服务无法把订单写入数据库 mysql。
title:
  en: The liveness probe interrupts crash recovery
  zh: 存活探针打断了崩溃恢复
cause:
  en: >-
    After a crash, mysql-0 needed 50 seconds to replay its log. Its liveness probe allows 15 seconds, so the kubelet
    killed it during every recovery.
  zh: 崩溃之后，mysql-0 需要 50 秒来重放日志。存活探针只给 15 秒，所以每次恢复到一半，它都会被 kubelet 杀死。
evidence:
  - {command: describe pod mysql-0, shows: failed liveness probe}
fix:
  - >-
    patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
    "startupProbe": {"tcpSocket": {"port": 3306}, "periodSeconds": 2, "failureThreshold": 150}}]}}}}'
  - delete pod mysql-0
why:
  en: >-
    A startup probe holds off the liveness probe until the database answers. The rollout does not replace a pod that
    is not Ready, so you delete the pod yourself.
  zh: 启动探针会让存活探针等到数据库能应答之后才开始。滚动更新不会替换未就绪的 Pod，所以要手动删除它。
