name: SeaweedFS
recognise:
  images: [seaweedfs]
  commands: [weed]
images:
- {name: official, match: [chrislusf/seaweedfs]}
config:
- {flags: long}
settings:
  port: {type: port, default: 9333, is: "9333"}
  peers: {keys: [peers, master.peers], type: list}
  moreCopies: {is: "'with -defaultReplication=001 on the master: otherwise each file has one copy and goes down with its server'"}
modes:
- name: no-peers
  when: "size(across('peers')) == 0"
  shape: separate
  mistake: "each starts without -peers and is a standalone master"
  instead: "list all of them in -peers"
  source: "seaweedfs/seaweedfs: weed/command/master.go, checkPeers"
- {name: volumes, shape: ring, registers: true, what: "shard the data, with as many copies as the master's -defaultReplication"}
