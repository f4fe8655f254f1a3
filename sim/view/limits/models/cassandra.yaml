# conformance/servers/cassandra plays these on real servers. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: exits if it finds SSTables in a format that it cannot read
    source: https://github.com/apache/cassandra/blob/cassandra-5.0/src/java/org/apache/cassandra/service/StartupChecks.java
