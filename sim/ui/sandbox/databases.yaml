# The sandboxes, one variant for each database. Paths are those of the scenario library.
#
# The writer begins when the database is healthy with any seed, so that the start does not count as an outage.
# The patches let pods share a node. The scheduler still spreads them, and five pods survive a drain on
# six nodes, which fit on a small screen.
cluster: {zones: [zone-a, zone-b, zone-c], nodesPerZone: 2}

variants:
  raft:
    for: 80s
    manifests:
      - manifests/kv.yaml
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {podManagementPolicy: OrderedReady}}
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kv},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: kv}}}}
    runs: {kv: raft}
    clients: [{name: writer, writes: kv-primary, from: 70s}]
  postgres:
    for: 130s
    manifests:
      - manifests/patroni.yaml
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: pg},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: pg}}}}
    runs: {pg: patroni}
    clients: [{name: writer, writes: pg-primary, from: 120s}]
  mysql:
    for: 90s
    manifests:
      - manifests/mysql.yaml
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: mysql}, spec: {template: {spec: {affinity: null}}}}
    runs: {mysql: group-replication}
    clients: [{name: writer, writes: mysql-primary, from: 80s}]
  mariadb:
    for: 110s
    manifests:
      - manifests/galera.yaml
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: ledger},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: ledger}}}}
    runs: {ledger: galera}
    clients: [{name: writer, writes: ledger, from: 100s}]
  mongodb:
    for: 70s
    manifests:
      - manifests/mongodb.yaml
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: mongo},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: mongo}}}}
    runs: {mongo: {process: mongodb, adds: script}}
    clients: [{name: writer, writes: mongo, from: 60s}]
  redis:
    for: 90s
    manifests:
      - manifests/redis.yaml
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: redis}, spec: {template: {spec: {affinity: null}}}}
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: redis},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: redis}}}}
    runs: {redis: sentinel}
    clients: [{name: writer, writes: redis, from: 80s}]
  etcd:
    for: 60s
    manifests:
      - manifests/etcd-static.yaml
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: etcd},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: etcd}}}}
    runs: {etcd: {process: etcd, onStart: replace}} # a new pod adds itself as a member
    clients: [{name: writer, writes: etcd-client, from: 50s}]
  kafka:
    for: 70s
    manifests:
      - manifests/kafka/brokers.yaml
      - manifests/kafka/controllers.yaml
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec: {template: {spec: {topologySpreadConstraints: null}}}
    runs: {kafka: kafka, controller: {process: kafka, joins: kafka}}
    clients: [{name: writer, writes: kafka, from: 60s}]
  rabbitmq:
    for: 80s
    manifests:
      - manifests/rabbitmq.yaml
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: rabbitmq}, spec: {template: {spec: {affinity: null}}}}
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: rabbitmq},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: rabbitmq}}}}
    runs: {rabbitmq: rabbitmq}
    clients: [{name: writer, writes: rabbitmq-client, from: 70s}]
  nats:
    for: 60s
    manifests:
      - manifests/nats.yaml
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: nats}, spec: {template: {spec: {affinity: null}}}}
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: nats},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: nats}}}}
    runs: {nats: {process: nats, parts: 6, copies: 3}}
    clients: [{name: writer, writes: nats-client, from: 50s}]
  cassandra:
    for: 210s
    manifests:
      - manifests/cassandra-ring.yaml
      - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: cassandra},
         spec: {maxUnavailable: 1, selector: {matchLabels: {app: cassandra}}}}
    runs: {cassandra: cassandra}
    clients: [{name: writer, writes: cql, from: 200s, consistency: QUORUM}]
