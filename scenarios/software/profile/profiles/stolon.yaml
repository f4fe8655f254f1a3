name: Stolon
recognise:
  images: [stolon]
  commands: [stolon-keeper]
config:
- {flags: long}
settings:
  listen: {type: list, is: "variable('STKEEPER_PG_LISTEN_ADDRESS') != '' ? variable('STKEEPER_PG_LISTEN_ADDRESS') : get('pg-listen-address') != '' ? get('pg-listen-address') : '*'"}
  port: {keys: [pg-port], default: 5432}
  dataDir: {keys: [data-dir], default: /stolon-data, is: "variable('STKEEPER_DATA_DIR')"}
modes:
- name: keepers
  shape: operated
  registers: true
  but: "someone is assumed to have created the cluster (stolonctl init); a failover can lose the last writes without synchronousReplication: true"
  source: "sorintlab/stolon: doc/cluster_spec.md"
probes:
  early: [port] # it answers "the database system is starting up"
  source: "postgres/postgres: src/backend/tcop/backend_startup.c; measured with 18.6"
  checks:
  - runs: [pg_isready]
    with: \s-[Udhpt](\s+-\S+\s+[^-\s]|$)
    never: true
    says: gives an option of pg_isready no value
    why: pg_isready then rejects its arguments and always fails.
    source: measured with PostgreSQL 15
  - runs: [pg_isready]
    succeeds: late
    pings: true
    forgiving: true
    why: pg_isready succeeds anyway, but PostgreSQL logs an error every time.
    source: https://www.postgresql.org/docs/current/app-pg-isready.html
  offers: [{for: readiness, script: "pg_isready -h 127.0.0.1 -U ${POSTGRES_USER:-postgres}", anyLogin: true}]
needs:
  disk: [{bytes: "quantity('1Gi')", by: max_wal_size, for: the write-ahead log}]
