name: Typesense
recognise:
  images: [typesense]
  commands: [typesense-server]
config:
- aliases: {TYPESENSE_DATA_DIR: data-dir}
  source: "Typesense documentation, server configuration"
- {flags: long}
settings:
  port: {type: port, default: 8108, is: "8108"}
  dataDir: {keys: [data-dir], is: "''"}
  peers: {keys: [nodes], type: list}
modes:
- {name: quorum, shape: quorum}
