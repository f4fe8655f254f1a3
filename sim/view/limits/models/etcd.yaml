# Empty disks, a full one, new addresses and missing names are played in conformance/servers/etcd.
# On a full disk the model exits at its first write; a real member lasts until its preallocated log is used up. It has no keeper.
covers: [one-empty, all-empty, keeper-empty, new-addresses, no-such-name, dns-timeout, disk-full]
lacks:
  # Played there, too. The member with the data came back and did not serve; the model's does.
  second-bootstrap:
    real: gives the new, empty cluster the ID of the old one, so a member with the old data may join it and then not serve, or serve other data
    source: https://github.com/etcd-io/etcd/blob/main/server/etcdserver/bootstrap.go
  downgrade:
    real: exits on the data of a newer minor version, unless the cluster was downgraded first
    source: https://etcd.io/docs/v3.6/downgrades/
