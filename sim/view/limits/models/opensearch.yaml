# conformance/servers/opensearch plays these on real nodes. Its keeper is the set of the cluster managers.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, downgrade]
lacks:
  disk-full:
    real: blocks the writes to every index with a copy on that node until there is room, while the simulated node exits and others take over
    source: https://docs.opensearch.org/latest/install-and-configure/configuring-opensearch/cluster-settings/
