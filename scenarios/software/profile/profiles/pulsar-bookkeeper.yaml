name: Pulsar's BookKeeper
recognise:
  commands: [pulsar bookie]
config:
- {flags: long}
settings:
  imageUser: {type: int, is: "imageName == 'apachepulsar/pulsar' && !before('2.10') ? 10000 : 0", source: "apache/pulsar-helm-chart: README.md"}
  port: {type: port, default: 3181, is: "3181"}
  dataDir: {default: /pulsar/data/bookkeeper, is: "''", source: "apache/pulsar: conf/bookkeeper.conf"}
modes:
- {name: bookies, shape: ring, model: "bookkeeper", but: "each entry is assumed to have two copies, Pulsar's default"}
needs:
  java: [PULSAR_MEM, BOOKIE_MEM]
  servers:
  - name: the metadata store
    at: "{{variable('metadataStoreUrl', 'metadataServiceUri', 'zookeeperServers', 'zkServers', 'BK_metadataServiceUri', 'BK_zkServers')}}"
