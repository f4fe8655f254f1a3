title: An index has more copies than there are nodes
manifests: [secured.yaml]
runs: {db: opensearch}
for: 5m
steps:
- {at: 100s, admin: {target: shop/db-0, command: 'PUT docs/_settings {"number_of_replicas": 3}'}}
