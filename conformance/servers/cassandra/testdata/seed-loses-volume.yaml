title: The only seed loses its volume
manifests: [one-seed.yaml]
runs: {cassandra: {process: cassandra, data: 1Mi}}
for: 6m
steps:
- {at: 3m, kubectl: delete pvc data-cassandra-0 --wait=false -n shop}
- {at: 181s, kubectl: delete pod cassandra-0 -n shop}
