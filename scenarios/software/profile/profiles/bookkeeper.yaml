name: BookKeeper
recognise:
  images: [bookkeeper]
  commands: [bookkeeper]
  variables: [BK_*]
config:
- {flags: long}
settings:
  port: {type: port, default: 3181, is: "3181"}
modes:
- {name: bookies, shape: ring, model: "bookkeeper", but: "each entry is assumed to have two copies, Pulsar's default"}
needs:
  java: [PULSAR_MEM, BOOKIE_MEM]
  servers:
  - name: the metadata store
    at: "{{variable('metadataStoreUrl', 'metadataServiceUri', 'zookeeperServers', 'zkServers', 'BK_metadataServiceUri', 'BK_zkServers')}}"
