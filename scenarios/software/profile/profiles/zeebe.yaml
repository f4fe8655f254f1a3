name: Zeebe
recognise:
  images: [zeebe]
  variables: [ZEEBE_BROKER_*]
images:
- {name: official, match: [camunda/zeebe]}
config:
- {flags: long}
settings:
  port: {type: port, default: 26500, is: "26500"}
  dataDir: {default: /usr/local/zeebe/data, is: "image == 'official' ? '/usr/local/zeebe/data' : ''"}
  peers: {type: list, is: "variable('ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS')"}
modes:
- {name: partitions, shape: partitions}
