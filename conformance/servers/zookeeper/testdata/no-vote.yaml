title: One server is down for good, and another loses its volume
for: 4m
manifests: [ensemble.yaml]
runs: {zk: zookeeper}
steps:
- {at: 60s, crashLoop: shop/zk-2}
- {at: 70s, kubectl: delete pvc data-zk-1 --wait=false -n shop}
- {at: 71s, kubectl: delete pod zk-1 -n shop}
