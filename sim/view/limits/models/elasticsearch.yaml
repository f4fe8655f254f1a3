# The model is that of OpenSearch, on which conformance/servers/opensearch plays these; no Elasticsearch runs there. It has the same rules in
# elastic/elasticsearch: ClusterBootstrapService.java, JoinValidationService.java, NodeMetadata.java and SeedHostsResolver.java.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, downgrade]
lacks:
  disk-full:
    real: blocks the writes to every index with a copy on that node until there is room, while the simulated node exits and others take over
    source: https://www.elastic.co/guide/en/elasticsearch/reference/current/fix-watermark-errors.html
