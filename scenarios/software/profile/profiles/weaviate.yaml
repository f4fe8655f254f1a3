name: Weaviate
recognise:
  images: [weaviate]
  commands: [weaviate]
  variables: [CLUSTER_GOSSIP_BIND_PORT]
config:
- {flags: long}
settings:
  port: {type: port, default: 8080, is: "8080"}
  dataDir: {default: /var/lib/weaviate, is: "hasVariable('PERSISTENCE_DATA_PATH') ? variable('PERSISTENCE_DATA_PATH') : ''"}
  peers: {type: list, is: "variable('CLUSTER_JOIN')"}
modes:
- {name: ring, shape: ring}
