title: Two drains within the budget turn Elasticsearch red
teaches: replication
why: |
  A data node is Ready as soon as it has joined the cluster, but its replicas still have to fetch what they missed. The
  budget counts Ready pods, not copies, so it allows the next drain. That takes away the only copy in sync of some shards.

  Wait for green between two drains: GET _cluster/health?wait_for_status=green.
for: 10m

manifests:
  - manifests/elasticsearch/masters.yaml
  - manifests/elasticsearch/data.yaml
  - manifests/elasticsearch/clients.yaml

runs:
  es-master: {process: elasticsearch, ingest: 30Mi}
  es-data: {process: elasticsearch, joins: es-master, data: 10Gi}
  es-client: {process: elasticsearch, joins: es-master}

clients:
  - {name: indexer, writes: es, rate: 1, from: 80s}

steps:
  - at: 100s
    name: first
    sequence:
      - {kubectl: drain node-c --delete-emptydir-data}
      - {after: 20s, kubectl: uncordon node-c}
      - {kubectl: rollout status sts/es-data}

expect:
  - name: no write is lost, and the cluster is green in the end
    finally: client.indexer.lost == 0 && set["es-data"].degradedParts == 0

variants:
  bug:
    steps:
      - {name: second, follows: first, kubectl: drain node-b --delete-emptydir-data}
      - {name: back, follows: second, after: 20s, kubectl: uncordon node-b}
    moments:
      - step: second
        says: All data nodes are Ready, so the budget allows the drain of node-b. But the cluster is still yellow.
      - when: members.exists(m, m.role.contains("red cluster"))
        says: The remaining copies of some shards have missed writes, so the master cannot promote them.
    expect:
      - name: the cluster turns red
        eventually: members.exists(m, m.role.contains("red cluster"))
  cure:
    title: The next drain waits until Elasticsearch is green
    steps:
      - {name: green, follows: first, admin: {target: es-data-0, command: "GET _cluster/health?wait_for_status=green&timeout=10m"}}
      - {name: second, follows: green, kubectl: drain node-b --delete-emptydir-data}
      - {name: back, follows: second, after: 20s, kubectl: uncordon node-b}
    moments:
      - step: green
        says: All data nodes are Ready, but the admin waits for green.
      - step: second
        says: Every shard has two copies in sync again, so the admin drains node-b.
    expect:
      - name: the cluster is never red
        never: members.exists(m, m.role.contains("red cluster"))
