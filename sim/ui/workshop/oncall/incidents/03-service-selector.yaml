scenario: stale-primary-label
variant: cure
set:
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s, reconnects: true}]'
  - |-
    steps=- name: new-selector
      at: 90s
      kubectl: patch service mysql-primary -p '{"spec":{"selector":{"role":"leader"}}}'
pagedAt: 150s
page:
  en: Checkout cannot save orders, although the dashboard of the database mysql is green.
  zh: 数据库 mysql 的监控面板一切正常，结账服务却存不了订单。
title:
  en: The Service selects a label that no pod has
  zh: Service 选择了一个所有 Pod 都没有的标签
cause:
  en: >-
    Somebody changed the selector of the Service mysql-primary to role=leader, but the primary has the label
    role=primary. All pods were healthy, and the Service had no endpoints.
  zh: 有人把 Service mysql-primary 的选择器改成了 role=leader，而主库的标签是 role=primary。所有 Pod 都正常，Service 却没有端点。
evidence:
  - {command: describe service mysql-primary, shows: role=leader}
  - {command: get pods --show-labels, shows: role=primary}
fix:
  - |-
    patch service mysql-primary -p '{"spec": {"selector": {"role": "primary"}}}'
why:
  en: The selector matches the label that the database maintains, so it also follows the next failover.
  zh: 选择器重新匹配数据库自己维护的标签，下一次故障转移时也能跟上。
