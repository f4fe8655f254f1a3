name: SeaweedFS's volume server
recognise:
  commands: [weed volume]
  images: [seaweedfs]
  alsoCommands: [(entrypoint) volume]
images:
- {name: official, match: [chrislusf/seaweedfs]}
config:
- {flags: long}
settings:
  port: {keys: [port], type: port, default: 8080}
  dataDir: {keys: [dir], default: /data, is: "image == 'official' ? '/data' : ''", source: "seaweedfs/seaweedfs: docker/entrypoint.sh"}
  moreCopies: {is: "'with -defaultReplication=001 on the master: otherwise each file has one copy and goes down with its server'"}
modes:
- {name: volumes, shape: ring, registers: true, what: "shard the data, with as many copies as the master's -defaultReplication"}
pitfalls:
- id: room-unused
  when: "!entrypoint && !isSet('max')"
  says: a volume server holds at most 8 volumes by default, and each new bucket uses up to 7 of them
  hint: -max=0 here and -volumeSizeLimitMB=1024 on the master, as in the image's own script
  source: "seaweedfs/seaweedfs: weed/command/volume.go, -max; weed/topology/volume_growth.go"
  examples:
    fires: [{command: [weed, volume]}]
    silent: [{command: [weed, volume, -max=0]}]
