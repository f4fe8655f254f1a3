name: Pulsar
recognise:
  commands: [pulsar standalone]
images:
- {name: official, match: [apachepulsar/pulsar, apachepulsar/pulsar-all]}
config:
- {flags: long}
settings:
  imageUser: {type: int, is: "imageName == 'apachepulsar/pulsar' && !before('2.10') ? 10000 : 0", source: "apache/pulsar-helm-chart: README.md"}
  port: {type: port, default: 6650, is: "6650"}
  dataDir: {default: /pulsar/data, is: "image == 'official' ? '/pulsar/data' : ''"}
modes:
- name: several
  when: "true"
  shape: separate
  mistake: "each is a whole cluster (standalone)"
  instead: "run ZooKeeper, bookies and brokers in separate sets"
- {name: separate, shape: separate}
