name: TiDB
recognise:
  images: [tidb]
  commands: [tidb-server]
config:
- {flags: long}
settings:
  port: {type: port, default: 4000, is: "4000"}
modes:
- {name: gateway, shape: gateway}
