# conformance/servers/galera plays these on MariaDB 10.11. Galera has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name]
lacks:
  dns-timeout:
    real: looks its peers up only when it starts, and then waits for each lookup
    source: "codership/galera: gcomm/src/gmcast.cpp"
  disk-full:
    real: may leave the cluster and keep running, or hold up the writes of all members
    source: https://galeracluster.com/library/documentation/flow-control.html
  downgrade:
    real: may refuse to start on the files of a newer major version
    source: https://mariadb.com/kb/en/downgrading-between-major-versions-of-mariadb/
