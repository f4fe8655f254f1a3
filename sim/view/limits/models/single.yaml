# A server without peers has no keeper, no cluster to bootstrap, and no name or address of another to find. Without its files it starts empty.
# On a full disk the model exits until there is room, which is no better than refusing writes.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  read-only:
    real: may not exit as the model does, but stay up and pass its probes while requests fail, until somebody deletes its pod
    source: https://github.com/bitnami/charts/issues/13693
