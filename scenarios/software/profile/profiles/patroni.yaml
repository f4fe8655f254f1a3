name: PostgreSQL with Patroni
recognise:
  images: [spilo, spilo-14, spilo-15, spilo-16, spilo-17, patroni, crunchy-postgres]
  commands: [patroni]
  variables: [PATRONI_*]
images:
- {name: official, match: [zalando/spilo*]}
config:
- {fileIn: [operand], format: yaml}
- {textIn: PATRONI_CONFIGURATION, format: yaml}
- {textIn: SPILO_CONFIGURATION, format: yaml, entrypoint: true}
- {variables: PATRONI_}
- {flags: long}
- aliases:
    ETCD_HOST: etcd.host
    ETCD_HOSTS: etcd.hosts
    ETCD_DISCOVERY_DOMAIN: etcd.discovery_srv
    ETCD3_HOST: etcd3.host
    ETCD3_HOSTS: etcd3.hosts
    CONSUL_HOST: consul.host
    ZOOKEEPER_HOSTS: zookeeper.hosts
    EXHIBITOR_HOSTS: exhibitor.hosts
  entrypoint: true
  source: "zalando/spilo: postgres-appliance/scripts/configure_spilo.py, get_dcs_config"
settings:
  lockOutside:
    type: bool
    is: >-
      isSet('etcd', 'etcd3', 'consul', 'zookeeper', 'exhibitor') ||
      hasVariable('PATRONI_ETCD*', 'PATRONI_CONSUL_*', 'PATRONI_ZOOKEEPER_*', 'ETCD_HOST*', 'ETCD3_HOST*', 'ETCD_DISCOVERY_DOMAIN', 'ZOOKEEPER_HOSTS', 'CONSUL_HOST')
    source: "patroni/patroni: docs/ENVIRONMENT.rst; zalando/spilo: ENVIRONMENT.rst"
  restAddress: {keys: [restapi.listen], type: port, default: 8008}
  labelsPrimary: {type: bool, is: "true", source: "patroni/patroni: docs/kubernetes.rst"}
  lostInFailover:
    is: >-
      synchronous ? '' :
      'replication is asynchronous, so a replica that starts first may become the primary without them.
      With synchronous_mode: true, Patroni waits for a member that has them'
    source: "patroni/patroni: docs/replication_modes.rst, Asynchronous mode durability"
  dataDir: {keys: [postgresql.data_dir], is: "variable('PGDATA')", source: "patroni/patroni: docs/yaml_configuration.rst"}
  proxies: {type: list, is: "['*pgpool*', '*haproxy*', '*pgcat*']"}
  port: {keys: [postgresql.listen], type: port, default: 5432}
  synchronous: {keys: [bootstrap.dcs.synchronous_mode, synchronous_mode], default: false}
  spilo: {type: bool, is: "imageName.contains('spilo')"}
  roleLabelKey:
    is: >-
      !spilo && !isSet('kubernetes') ? '' : isSet('kubernetes.role_label') ? get('kubernetes.role_label') :
      variable('KUBERNETES_ROLE_LABEL') != '' ? variable('KUBERNETES_ROLE_LABEL') : spilo ? 'spilo-role' : 'role'
  leaderLabelValue:
    is: >-
      isSet('kubernetes.leader_label_value') ? get('kubernetes.leader_label_value') :
      variable('KUBERNETES_LEADER_LABEL_VALUE') != '' ? variable('KUBERNETES_LEADER_LABEL_VALUE') : spilo ? 'master' :
      'primary'
  primaryLabel: # built in package compose
    source: "patroni/patroni: docs/ENVIRONMENT.rst; zalando/spilo: ENVIRONMENT.rst"
  labelFollowsVersion: {type: bool, is: "!spilo && !isSet('kubernetes.leader_label_value')"}
  backupNeedsFiles: {type: bool, is: "jobRuns('pg_basebackup', 'pgbackrest', 'wal-g', 'barman*')"}
traits: {syncs: true, source: "patroni/patroni: docs/dynamic_configuration.rst"}
modes:
- {name: patroni, shape: leased}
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
  - {path: '^/(master|primary|leader|read-write)?(\?|$)', when: replicas > 1, fails: a standby, role: true, must: true, instead: /readiness,
     source: "patroni/patroni: patroni/api.py, do_GET"}
  - {path: '^/replica(\?|$)', when: replicas > 1, fails: the primary, role: true, must: true, instead: /readiness}
  - {path: ^/liveness, succeeds: early}
  offers:
  # Patroni restarts PostgreSQL and clones it again, which may take hours: a livenessProbe must not ask PostgreSQL.
  - {for: liveness, when: "!isSet('restapi.certfile')", path: /liveness, port: "{{restAddress}}", anyLogin: true, source: "patroni/patroni: docs/rest_api.rst"}
  - {for: readiness, script: "pg_isready{{portFlag}} -h 127.0.0.1 -U ${POSTGRES_USER:-postgres}", anyLogin: true}
pitfalls:
- id: async-replication
  when: replicas > 1 && !synchronous
  says: Patroni replicates asynchronously, so it may promote a replica that lacks the last commits
  hint: "set synchronous_mode: true in bootstrap.dcs, and with patronictl edit-config in a running cluster; each commit then waits for a replica"
  source: "patroni/patroni: docs/replication_modes.rst, Asynchronous mode durability"
  examples:
    fires: [{replicas: 3, command: [patroni, /etc/p.yaml], files: {/etc/p.yaml: "scope: db"}}]
    silent:
    - {replicas: 3, command: [patroni, /etc/p.yaml], files: {/etc/p.yaml: "bootstrap: {dcs: {synchronous_mode: true}}"}}
    - {command: [patroni, /etc/p.yaml], files: {/etc/p.yaml: "scope: db"}}
