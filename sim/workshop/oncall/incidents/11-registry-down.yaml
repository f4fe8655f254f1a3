scenario: image-pull-fails
variant: bug
set:
  - manifests=[manifests/kv.yaml]
  - StatefulSet/kv.spec.template.spec.containers.kv.imagePullPolicy=Always
  - cluster=
  - runs.kv=raft
  - 'clients=[{name: checkout, writes: kv-primary, from: 40s}]'
  - 'steps=[{name: registry-away, at: 60s, failPull: "*"}, {name: process-dies, at: 90s, kill: kv-0 and kv-1}]'
pagedAt: 150s
page:
  en: Two of the three pods of the database kv are down. Nobody has deployed anything this week.
  zh: 数据库 kv 的三个 Pod 有两个不可用。本周没有人发布过任何东西。
title:
  en: A restart depends on a registry that fails
  zh: 重启依赖的镜像仓库出了故障
cause:
  en: >-
    Two members crashed while the registry served no images. Their nodes still had the image, but imagePullPolicy Always
    makes the kubelet ask the registry before every start.
  zh: 两个成员崩溃时，镜像仓库恰好无法提供镜像。节点上还有这个镜像，但 imagePullPolicy 是 Always，kubelet 每次启动容器前都要访问仓库。
evidence:
  - {command: describe pod kv-0, shows: Failed to pull image}
  - {command: get statefulset kv -o yaml, shows: 'imagePullPolicy: Always'}
fix:
  - >-
    patch statefulset kv -p '{"spec": {"template": {"spec": {"containers": [{"name": "kv",
    "imagePullPolicy": "IfNotPresent"}]}}}}'
  - delete pod kv-0 kv-1
why:
  en: The new pods use the image that is already on their nodes.
  zh: 新 Pod 会直接使用节点上已有的镜像。
