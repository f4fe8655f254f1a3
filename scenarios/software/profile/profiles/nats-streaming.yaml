name: NATS Streaming
recognise:
  images: [nats-streaming]
  commands: [nats-streaming-server]
images:
- {name: official, match: [library/nats-streaming]}
config:
- {fileIn: [stan_config, sc], format: braces}
- {flags: long}
settings:
  port: {keys: [port, p], default: 4222}
  peers: {keys: [cluster_peers, streaming.cluster.peers, cluster.peers], type: list}
  founders: {type: int, is: "size(peers) > 0 && replicas > 1 ? replicas / 2 + 1 : 0"}
  detection: {keys: [raft_heartbeat_timeout, streaming.cluster.raft_heartbeat_timeout], type: duration, default: 2s}
modes:
- name: clustered
  when: isSet('clustered', 'cluster_node_id', 'streaming.cluster', 'cluster.node_id')
  shape: quorum
  source: "nats-io/nats-streaming-server: server/clustering.go"
  examples: [{args: [-clustered]}]
- {name: separate, shape: separate}
