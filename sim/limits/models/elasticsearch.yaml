# From elastic/elasticsearch: ClusterBootstrapService.java, JoinValidationService.java, NodeMetadata.java and SeedHostsResolver.java. They were
# not played on real nodes.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, downgrade]
lacks:
  disk-full:
    real: blocks the writes to every index with a copy on that node until there is room, while the simulated node exits and others take over
    source: https://www.elastic.co/guide/en/elasticsearch/reference/current/fix-watermark-errors.html
