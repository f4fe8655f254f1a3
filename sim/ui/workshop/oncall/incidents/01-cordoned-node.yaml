scenario: volume-pinned-pending
variant: cure
set:
  - manifests=[manifests/shop.yaml]
  - runs.shop=replicated
  - 'clients=[{name: checkout, writes: shop-primary, from: 40s}]'
  - 'cluster.nodes=[{name: node-a, zone: zone-a}, {name: node-b, zone: zone-b, cpu: "16", memory: 64Gi}]'
  - 'StatefulSet/shop.spec.template.spec.containers.db.resources={requests: {cpu: "1", memory: 2Gi}}'
  - 'steps=[{name: maintenance, at: 90s, kubectl: drain node-b}]'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database shop.
  zh: 结账服务无法把订单写入数据库 shop。
title:
  en: A drained node was never uncordoned
  zh: 节点排空后一直没有恢复调度
cause:
  en: >-
    Somebody drained node-b and left it cordoned. The volume of shop-0 can be attached only in zone-b, and node-b is
    the only node there, so the new pod stayed Pending.
  zh: 有人排空了 node-b，之后没有恢复调度。shop-0 的卷只能在 zone-b 挂载，而那里只有 node-b 一个节点，所以新 Pod 一直处于 Pending。
evidence:
  - {command: describe pod shop-0, shows: were unschedulable}
  - {command: get nodes, shows: SchedulingDisabled}
fix:
  - uncordon node-b
why:
  en: The pod can return to its volume. Deleting the PVC would also start the pod, but with an empty database.
  zh: 这样 Pod 就能回到卷所在的可用区。删除 PVC 也能让 Pod 启动，但数据库会是空的。
