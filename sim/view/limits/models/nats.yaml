# conformance/servers/nats plays these on real servers. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: may rebuild the state of its streams, and takes those offline that use features of the newer version
    source: https://docs.nats.io/release-notes/whats_new/whats_new_212
