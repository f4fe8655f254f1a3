scenario: disk-full
set:
  - StatefulSet/mysql.spec.replicas=1
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - 'steps=[{name: io-error, at: 90s, disk: {target: mysql-0, fault: readOnly}}]'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database mysql.
  zh: 结账服务无法把订单写入数据库 mysql。
title:
  en: The kernel remounted the volume read-only
  zh: 内核把卷重新挂载成了只读
cause:
  en: >-
    After a brief storage error, the kernel remounted the volume of mysql-0 read-only. The probes write
    nothing, so the pod stayed Ready while every write failed.
  zh: 一次短暂的存储错误之后，内核把 mysql-0 的卷重新挂载成了只读。探针不写数据，所以写入全部失败，Pod 却一直处于就绪状态。
evidence:
  - {shows: read-only file system}
fix:
  - delete pod mysql-0
why:
  en: A new pod mounts the volume again, and can write to it.
  zh: 新 Pod 会重新挂载这个卷，卷就又可以写入了。
