name: SeaweedFS's gateway
recognise:
  commands: [weed s3, weed webdav, weed iam]
  images: [seaweedfs]
  alsoCommands: [(entrypoint) s3]
config:
- {flags: long}
settings:
  port: {type: port, default: 8333, is: "8333"}
modes:
- {name: gateway, shape: gateway}
