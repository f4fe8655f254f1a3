settings:
  plain: {type: bool, is: "tool == 'vault' && !tls && !variable('VAULT_ADDR').startsWith('https:')"}
  # The CLI's default is https.
  cli: {is: "(nameOf('VAULT_ADDR') == '' ? 'env VAULT_ADDR=http://127.0.0.1:' + string(port) + ' ' : '') + 'vault'"}
  clusterAddress: {is: "variable('VAULT_CLUSTER_ADDR') != '' ? variable('VAULT_CLUSTER_ADDR') : get('cluster_addr')"}
  nodeID: {keys: [storage.raft.node_id], default: ""}
runbooks:
  unseal:
    does: unseal {{all.member.map(p, p.name).join(', ')}}
    ran: Vault 2.0
    when: plain && all.member.all(p, p.runs)
    without: TLS or OpenBao, in containers that run
    source: https://developer.hashicorp.com/vault/docs/commands/operator/unseal
    look:
    - say: Check that each is initialized, and how many key shares it needs. One that is not has yet to join; do not initialize it.
      each: member
      run: "{ {{it.exec}} {{cli}} status || true; } | awk '{print} /^Initialized +true/ {is = 1} END {exit !is}'"
    steps:
    - &ask
      say: Get that many key shares. Type them in one line, with spaces between them; they stay out of the shell's history.
      when: "!unsealed"
      run: >-
        printf 'Key shares: ' && read -rs KEYS && retry() { for i in $(seq 60); do "$@" && return; sleep 5; done; false; } &&
        unseal() { for key in $(echo "$KEYS"); do printf %s "$key" | "$@" write sys/unseal key=- >/dev/null; done; "$@" status; }
    - &unseal
      say: Enter them at {{all.member.map(p, p.name).join(', ')}}. Their holders can instead each run {{tool}} operator unseal in the pod.
      when: "!unsealed"
      each: member
      run: retry unseal {{it.pipe}} {{cli}}
    undo:
    - &forget
      say: Remove the key shares from your shell.
      when: "!unsealed"
      run: unset KEYS
  join:
    does: join {{the.member.name}} to the cluster
    source: https://developer.hashicorp.com/vault/docs/commands/operator/raft#join
    look:
    - say: Find the address of the active member in the status of {{the.via.name}}.
    steps:
    - say: In {{the.member.name}}, join that address with {{tool}} operator raft join.
    - say: Unseal {{the.member.name}} with the key shares of the cluster.
      when: "!unsealed"
    undo:
    - say: Add a retry_join for each pod to the storage stanza, so that the next one joins by itself.
  peers-json:
    does: go on with {{the.member.name}} as the only member, by a file peers.json
    ran: Vault 2.0
    when: >-
      plain && the.member.runs && clusterAddress.contains('//' + podName + '.') && dataDir != '' && isSet('storage.raft.retry_join') &&
      (!the.member.ordered || the.member.ordinal == 0)
    without: TLS, OpenBao, IP addresses in cluster_addr, members that lack retry_join, or OrderedReady holding the pod back
    source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
    look:
    - say: >-
        Check that no other member runs with its data. Unseal one that does. If the quorum is lost even so, go on with the member that has the highest
        Raft index in its status.
      each: others
      run: "! {{it.exec}} {{cli}} operator init -status"
    - say: Find the node ID of {{the.member.name}}, in its config or in the file node-id of its data directory.
      run: >-
        ID={{nodeID != '' ? nodeID.replace(podName, the.member.name) : '$(' + the.member.exec + ' cat ' + dataDir + '/node-id)'}} && echo "$ID"
    - say: Take a snapshot of the volume of {{the.member.name}}, and of any other that may still have data.
    steps:
    - say: Delete the claims and pods of the other members. If they came back with their data, they would form a second cluster.
      each: others
      run: "{{it.kubectl}} delete pvc {{it.claims}} --wait=false --ignore-not-found && {{it.kubectl}} delete pod {{it.name}} --wait=false --ignore-not-found"
    - say: Write raft/peers.json into the data directory of {{the.member.name}}, with only its own ID and cluster address.
      run: >-
        printf '[{"id": "%s", "address": "%s", "non_voter": false}]' "$ID" {{clusterAddress.split('//')[1].replace(podName, the.member.name)}} |
        {{the.member.pipe}} tee {{dataDir}}/raft/peers.json
    - say: Restart {{the.member.name}}. Vault reads the file when it is unsealed, and deletes it.
      run: "{{the.member.kubectl}} delete pod {{the.member.name}}"
    - *ask
    - *unseal
    - say: Unseal the other members when their new pods have joined. A pod on a lost node has to be gone first.
      when: "!unsealed"
      each: wanted
      run: retry unseal {{it.pipe}} {{cli}}
    undo:
    - *forget
