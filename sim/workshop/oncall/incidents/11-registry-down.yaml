scenario: image-pull-fails
variant: bug
set:
  - manifests=[manifests/shop.yaml]
  - StatefulSet/shop.spec.template.spec.containers.db.imagePullPolicy=Always
  - runs.shop=replicated
  - 'clients=[{name: checkout, writes: shop-primary, from: 40s}]'
  - 'steps=[{name: registry-away, at: 60s, failPull: "*"}, {name: process-dies, at: 90s, kill: shop-0}]'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database shop.
  zh: 结账服务无法把订单写入数据库 shop。
title:
  en: A restart depends on a registry that fails
  zh: 重启依赖的镜像仓库出了故障
cause:
  en: >-
    The database crashed while the registry served no images. The node still had the image, but imagePullPolicy Always
    makes the kubelet ask the registry before every start.
  zh: 数据库崩溃时，镜像仓库恰好无法提供镜像。节点上还有这个镜像，但 imagePullPolicy 是 Always，kubelet 每次启动容器前都要访问仓库。
evidence:
  - {command: describe pod shop-0, shows: Failed to pull image}
  - {command: get statefulset shop -o yaml, shows: 'imagePullPolicy: Always'}
fix:
  - >-
    patch statefulset shop -p '{"spec": {"template": {"spec": {"containers": [{"name": "db",
    "imagePullPolicy": "IfNotPresent"}]}}}}'
  - delete pod shop-0
why:
  en: The new pod uses the image that is already on the node.
  zh: 新 Pod 会直接使用节点上已有的镜像。
