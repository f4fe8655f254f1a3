title: NATS is scaled from three servers to one
manifests: [nats.yaml]
runs: {nats: {process: nats, copies: 3}}
for: 4m
steps:
- {at: 90s, kubectl: scale sts/nats --replicas=1 -n shop}
