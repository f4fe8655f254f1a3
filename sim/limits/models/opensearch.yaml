# conformance/servers/opensearch plays these on real nodes; its keeper is the set of the cluster managers. Only discovery looks up names, so a
# lookup without an answer delays no more than one that fails.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, downgrade]
lacks:
  disk-full:
    real: blocks the writes to every index with a copy on that node until there is room, while the simulated node exits and others take over
    source: https://docs.opensearch.org/latest/install-and-configure/configuring-opensearch/cluster-settings/
