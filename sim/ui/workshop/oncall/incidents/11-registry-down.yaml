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
  en: No pod of the database kv is Ready. Nobody has deployed anything this week.
  zh: 数据库 kv 没有一个 Pod 就绪。本周没有人发布过任何东西。
title:
  en: A restart needs an image that the registry no longer has
  zh: 重启所需的镜像已不在仓库里
cause:
  en: >-
    The registry lost its images, and answered every pull with "not found". Then two members crashed, which left the
    third without a quorum. Their nodes still had the image, but imagePullPolicy Always makes the kubelet ask the
    registry before every start.
  zh: 镜像仓库丢失了镜像，每次拉取都返回“not found”。随后两个成员崩溃，剩下的一个无法构成多数派。节点上还有这个镜像，但 imagePullPolicy 是 Always，kubelet 每次启动容器前都要访问仓库。
evidence:
  - {command: describe pod kv-0, shows: Failed to pull image}
  - {command: events, shows: not found}
  - {command: get statefulset kv -o yaml, shows: 'imagePullPolicy: Always'}
fix:
  - >-
    patch statefulset kv -p '{"spec": {"template": {"spec": {"containers": [{"name": "kv",
    "imagePullPolicy": "IfNotPresent"}]}}}}'
  - delete pod kv-0 kv-1
why:
  en: The new pods use the image that is already on their nodes.
  zh: 新 Pod 会直接使用节点上已有的镜像。
