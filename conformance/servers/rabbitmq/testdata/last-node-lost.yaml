title: The node of RabbitMQ that stopped last does not come back
manifests: [mnesia.yaml]
runs: {mq: {process: rabbitmq, settings: {default_queue_type: classic}}}
for: 5m
steps:
- {at: 120s, for: 15s, crashLoop: shop/mq-0}
- {at: 130s, crashLoop: shop/mq-1}
- {at: 136s, kubectl: delete pod mq-1 mq-0 --wait=false -n shop}
