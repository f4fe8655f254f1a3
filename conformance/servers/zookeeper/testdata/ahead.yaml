title: Two servers bootstrap again while the third is down
for: 10m
manifests: [ensemble.yaml]
runs: {zk: zookeeper}
steps:
- {at: 50s, kill: the pods of shop/zk}
- {at: 90s, for: 150s, crashLoop: shop/zk-2}
- {at: 100s, kubectl: delete pvc data-zk-0 data-zk-1 --wait=false -n shop}
- {at: 101s, kubectl: delete pod zk-0 zk-1 -n shop}
- {at: 160s, admin: {target: shop/zk-0, command: zkServer-initialize.sh --force}}
- {at: 160s, admin: {target: shop/zk-1, command: zkServer-initialize.sh --force}}
- {at: 170s, kubectl: delete pod zk-0 zk-1 -n shop}
