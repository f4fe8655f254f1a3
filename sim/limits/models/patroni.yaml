# Empty disks and new addresses are recorded, or played in conformance/servers/patroni. A second bootstrap follows patroni/ha.py, _run_cycle.
# Members look each other up only if their connect_address is a name.
covers: [one-empty, all-empty, second-bootstrap, new-addresses, no-such-name, dns-timeout]
lacks:
  keeper-empty:
    real: may reject an etcd that has begun again with a lower Raft term, and stay read-only until Patroni restarts
    source: https://github.com/patroni/patroni/blob/master/patroni/dcs/etcd.py
  disk-full:
    real: may shut PostgreSQL down when it cannot write its WAL, and need room before it starts again
    source: https://www.postgresql.org/docs/current/diskusage.html#DISK-FULL
  downgrade:
    real: does not start on the data of another major version of PostgreSQL
    source: https://www.postgresql.org/docs/current/upgrading.html
