title: The same crash of the primary in six databases
teaches: failover
why: |
  The crash of primary-crash, which has Raft peers, hits six other databases with their default timeouts. The process
  of the primary is killed, and needs 6 to 8 s to start again. A client writes five times a second.

  How long writes fail depends on how the survivors notice, on whether they wait for the old primary, and on how the
  client finds the new one. Kafka has a leader for each partition, so there the first broker is killed.
for: 200s

latencies:
  processStart: {min: 6s, max: 8s}

expect:
  - name: writes fail for a while, but for less than half a minute
    finally: client.writer.maxOutageSeconds > 1 && client.writer.maxOutageSeconds < 30

variants:
  group-replication:
    title: The primary of a MySQL group crashes
    manifests: [manifests/mysql.yaml]
    runs: {mysql: group-replication}
    clients: [{name: writer, writes: mysql-primary, zone: zone-a, rate: 5, from: 140s, until: 195s}]
    steps: [{name: crash, at: 150s, kill: the primary of mysql}]
  patroni:
    title: The primary of PostgreSQL crashes, with its Patroni
    manifests: [manifests/patroni.yaml]
    runs: {pg: patroni}
    clients: [{name: writer, writes: pg-primary, zone: zone-a, rate: 5, from: 140s, until: 195s}]
    steps: [{name: crash, at: 150s, kill: the primary of pg}]
  mongodb:
    title: The primary of MongoDB crashes
    manifests: [manifests/mongodb.yaml]
    runs: {mongo: mongodb}
    clients: [{name: writer, writes: mongo, zone: zone-a, rate: 5, from: 140s, until: 195s}]
    steps: [{name: crash, at: 150s, kill: the primary of mongo}]
  sentinel:
    title: The primary of Redis crashes
    manifests: [manifests/redis.yaml]
    runs: {redis: sentinel}
    clients: [{name: writer, writes: redis, zone: zone-a, rate: 5, from: 140s, until: 195s}]
    steps: [{name: crash, at: 150s, kill: the primary of redis}]
  etcd:
    title: The leader of etcd crashes
    manifests: [manifests/etcd-static.yaml]
    runs: {etcd: etcd}
    clients: [{name: writer, writes: etcd-client, zone: zone-a, rate: 5, from: 140s, until: 195s}]
    steps: [{name: crash, at: 150s, kill: the primary of etcd}]
  kafka:
    title: A Kafka broker crashes
    manifests: [manifests/kafka/controllers.yaml, manifests/kafka/brokers.yaml]
    runs:
      kafka: kafka
      controller: {process: kafka, joins: kafka}
    clients: [{name: writer, writes: kafka, zone: zone-a, rate: 5, from: 140s, until: 195s}]
    steps: [{name: crash, at: 150s, kill: kafka-0}]
