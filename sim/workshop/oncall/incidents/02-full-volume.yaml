scenario: disk-full
set:
  - manifests=[manifests/shop.yaml]
  - 'runs={shop: replicated}'
  - 'clients=[{name: checkout, writes: shop-primary, from: 60s}]'
  - 'steps=[{name: volume-full, at: 90s, disk: {target: shop-0, fault: full}}]'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database shop.
  zh: 结账服务无法把订单写入数据库 shop。
title:
  en: The database's volume is full
  zh: 数据库的卷写满了
cause:
  en: >-
    The volume of shop-0 filled up, so the database exited at every start. Kubernetes reported only the back-off.
    The reason was in the container's log.
  zh: shop-0 的卷写满了，数据库每次一启动就退出。Kubernetes 只报告了退避重启，原因写在容器的日志里。
evidence:
  - {command: logs shop-0, shows: no space left on device}
fix:
  - |-
    patch pvc data-shop-0 -p '{"spec": {"resources": {"requests": {"storage": "20Gi"}}}}'
  - delete pod shop-0
why:
  en: Expanding the PVC keeps the data. Deleting the pod skips the rest of its back-off.
  zh: 给 PVC 扩容可以保住数据。删除 Pod 可以跳过剩余的退避等待。
