name: rqlite
recognise:
  images: [rqlite]
  commands: [rqlited]
images:
- {name: official, match: [rqlite/rqlite]}
config:
- {flags: long}
settings:
  port: {type: port, default: 4001, is: "4001"}
  dataDir: {default: /rqlite/file, is: "''", source: "rqlite/rqlite: Dockerfile"}
  peers: {keys: [join, disco-mode], type: list}
  founders: {type: int, is: "replicas > 1 ? replicas / 2 + 1 : 0"}
  detection: {keys: [raft-timeout], type: duration, default: 1s, source: "rqlite/rqlite: cmd/rqlited/flags.go"}
traits: {peersFile: true}
modes:
- {name: quorum, shape: quorum}
probes:
  checks: [{path: ^/readyz, unless: noleader, needs: leader, source: "https://rqlite.io/docs/guides/monitoring-rqlite/"}]
