name: Memgraph
recognise:
  images: [memgraph, memgraph-mage]
  commands: [memgraph]
config:
- {flags: long}
settings:
  port: {type: port, default: 7687, is: "7687"}
  dataDir: {keys: [data-directory], default: /var/lib/memgraph, is: "''"}
modes:
- {name: separate, shape: separate}
