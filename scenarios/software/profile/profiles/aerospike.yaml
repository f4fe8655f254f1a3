name: Aerospike
recognise:
  images: [aerospike-server, aerospike-server-enterprise]
  commands: [asd]
config:
- {flags: long}
settings:
  port: {type: port, default: 3000, is: "3000"}
  dataDir: {default: /opt/aerospike/data, is: "''"}
modes:
- {name: partitions, shape: partitions}
