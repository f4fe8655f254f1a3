title: The last replica in sync is down for good
for: 8m
manifests: [zookeeper.yaml]
runs: {zk: zookeeper, kafka: {process: kafka, needs: zk}}
steps:
- {at: 90s, for: 60s, crashLoop: shop/kafka-1}
- {at: 130s, crashLoop: shop/kafka-0}
