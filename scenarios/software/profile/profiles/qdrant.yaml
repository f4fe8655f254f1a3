name: Qdrant
recognise:
  images: [qdrant]
  commands: [qdrant]
  variables: [QDRANT__CLUSTER__*]
images:
- {name: official, match: [qdrant/qdrant]}
config:
- {files: [/qdrant/config/*.yaml], format: yaml}
- {variables: QDRANT__}
- {flags: long}
settings:
  port: {keys: [service.http_port], type: port, default: 6333}
  dataDir: {keys: [storage.storage_path], default: /qdrant/storage, is: "image == 'official' ? '/qdrant/storage' : ''"}
  peers: {keys: [bootstrap], type: list}
modes:
- name: standalone
  when: "!(get('cluster.enabled') in ['true', '1']) && !isSet('config-path')"
  shape: separate
  mistake: "without cluster.enabled, each runs standalone"
  instead: "set QDRANT__CLUSTER__ENABLED=true, start the first with --uri and the others with --bootstrap"
  source: "qdrant/qdrant: config/config.yaml"
  examples: [{replicas: 3}]
- {name: partitions, shape: partitions}
