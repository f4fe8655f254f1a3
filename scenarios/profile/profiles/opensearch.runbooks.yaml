settings:
  # The image's demo configuration has HTTPS and the user admin, whose password is in this variable.
  adminPassword: {is: "securityOn && installsDemo && since('2.12') ? nameOf('OPENSEARCH_INITIAL_ADMIN_PASSWORD') : ''"}
  open: {type: bool, is: "image == 'official' && (variable('DISABLE_SECURITY_PLUGIN') == 'true' || get('plugins.security.disabled') == 'true')"}
  takesCurl: {type: bool, is: "open || adminPassword != '' && !isSet('plugins.security')"}
runbooks:
  fewer-replicas:
    does: lower number_of_replicas to what the data nodes can hold
    ran: OpenSearch 2.19
    when: takesCurl
    without: &ownSecurity third-party images, custom certificates and custom users
    source: https://docs.opensearch.org/latest/api-reference/index-apis/update-settings/
    look:
    - &api
      say: Send the requests below to the REST API of {{the.member.name}}.
      run: >-
        api() { {{the.member.exec}} sh -c 'curl -sS --fail-with-body {{adminPassword == '' ? '' : '-k -u "admin:$' + adminPassword + '" '}}-H
        "Content-Type: application/json" "http{{adminPassword == '' ? '' : 's'}}://{{the.member.name}}:{{port}}/$@"' sh "$@"; }
    - say: Check that the number of data nodes is {{given.nodes}}. If one is only missing, bring it back instead.
      run: api '_cat/nodes?h=node.role' | grep -c d | grep -x {{given.nodes}}
    steps:
    - say: Set number_of_replicas to {{int(given.nodes) - 1}} on each index that has more.
      run: >-
        api '_cat/indices?h=index,rep&expand_wildcards=all' | awk '$2 >= {{given.nodes}} {print $1}' |
        while read -r index; do api "$index/_settings" -X PUT -d '{"number_of_replicas": {{int(given.nodes) - 1}} }'; done
    undo:
    - say: Lower it in your index templates too, or the next index turns the cluster yellow again.
  force-primaries:
    does: force a primary for each shard that has no copy in sync
    ran: OpenSearch 2.19
    when: takesCurl
    without: *ownSecurity
    source: https://docs.opensearch.org/latest/api-reference/cluster-api/cluster-reroute/
    look:
    - *api
    - say: >-
        List the shards whose allocation explanation says no_valid_shard_copy. Go on only if their nodes are gone for good and no snapshot
        has them: a node that returns later loses its newer copy.
      run: >-
        SHARDS=$(api '_cat/shards?h=index,shard,prirep,state' | awk '$3 == "p" && $4 == "UNASSIGNED" {print $1, $2}' | while read -r index shard; do
        case $(api '_cluster/allocation/explain?filter_path=can_allocate' -d "{\"index\": \"$index\", \"shard\": $shard, \"primary\": true}") in
        (*no_valid_shard_copy*) echo "$index $shard";; esac; done) && echo "${SHARDS:?no shard lacks a valid copy}"
    steps:
    - say: Where the shard stores API shows a stale copy, promote it with the reroute command allocate_stale_primary.
      run: >-
        echo "${SHARDS:?}" | while read -r index shard; do
        node=$(api "$index/_shard_stores?status=all&filter_path=indices.*.shards.$shard.stores.*.name" | sed -n 's/.*"name":"\([^"]*\)".*/\1/p');
        [ -z "$node" ] || api '_cluster/reroute?filter_path=acknowledged,error' -d
        "{\"commands\": [{\"allocate_stale_primary\": {\"index\": \"$index\", \"shard\": $shard, \"node\": \"$node\", \"accept_data_loss\": true} }]}"; done
    - when: has(given.empty)
      say: Where no node has a copy, start the shard empty with allocate_empty_primary. All its documents are lost.
      run: >-
        node=$(api '_cat/nodes?h=node.role,name' | awk '$1 ~ /d/ {name = $2} END {print name}') && echo "${SHARDS:?}" | while read -r index shard; do
        [ "$(api "$index/_shard_stores?status=all&filter_path=indices.*.shards.$shard.stores.*.name")" != '{}' ] ||
        api '_cluster/reroute?filter_path=acknowledged,error' -d
        "{\"commands\": [{\"allocate_empty_primary\": {\"index\": \"$index\", \"shard\": $shard, \"node\": \"$node\", \"accept_data_loss\": true} }]}"; done
  unsafe-bootstrap:
    does: bootstrap a new cluster from the surviving cluster manager with the latest state
    source: https://github.com/opensearch-project/OpenSearch/blob/main/server/src/main/java/org/opensearch/cluster/coordination/UnsafeBootstrapClusterManagerCommand.java
    look:
    - say: Check that there is no cluster manager. Go on only if the lost ones cannot come back and you have no snapshot to restore.
    steps:
    - &stop
      say: >-
        Stop OpenSearch in {{all.stopped.map(p, p.name).join(', ')}}, but keep their volumes mounted: for example, have the containers sleep,
        without probes. The tool opensearch-node needs the node stopped.
    - say: >-
        Find the highest term, and then version, among {{all.masters.map(p, p.name).join(', ')}}. The tool's unsafe-bootstrap prints both before
        it asks; answer no.
    - say: Run unsafe-bootstrap on that node alone.
    - say: Run detach-cluster on each other node of the old cluster.
    undo:
    - &start
      say: Put the pod templates back, and start the nodes.
    - say: A shard whose copies in sync were all on the lost nodes stays red. Restore it from a snapshot, or force a primary.
    - say: Delete the claims of the lost cluster managers before you scale up again. With their old data they cannot join, and two of them revive the old cluster.
  detach-cluster:
    does: move the nodes of the old cluster into the new one, and import their indices
    source: https://docs.opensearch.org/latest/api-reference/index-apis/dangling-index/
    look:
    - say: >-
        Check that {{the.member.name}} leads the cluster that you want to keep, and stop the writers. An old index cannot be imported while
        the new cluster has one of its name.
    steps:
    - *stop
    - say: Run the tool's detach-cluster on {{all.detached.map(p, p.name).join(', ')}}.
    undo:
    - *start
    - say: Restore a snapshot if you have one. Otherwise import the indices with the dangling indices API; they may lack the latest writes.
  bootstrap:
    does: bootstrap a new, empty cluster
    source: https://docs.opensearch.org/latest/tuning-your-cluster/
    look:
    - say: If the cluster managers had volumes that still exist, bring these back instead.
    steps:
    - say: List the pods of {{the.member.set}} in cluster.initial_cluster_manager_nodes, and restart them.
    - say: Restore a snapshot. Nodes that still have data of an earlier cluster refuse to join until they are detached from it or emptied.
    undo:
    - say: Remove the setting again.
  restore-volumes:
    does: bring back the old volumes of the cluster managers, if they still exist
    source: https://docs.opensearch.org/latest/tuning-your-cluster/
    steps:
    - say: Stop the new cluster managers, bind their claims to the old volumes or to snapshots of these, and start them. The other nodes then rejoin.
    undo:
    - say: Remove cluster.initial_cluster_manager_nodes, so that empty nodes cannot bootstrap another cluster.
  upgrade-node:
    does: upgrade {{the.member.name}} to {{given.version}}
    source: https://docs.opensearch.org/latest/migrate-or-upgrade/rolling-upgrade/
    steps:
    - say: Give the StatefulSet {{the.member.set}} the image of {{given.version}}, and delete the pods that cannot join. They keep their data.
  undo-downgrade:
    does: run {{given.version}} on {{the.member.name}} again
    source: https://docs.opensearch.org/latest/migrate-or-upgrade/rolling-upgrade/
    steps:
    - say: Give the StatefulSet {{the.member.set}} the image of {{given.version}}, and delete {{the.member.name}}. Its data is unharmed.
    - say: If you need the older version, restore a snapshot from before the upgrade into a new cluster.
