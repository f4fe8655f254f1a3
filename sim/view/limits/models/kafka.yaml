# conformance/servers/kafka plays these on real servers. If only a majority of the controllers start empty, or one of a dynamic quorum, the
# model says by itself that it does not know what follows.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, disk-full]
lacks:
  no-such-name: &names
    real: reaches a broker only by its advertised name, so that broker's partitions may fail while it still counts as alive
    source: https://kafka.apache.org/documentation/#brokerconfigs_advertised.listeners
  dns-timeout: *names
  downgrade:
    real: does not start if the cluster's metadata.version is newer than it knows
    source: https://kafka.apache.org/documentation/#upgrade
