# conformance/servers/galera plays these on MariaDB 10.11. Galera has no keeper.
covers: [one-empty, all-empty, keeper-empty, second-bootstrap, new-addresses, no-such-name]
lacks:
  disk-full:
    real: leaves the cluster when it cannot apply a write, keeps running, and stays out until it is restarted, even when space is back
    source: "codership/galera: galera/src/replicator_smm.cpp, process_apply_error"
  downgrade:
    real: may refuse to start on the files of a newer major version
    source: https://mariadb.com/kb/en/downgrading-between-major-versions-of-mariadb/
