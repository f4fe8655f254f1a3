# An empty disk is in the recording. The rest follows apache/cassandra: gms/Gossiper.java, locator/SimpleSeedProvider.java (where a lookup
# without an answer fails as a denied one does) and db/commitlog/CommitLog.java. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: exits if it finds SSTables in a format that it cannot read
    source: https://github.com/apache/cassandra/blob/cassandra-5.0/src/java/org/apache/cassandra/service/StartupChecks.java
