name: Dgraph
recognise:
  images: [dgraph]
  commands: [dgraph]
images:
- {name: official, match: [dgraph/dgraph]}
config:
- {flags: long}
settings:
  port: {default: 8080}
  dataDir: {default: /dgraph, is: "''"}
  peers: {keys: [zero, z], type: list}
  copies: {type: int, is: "linked('dgraph-zero', 'copies')[?0].orValue('1')"}
modes:
- {name: one-group, when: copies >= 3 && copies >= replicas, shape: quorum, what: "each hold all data (Dgraph Zero's --replicas) and commit each write to a majority"}
- {name: groups, when: copies >= 3, shape: partitions, what: "shard the data, with one leader per shard and as many copies as Dgraph Zero's --replicas"}
- {name: shards, shape: partitions, but: "this holds if Dgraph Zero is started with --replicas 3: otherwise each shard has one copy and goes down with it"}
