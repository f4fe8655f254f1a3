name: Dragonfly
recognise:
  images: [dragonfly]
  commands: [dragonfly]
config:
- {flags: long}
settings:
  port: {keys: [port], type: port, default: 6379, source: "dragonflydb/dragonfly: ABSL_FLAG port"}
  dataDir: {keys: [dir], default: /data, is: "''"}
modes:
- {name: separate, shape: separate}
