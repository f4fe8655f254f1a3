# conformance/servers/cassandra plays these on the server. It has no keeper. A lookup without an answer fails as a denied one does
# (apache/cassandra: locator/SimpleSeedProvider.java).
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: exits if it finds SSTables in a format that it cannot read
    source: https://github.com/apache/cassandra/blob/cassandra-5.0/src/java/org/apache/cassandra/service/StartupChecks.java
