scenario: disk-full
set:
  - manifests=[manifests/kv.yaml]
  - 'runs={kv: raft}'
  - 'clients=[{name: checkout, writes: kv-primary, from: 60s}]'
  - >-
    steps=[{name: first-full, at: 70s, disk: {target: kv-0, fault: full}},
    {name: second-full, at: 100s, disk: {target: kv-2, fault: full}}]
pagedAt: 150s
page:
  en: Writes to the database kv have been failing for almost a minute.
  zh: 写入数据库 kv 的请求已经失败了将近一分钟。
title:
  en: The volumes of two members are full
  zh: 两个成员的卷写满了
cause:
  en: >-
    The volume of kv-0 filled up, and the other two members carried on. When the volume of kv-2 filled up too, no
    majority could store a write. No Event mentions a full volume: the reason was in the logs.
  zh: kv-0 的卷先写满，另外两个成员继续工作。kv-2 的卷也写满之后，写入就无法保存到多数成员上了。事件不会提到卷已写满，原因写在日志里。
evidence:
  - {command: logs kv-0, shows: no space left on device}
  - {command: logs kv-2, shows: no space left on device}
fix:
  - |-
    patch pvc data-kv-0 data-kv-1 data-kv-2 -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
  - delete pod kv-0 kv-2
why:
  en: Expanding the PVCs keeps the data. The third volume would fill up next. Deleting the pods skips their back-off.
  zh: 给 PVC 扩容可以保住数据。第三个卷很快也会写满，所以一并扩容。删除 Pod 可以跳过退避等待。
