scenario: dead-node-terminating-forever
variant: bug
set:
  - StatefulSet/mysql.spec.replicas=1
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - 'steps=[{name: power-lost, at: 90s, crash: node big}]'
pagedAt: 150s
page:
  en: The database mysql stopped answering a minute ago.
  zh: 数据库 mysql 从一分钟前开始不再应答。
title:
  en: The database's node lost power
  zh: 数据库所在的节点断电了
cause:
  en: >-
    The node big lost power. Kubernetes does not replace a StatefulSet's pod on an unreachable node, because the old
    process might still be running.
  zh: 节点 big 断电了。节点失联时，Kubernetes 不会替换上面的 StatefulSet Pod，因为旧进程可能还在运行。
evidence:
  - {command: get nodes, shows: NotReady}
  - {command: get pods -o wide, shows: big}
fix:
  - taint node big node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
why:
  en: >-
    The taint releases both the pod and its volume. After a forced deletion, the new pod waits six minutes for the
    volume. In a real cluster, first make sure that the machine is off.
  zh: 这个污点会同时释放 Pod 和它的卷。如果强制删除 Pod，新 Pod 还要等六分钟才能拿到卷。在真实集群里，要先确认机器确实已经关机。
