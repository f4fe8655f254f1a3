name: SeaweedFS's filer
recognise:
  commands: [weed filer]
  images: [seaweedfs]
  alsoCommands: [(entrypoint) filer]
images:
- {name: official, match: [chrislusf/seaweedfs]}
config:
- {flags: long}
settings:
  port: {keys: [port], type: port, default: 8888}
  dataDir: {default: /data, is: "image == 'official' ? '/data' : ''", source: "seaweedfs/seaweedfs: docker/filer.toml"}
modes:
- {name: stored-elsewhere, shape: gateway, when: "['mysql', 'mysql2', 'postgres', 'postgres2', 'redis2', 'redis3', 'cassandra', 'mongodb', 'etcd', 'elastic7', 'tikv', 'ydb'].exists(s, get(s + '.enabled') == 'true' || variable('WEED_' + s.upperAscii() + '_ENABLED') == 'true')", source: "seaweedfs/seaweedfs: weed/command/scaffold/filer.toml"}
- {name: filers, shape: ring, registers: true, what: "share their file metadata"}
