title: The last replica in sync is down for good
for: 8m
manifests: [separate.yaml]
runs: {kafka: kafka, controller: {process: kafka, joins: kafka}}
steps:
- {at: 90s, for: 60s, crashLoop: shop/kafka-1}
- {at: 130s, crashLoop: shop/kafka-0}
