title: A node with the only copy of a shard is removed
manifests: [secured.yaml]
runs: {db: {process: opensearch, parts: 3, copies: 1}}
for: 5m
steps:
- {at: 100s, kubectl: scale sts/db --replicas=2 -n shop}
