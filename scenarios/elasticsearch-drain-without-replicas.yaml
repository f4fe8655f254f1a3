title: A drain takes away a third of an Elasticsearch index that has no replicas
teaches: replication
why: |
  The budget allows one data node to go, but with number_of_replicas 0 that node has the only copy of its shards. The
  cluster is red until the pod is back with its volume. Writes to those shards wait, and then fail.

  With one replica the master promotes the other copy at once, and the cluster is only yellow. Without replicas, exclude
  the node from allocation first, and drain it when its shards have moved.
for: 8m

manifests:
  - manifests/elasticsearch/masters.yaml
  - manifests/elasticsearch/data.yaml
  - manifests/elasticsearch/clients.yaml

runs:
  es-master: {process: elasticsearch, copies: 1}
  es-data: {process: elasticsearch, joins: es-master}
  es-client: {process: elasticsearch, joins: es-master}

clients:
  - {name: indexer, writes: es, rate: 1, from: 80s}

steps:
  - {name: back, follows: drain, after: 2m, kubectl: uncordon node-c}

expect:
  - name: no write is lost, and the cluster is green in the end
    finally: client.indexer.lost == 0 && set["es-data"].degradedParts == 0

variants:
  bug:
    steps:
      - {name: drain, at: 100s, kubectl: drain node-c --delete-emptydir-data}
    moments:
      - step: drain
        says: The budget allows the drain of node-c, because all three data nodes are Ready.
      - when: set["es-data"].offlineParts > 0
        says: '{set["es-data"].offlineParts} of {set["es-data"].parts} shards had their only copy on that node, so the cluster is red.'
    expect:
      - name: a third of the shards are offline
        at: 3m
        that: set["es-data"].offlineParts == 2
      - name: writes fail
        finally: client.indexer.failed + client.indexer.unknown > 0
  replica:
    title: With one replica a drain only turns Elasticsearch yellow
    runs: {es-master: {copies: 2}}
    steps:
      - {name: drain, at: 100s, kubectl: drain node-c --delete-emptydir-data}
    moments:
      - step: drain
        says: The budget allows the drain of node-c, and each shard on that node has a copy on another one.
      - when: set["es-data"].degradedParts > 0
        says: The master promotes the replicas at once. It waits a minute for the node before it copies the shards elsewhere.
    expect:
      - name: no write fails
        finally: client.indexer.failed + client.indexer.unknown == 0
  cure:
    title: The shards of an Elasticsearch node move away before its drain
    steps:
      - at: 100s
        sequence:
          - {name: exclude, admin: {target: es-data-0, command: 'PUT _cluster/settings {"persistent": {"cluster.routing.allocation.exclude.k8s_node_name": "node-c"}}'}}
          - {admin: {target: es-data-0, command: "GET _cluster/health?wait_for_no_relocating_shards=true&timeout=10m"}}
          - {name: drain, kubectl: drain node-c --delete-emptydir-data}
      - {name: include, follows: back, after: 30s, admin: {target: es-client-0, command: 'PUT _cluster/settings {"persistent": {"cluster.routing.allocation.exclude.k8s_node_name": null}}'}}
    moments:
      - step: exclude
        says: An admin excludes node-c from allocation, so the shards there move to the other data nodes.
      - step: drain
        says: The node has no shards left, so the drain of node-c takes no data away.
    expect:
      - name: no write fails
        finally: client.indexer.failed + client.indexer.unknown == 0
