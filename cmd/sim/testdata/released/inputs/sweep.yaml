for: 1m
manifests: [before.yaml]
runs: {db: raft}
clients: [{name: writer, writes: db, from: 20s, rate: 1}]
steps: [{at: 30s, kill: db-0}]
