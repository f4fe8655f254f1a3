covers:
- one-empty # recorded
- keeper-empty # conformance/servers/kafka plays it with ZooKeeper and with a controller
- all-empty # the image formats empty disks, and they are a new cluster (apache/kafka: docker/jvm/launch)
- new-addresses # voters and brokers are known by their names (apache/kafka: QuorumConfig.java, advertised.listeners)
- disk-full # a broker exits when its last log directory fails (apache/kafka: LogManager.scala, handleLogDirFailure)
lacks:
  second-bootstrap:
    real: refuses a node whose disk was formatted with another cluster id
    source: https://kafka.apache.org/documentation/#kraft_storage
  no-such-name: &names
    real: reaches a broker only by its advertised name, so that broker's partitions may fail while it still counts as alive
    source: https://kafka.apache.org/documentation/#brokerconfigs_advertised.listeners
  dns-timeout: *names
  downgrade:
    real: does not start if the cluster's metadata.version is newer than it knows
    source: https://kafka.apache.org/documentation/#upgrade
