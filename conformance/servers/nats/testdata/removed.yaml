title: A server of NATS is removed from the cluster while it runs
manifests: [nats.yaml]
runs: {nats: {process: nats, copies: 3}}
for: 4m
steps:
- {at: 90s, admin: {target: shop/nats-0, command: nats server cluster peer-remove nats-2}}
