title: A Redis primary restarts empty, and its replicas copy that
teaches: failover
why: |
  With two replicas, persistence looks unnecessary. But the kubelet restarts a killed container within seconds, and
  Sentinels wait 30 s before they replace a primary. So the primary returns as the primary, with no data. Its replicas
  connect, find another replication ID, and replace all that they have by a full copy of nothing.

  The cure is appendonly yes. A killed process then loses nothing, and a power failure about a second of writes.
links:
  - https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
for: 3m

manifests:
  - manifests/redis.yaml

clients:
  - {name: app, writes: redis, rate: 2, from: 100s, until: 2m}

steps:
  - {name: crash, at: 125s, kill: redis-0}

expect:
  - name: no replica is promoted
    finally: set.redis.primary == "redis-0" && members.all(m, m.term == 0)

variants:
  bug:
    runs:
      redis: {process: sentinel, persistence: none}
    expect:
      - name: all three servers are empty
        finally: members.size() == 3 && members.all(m, m.lastIndex == 0)
      - name: every write is lost
        finally: client.app.lost > 0 && client.app.lost == client.app.acknowledged
  cure:
    title: With an append-only file a restarted primary has its data
    runs:
      redis: {process: sentinel, persistence: everySecond}
    expect:
      - name: no write is lost
        finally: client.app.acknowledged > 0 && client.app.lost == 0
