scenario: default-deny-bites-later
variant: bug
set:
  - 'clients=[{name: checkout, writes: etcd-client, labels: {app: shop}, from: 45s}]'
pagedAt: 230s
page:
  en: The database etcd has no leader, and orders are failing.
  zh: 数据库 etcd 没有领导者，下单失败。
title:
  en: A NetworkPolicy separates the members
  zh: NetworkPolicy 隔开了各个成员
cause:
  en: >-
    A new NetworkPolicy admitted the clients, but not the other members. Open connections kept working, so nothing
    failed until two pods restarted and could not join again.
  zh: 新的 NetworkPolicy 放行了客户端，却没有放行其他成员。已建立的连接不受影响，所以直到两个 Pod 重启后无法重新加入，故障才出现。
evidence:
  - {command: describe networkpolicy default-deny, shows: 2379/TCP}
  - {command: logs etcd-2, shows: '2380: i/o timeout'}
fix:
  - >-
    patch networkpolicy default-deny --type=json -p '[{"op": "add", "path": "/spec/ingress/-", "value":
    {"from": [{"podSelector": {"matchLabels": {"app": "etcd"}}}], "ports": [{"port": 2380}]}}]'
why:
  en: The new rule lets the members reach each other. Deleting the policy also works, but opens etcd to every pod.
  zh: 新规则让成员之间可以互相访问。删除这条策略也能恢复，但会让所有 Pod 都能访问 etcd。
