name: PD
recognise:
  images: [pingcap/pd]
  commands: [pd-server]
config:
- {flags: long}
settings:
  port: {type: port, default: 2379, is: "2379"}
  dataDir: {keys: [data-dir], default: /var/lib/pd, is: "''"}
  peers: {keys: [initial-cluster, join], type: list}
modes:
- {name: quorum, shape: quorum}
