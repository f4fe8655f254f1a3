name: Redpanda
recognise:
  images: [redpanda]
  commands: [redpanda, rpk redpanda]
images:
- {name: official, match: [redpandadata/redpanda, vectorized/redpanda]}
config:
- {files: [/etc/redpanda/redpanda.yaml], format: yaml}
- {flags: long, pairs: [--set]}
settings:
  keptFree: {keys: [storage_min_free_bytes, redpanda.storage_min_free_bytes], type: bytes, default: 5Gi, source: "redpanda-data/redpanda: src/v/config/configuration.cc"}
  ownSettings: {type: list, is: "same('node-id') ? ['--node-id'] : []"}
  port: {type: port, default: 9092, is: "9092"}
  dataDir: {keys: [redpanda.data_directory], default: /var/lib/redpanda/data, is: "image == 'official' ? '/var/lib/redpanda/data' : ''"}
  peers: {keys: [seeds, redpanda.seed_servers.host.address], type: list}
modes:
- name: no-seeds
  when: "image == 'official' && size(across('peers')) == 0 && !isSet('redpanda.seed_servers', 'config') && !touches('redpanda.yaml') && !runs('rpk config')"
  shape: separate
  mistake: "each starts without seed servers and bootstraps its own cluster"
  instead: "give all of them the same pods in --seeds and set empty_seed_starts_cluster: false"
  source: "redpanda-data/redpanda: src/v/config/node_config.cc"
  examples: [{replicas: 3, args: [redpanda, start]}]
- {name: partitions, shape: partitions}
needs:
  memory:
  - bytes: quantity(get('memory'))
    by: --memory
    why: It does not start if it is configured to use more memory than its container allows.
    source: "scylladb/seastar: src/core/resource.cc, calculate_memory"
  disk:
  - when: get('redpanda.developer_mode') != 'true' && get('mode') != 'dev-container' # where it is next to nothing
    bytes: keptFree
    by: storage_min_free_bytes
    why: "The volume never has that much free space: Redpanda refuses every write from the start."
    source: "redpanda-data/redpanda: src/go/rpk/pkg/cli/redpanda/start.go, setContainerModeCfgFields"
pitfalls:
- id: does-not-start
  name: one-id
  when: replicas > 1 && shape != 'separate' && same('node-id')
  says: all brokers have the same --node-id, but each broker in a cluster needs its own ID
  fix: {node-id: ""}
  source: "redpanda-data/redpanda: src/v/cluster/members_manager.cc, try_register_node_id"
  examples:
    fires: [{replicas: 3, args: [redpanda, start, --node-id=0, "--seeds=db-0.db:33145"]}]
    silent: [{replicas: 3, args: [redpanda, start, "--seeds=db-0.db:33145"]}]
- id: loses-writes
  name: developer-mode
  when: get('redpanda.developer_mode') == 'true' || get('mode') == 'dev-container' || get('unsafe-bypass-fsync') == 'true'
  says: in developer mode, Redpanda does not wait for writes to reach the disk
  why: When its node loses power, acknowledged records are lost and the rest can be corrupted.
  hint: "developer_mode: false, and neither --mode dev-container nor --unsafe-bypass-fsync"
  source: "redpanda-data/redpanda: src/go/rpk/pkg/cli/redpanda/start.go, setContainerModeFlags"
  examples:
    fires: [{args: [redpanda, start, --mode, dev-container]}]
    silent: [{args: [redpanda, start, --unsafe-bypass-fsync=false]}]
- id: one-copy
  name: topics
  when: >-
    replicas > 2 && shape != 'separate' && get('default_topic_replications', 'redpanda.default_topic_replications') in ['', '1'] &&
    !runs('rpk cluster config') && !fileText('/etc/redpanda/.bootstrap.yaml').matches('default_topic_replications: *[2-9]')
  says: a new topic has one copy unless its creator asks for more
  hint: set the cluster property default_topic_replications to 3
  source: "redpanda-data/redpanda: src/v/config/configuration.cc, default_topic_replications"
  examples:
    fires: [{replicas: 3, args: [redpanda, start, "--seeds=db-0.db:33145"]}]
    silent: [{replicas: 3, args: [redpanda, start, "--seeds=db-0.db:33145", --set, redpanda.default_topic_replications=3]}]
