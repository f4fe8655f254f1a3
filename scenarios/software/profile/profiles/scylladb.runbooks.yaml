runbooks:
  replace-node:
    does: start {{the.member.name}} as a replacement for its dead node
    source: https://enterprise.docs.scylladb.com/stable/operating-scylla/procedures/cluster-management/replace-dead-node.html
    look:
    - say: Find the host ID of the dead node (DN) in nodetool status on {{the.via.name}}, and check that a majority of the nodes is up.
    steps:
    - say: Set replace_node_first_boot to that host ID, name a live node as the seed, and delete the pod {{the.member.name}}.
    - say: Wait until nodetool status shows it as UN.
    undo:
    - say: Take the setting out again.
  repair:
    does: repair {{the.member.name}}
    source: https://docs.scylladb.com/manual/stable/operating-scylla/procedures/maintenance/repair.html
    look:
    - say: Check in nodetool status that all members are up, other than the nodes of lost volumes.
    steps:
    - when: given.dead != '0'
      say: Remove the host IDs of the lost volumes with nodetool removenode.
    - say: Run a repair on {{the.member.name}}. It fetches the missing rows from the other copies.
