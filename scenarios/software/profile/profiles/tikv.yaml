name: TiKV
recognise:
  images: [tikv]
  commands: [tikv-server]
config:
- {flags: long}
settings:
  port: {type: port, default: 20160, is: "20160"}
  dataDir: {keys: [data-dir], default: /var/lib/tikv, is: "''"}
modes:
- {name: ranges, shape: ranges, registers: true}
