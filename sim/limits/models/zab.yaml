# conformance/servers/zookeeper plays these on real servers. ZooKeeper has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, disk-full]
