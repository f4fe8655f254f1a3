scenario: scale-down-takes-the-leader
variant: raft
set:
  - manifests=[manifests/kv.yaml]
  - latencies=
  - 'runs={kv: {process: raft, leaves: false}}'
  - 'clients=[{name: checkout, writes: kv-primary, from: 45s}]'
  - 'steps=[{name: save-money, at: 90s, kubectl: scale statefulset kv --replicas=1}]'
pagedAt: 150s
page:
  en: Checkout cannot save orders in the database kv.
  zh: 结账服务无法把订单写入数据库 kv。
title:
  en: Scaling down took the quorum away
  zh: 缩容导致集群失去多数派
cause:
  en: >-
    Somebody scaled the StatefulSet from 3 replicas to 1. That removes pods, but Raft still counts 3 members and needs
    2 of them to elect a leader.
  zh: 有人把 StatefulSet 从 3 个副本缩到了 1 个。缩容只删除 Pod，Raft 仍然认为自己有 3 个成员，需要其中 2 个才能选出领导者。
evidence:
  - {command: describe pod kv-0, shows: no leader}
  - {command: describe statefulset kv, shows: Delete Pod kv-1 in StatefulSet kv successful}
  - {command: get pvc, shows: data-kv-2}
fix:
  - scale statefulset kv --replicas=3
why:
  en: The PVCs were kept, so both members return with their data.
  zh: PVC 都还在，所以两个成员会带着各自的数据回来。
