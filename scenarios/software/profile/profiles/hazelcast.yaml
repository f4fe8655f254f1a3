name: Hazelcast
recognise:
  images: [hazelcast, hazelcast-enterprise]
config:
- {flags: long}
settings:
  port: {type: port, default: 5701, is: "5701"}
modes:
- {name: stateless, shape: stateless, what: "share the data in memory and keep nothing on disk"}
