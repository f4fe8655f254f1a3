title: The disk of a NATS server is full for a while
manifests: [nats.yaml]
runs: {nats: {process: nats, copies: 3}}
clients: [{name: app, writes: shop/nats, rate: 1}]
for: 4m
steps:
- {at: 90s, for: 30s, disk: {target: shop/nats-2, fault: full}}
