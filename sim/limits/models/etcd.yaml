# Empty disks, a full one, new addresses and missing names are played in conformance/servers/etcd. A second bootstrap follows
# server/etcdserver/bootstrap.go.
# On a full disk the model exits at its first write; a real member lasts until its preallocated log is used up. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  downgrade:
    real: exits on the data of a newer minor version, unless the cluster was downgraded first
    source: https://etcd.io/docs/v3.6/downgrades/
