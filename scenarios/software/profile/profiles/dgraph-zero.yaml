name: Dgraph Zero
recognise:
  commands: [dgraph zero]
images:
- {name: official, match: [dgraph/dgraph]}
config:
- {flags: long}
settings:
  port: {type: port, default: 5080, is: "5080"}
  dataDir: {default: /dgraph, is: "''"}
  peers: {keys: [peer], type: list}
  copies: {keys: [replicas], default: 1, source: "dgraph-io/dgraph: dgraph/cmd/zero/run.go"}
modes:
- {name: quorum, shape: quorum}
