name: Zeebe
recognise:
  images: [zeebe]
  variables: [ZEEBE_BROKER_*]
images:
- {name: official, match: [camunda/zeebe]}
config:
- aliases: {ZEEBE_BROKER_DATA_DIRECTORY: zeebe.broker.data.directory}
  source: "Camunda documentation, broker configuration"
- {flags: long}
settings:
  port: {type: port, default: 26500, is: "26500"}
  dataDir:
    keys: [zeebe.broker.data.directory]
    default: /usr/local/zeebe/data
    is: "image == 'official' ? '/usr/local/zeebe/data' : ''"
  peers: {type: list, is: "variable('ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS')"}
modes:
- {name: partitions, shape: partitions}
