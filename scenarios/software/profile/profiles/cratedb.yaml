name: CrateDB
recognise:
  images: [crate]
  commands: [crate]
images:
- {name: official, match: [library/crate, crate/crate]}
config:
- {flags: long}
settings:
  port: {type: port, default: 4200, is: "4200"}
  dataDir:
    default: /data
    is: "isSet('Cpath.data') ? get('Cpath.data').split(',')[0] : image == 'official' ? '/data' : ''"
    source: "crate/docker-crate: Dockerfile.j2"
  peers: {keys: [Cdiscovery.seed_hosts], type: list}
modes:
- {name: partitions, shape: partitions}
