scenario: egress-without-dns
variant: bug
set:
  - 'clients=[{name: checkout, writes: etcd-client, from: 15s}]'
pagedAt: 2m
page:
  en: The database etcd was installed two minutes ago. Checkout has not been able to save a single order in it.
  zh: 数据库 etcd 在两分钟前安装完成，结账服务至今一笔订单也没能写入。
title:
  en: An egress policy blocks DNS
  zh: 出站策略挡住了 DNS
cause:
  en: >-
    A NetworkPolicy let the members connect to each other and to nothing else. They know each other by name, and could
    not reach the cluster's DNS, so they never elected a leader.
  zh: NetworkPolicy 只允许成员互相连接。成员之间靠域名寻址，却访问不了集群的 DNS，所以始终选不出领导者。
evidence:
  - {command: logs etcd-0, shows: DNS lookup}
  - {command: describe networkpolicy etcd-egress, shows: 2380/TCP}
fix:
  - >-
    patch networkpolicy etcd-egress --type=json -p '[{"op": "add", "path": "/spec/egress/-", "value":
    {"ports": [{"port": 53, "protocol": "UDP"}, {"port": 53, "protocol": "TCP"}]}}]'
why:
  en: DNS needs port 53 with both UDP and TCP. A port without a protocol means only TCP.
  zh: DNS 需要同时放行 UDP 和 TCP 的 53 端口。不写协议的端口只表示 TCP。
