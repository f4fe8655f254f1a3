name: RethinkDB
recognise:
  images: [rethinkdb, rethinkdb-kubernetes]
  commands: [rethinkdb]
images:
- {name: official, match: [library/rethinkdb]}
config:
- {flags: long}
settings:
  port: {type: port, default: 28015, is: "28015"}
  dataDir: {keys: [directory], default: /data, is: "image == 'official' ? '/data' : ''"}
  peers: {keys: [join], type: list}
modes:
- {name: partitions, shape: partitions, but: "this holds for tables with three replicas: a new table has one and goes down with it"}
