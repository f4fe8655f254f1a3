name: Pulsar's broker
recognise:
  images: [pulsar, pulsar-all]
  commands: [pulsar broker, pulsar proxy, pulsar websocket]
config:
- {flags: long}
settings:
  imageUser: {type: int, is: "imageName == 'apachepulsar/pulsar' && !before('2.10') ? 10000 : 0", source: "apache/pulsar-helm-chart: README.md"}
  port: {type: port, default: 6650, is: "6650"}
modes:
- {name: gateway, shape: gateway}
needs:
  java: [PULSAR_MEM, BOOKIE_MEM]
  servers:
  - name: the metadata store
    at: "{{variable('metadataStoreUrl', 'metadataServiceUri', 'zookeeperServers', 'zkServers', 'BK_metadataServiceUri', 'BK_zkServers')}}"
