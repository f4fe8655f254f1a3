name: SeaweedFS's master
recognise:
  commands: [weed master]
  images: [seaweedfs]
  alsoCommands: [(entrypoint) master]
images:
- {name: official, match: [chrislusf/seaweedfs]}
config:
- {flags: long}
settings:
  port: {keys: [port], type: port, default: 9333}
  peers: {keys: [peers], type: list}
  founders: {type: int, is: "replicas > 1 ? replicas / 2 + 1 : 0"}
modes:
- name: no-peers
  when: "size(across('peers')) == 0"
  shape: separate
  mistake: "each starts without -peers and is a standalone master"
  instead: "list all of them in -peers"
  source: "seaweedfs/seaweedfs: weed/command/master.go, checkPeers"
- {name: quorum, shape: quorum}
probes: {quick: true}
