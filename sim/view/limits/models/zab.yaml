covers:
- keeper-empty # it has none
# conformance/servers/zookeeper plays these on real servers.
- one-empty
- all-empty
- second-bootstrap
- new-addresses
- no-such-name # a server looks a name up again when a connection fails (apache/zookeeper: QuorumPeer.java, recreateSocketAddresses)
lacks:
  disk-full:
    real: may leave a broken log file behind, and then not start even when there is room again
    source: https://issues.apache.org/jira/browse/ZOOKEEPER-1621
