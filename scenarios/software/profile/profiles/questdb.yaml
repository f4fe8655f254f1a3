name: QuestDB
recognise:
  images: [questdb]
images:
- {name: official, match: [questdb/questdb]}
config:
- aliases: {QDB_CAIRO_ROOT: cairo.root}
  source: "QuestDB documentation, configuration"
- {flags: long}
settings:
  port: {type: port, default: 8812, is: "8812"}
  dataDir:
    keys: [cairo.root]
    default: /var/lib/questdb
    is: "image == 'official' ? '/var/lib/questdb' : ''"
    source: "questdb/questdb: core/Dockerfile"
modes:
- {name: separate, shape: separate}
