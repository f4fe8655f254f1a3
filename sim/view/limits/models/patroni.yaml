# One empty disk is recorded; the rest is played in conformance/servers/patroni.
covers: [one-empty, all-empty, second-bootstrap, new-addresses, dns-timeout]
lacks:
  no-such-name:
    real: does not start PostgreSQL until the name of its store resolves; one that runs keeps the address that it has
    source: https://github.com/patroni/patroni/blob/master/patroni/dcs/etcd.py
  keeper-empty:
    real: may reject an etcd that has begun again with a lower Raft term, and stay read-only until Patroni restarts
    source: https://github.com/patroni/patroni/blob/master/patroni/dcs/etcd.py
  disk-full:
    real: may shut PostgreSQL down when it cannot write its WAL, and need room before it starts again
    source: https://www.postgresql.org/docs/current/diskusage.html#DISK-FULL
  downgrade:
    real: does not start on the data of another major version of PostgreSQL
    source: https://www.postgresql.org/docs/current/upgrading.html
