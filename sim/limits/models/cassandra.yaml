# conformance/servers/cassandra plays empty and full disks and new addresses. The rest follows apache/cassandra: gms/Gossiper.java and
# locator/SimpleSeedProvider.java, where a lookup without an answer fails as a denied one does. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: exits if it finds SSTables in a format that it cannot read
    source: https://github.com/apache/cassandra/blob/cassandra-5.0/src/java/org/apache/cassandra/service/StartupChecks.java
