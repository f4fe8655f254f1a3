scenario: broken-rollout-wont-rollback
variant: bug
set:
  - StatefulSet/mysql.spec.replicas=1
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - |-
    steps=- name: more-cpu
      at: 90s
      kubectl: >-
        patch statefulset mysql -p '{"spec": {"template": {"spec": {"containers": [{"name": "mysql",
        "resources": {"requests": {"cpu": "750"}}}]}}}}'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database mysql.
  zh: 结账服务无法把订单写入数据库 mysql。
title:
  en: The pod requests more CPUs than any node has
  zh: Pod 请求的 CPU 超过了任何节点的容量
cause:
  en: >-
    Somebody raised the CPU request to 750 instead of 750m. The rollout deleted the running pod, and its replacement
    fitted on no node.
  zh: 有人把 CPU 请求量误写成了 750，而不是 750m。滚动更新删除了正在运行的 Pod，新 Pod 却没有节点放得下。
evidence:
  - {command: describe pod mysql-0, shows: Insufficient cpu}
fix:
  - rollout undo statefulset mysql
  - delete pod mysql-0
why:
  en: The rollback restores the template. It does not replace a pod that is not Ready, so you delete the pod yourself.
  zh: 回滚恢复了模板，但不会替换未就绪的 Pod，所以要手动删除它。
