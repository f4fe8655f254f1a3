name: Pulsar's ZooKeeper
recognise:
  commands: [pulsar zookeeper, pulsar configuration-store]
config:
- {flags: long}
settings:
  imageUser: {type: int, is: "imageName == 'apachepulsar/pulsar' && !before('2.10') ? 10000 : 0", source: "apache/pulsar-helm-chart: README.md"}
  port: {keys: [clientPort, client.port, port], default: 2181}
  dataDir:
    keys: [dataDir, data.dir]
    default: /pulsar/data/zookeeper
    is: >-
      image == 'bitnami' ? '/bitnami/zookeeper' : imageName in ['confluentinc/cp-zookeeper', 'strimzi/kafka'] ? '/var/lib/zookeeper' :
      imageName == 'library/zookeeper' ? '/data' : ''
    source: "31z4/zookeeper-docker: 3.8.0/Dockerfile"
  peers:
    type: list
    is: >-
      (keys('server').filter(k, k.matches('^[0-9]+$')).map(k, get('server.' + k)) +
      get('servers').replace(';', ' ').replace(',', ' ').split(' ').filter(s, s.matches('[a-z…]|:') && !s.matches('^server[.][^0-9…]')))
  admits: {type: bool, is: "size(peers) > 1 || get('servers').matches('^[0-9]+$') || peers.exists(p, p.contains('…'))"}
  declaredMembers: {type: int, is: "variable('ZOO_REPLICAS', 'ZOOKEEPER_REPLICAS', 'ZK_REPLICAS')"}
  founders: {type: int, is: "replicas > 1 ? replicas / 2 + 1 : 0"}
  votes:
    type: int
    is: "isSet('weight.' + string(ordinal + 1)) ? get('weight.' + string(ordinal + 1)) : '1'"
    source: "apache/zookeeper: zookeeperAdmin.md, weight.x"
  standsAlone:
    type: bool
    is: size(peers) < 2 && get('standaloneEnabled', 'standalone.enabled') != 'false'
    source: "apache/zookeeper: QuorumPeerConfig.java, isDistributed"
  moreMembers: {is: "size(peers) == 1 ? 'add more to its server list first' : ''"}
  heedNewMembers: {is: "'Add one member at a time: two empty members outvote the one with the data.'", source: "https://github.com/bitnami/charts/issues/32542"}
  needsLogAfterStop: {type: bool, is: "true", source: "apache/zookeeper: ZooKeeperServer.java, shutdown"}
traits: {syncs: true, source: "apache/zookeeper: zookeeperAdmin.md, forceSync"}
modes:
- name: standalone
  when: imageName == 'library/zookeeper' && size(across('peers')) == 0 && !isSet('servers') && !touches('zoo.cfg')
  shape: separate
  mistake: each starts without a server list and runs standalone
  instead: list all of them in ZOO_SERVERS
  source: "31z4/zookeeper-docker: docker-entrypoint.sh"
- {name: ensemble, shape: quorum, model: zookeeper}
probes: {early: [port]}
