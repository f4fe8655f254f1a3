name: QuestDB
recognise:
  images: [questdb]
images:
- {name: official, match: [questdb/questdb]}
config:
- {flags: long}
settings:
  port: {type: port, default: 8812, is: "8812"}
  dataDir: {default: /var/lib/questdb, is: "image == 'official' ? '/var/lib/questdb' : ''", source: "questdb/questdb: core/Dockerfile"}
modes:
- {name: separate, shape: separate}
