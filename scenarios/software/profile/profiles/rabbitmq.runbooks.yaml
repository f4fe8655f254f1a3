runbooks:
  force-boot:
    does: have {{the.member.name}} boot without waiting for the other nodes
    ran: RabbitMQ 4.1
    untested: &image {"the image {{container.image}}": "image != 'official'"}
    source: https://www.rabbitmq.com/docs/clustering#restarting
    look:
    - say: >-
        Make sure that the node which stopped last cannot start. Changes to users, queues and bindings since {{the.member.name}} stopped are
        lost, and quorum queues still need a majority of their nodes.
    - say: Take a snapshot of each node's volume that still exists, above all that of the node which stopped last.
      saves: true
    steps:
    - say: >-
        While the node runs and logs that it waits for the tables in vain, mark its data with rabbitmqctl force_boot. That holds for one
        start. In a restart loop it can take 6 minutes until the node runs again.
      run: >-
        (for try in $(seq 120); do {{the.member.kubectl}} logs {{the.member.name}} -c {{the.member.container}} --tail=40 |
        grep -c 'Error while waiting for Mnesia tables' >/dev/null && {{the.member.exec}} rabbitmqctl force_boot && exit; sleep 5; done; exit 1)
      destroys: true
    - say: Restart it.
      run: "{{the.member.kubectl}} delete pod {{the.member.name}}"
    undo:
    - say: Bring the other nodes back, or remove them with rabbitmqctl forget_cluster_node. Until then, each restart waits for them again.
  force-standalone:
    does: make {{the.member.name}} a cluster by itself, with the queues that it has
    ran: RabbitMQ 4.2
    untested: *image
    source: https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbit/test/clustering_recovery_SUITE.erl
    look:
    - say: >-
        Go on only if the volumes of all other nodes are gone for good. Messages that had not reached {{the.member.name}} are lost, and so are
        queues without a copy on it.
    - say: Take a snapshot of the volume of {{the.member.name}}.
      saves: true
    steps:
    - say: >-
        While the node runs, remove the others from its metadata store with rabbitmqctl force_standalone_khepri_boot. In a restart loop it
        can take 6 minutes until the node runs again.
      run: (for try in $(seq 120); do {{the.member.exec}} rabbitmqctl force_standalone_khepri_boot && exit; sleep 5; done; exit 1)
      destroys: true
    - say: When it has booted, remove the others from its quorum queues too.
      run: >-
        {{the.member.exec}} rabbitmqctl await_startup &&
        {{the.member.exec}} rabbitmqctl eval 'rabbit_quorum_queue:force_all_queues_shrink_member_to_current_member().'
      destroys: true
    undo:
    - say: The empty nodes join by themselves, but each queue has only one copy. Give them copies with rabbitmq-queues grow.
  restore:
    does: bring back the old volumes, or start a new cluster from the definitions
    source: https://www.rabbitmq.com/docs/backup
    look:
    - say: Look for the lost volumes, or for snapshots of them. With a majority of its nodes the cluster recovers by itself.
    steps:
    - say: Otherwise keep the remaining volumes, start all nodes on empty ones, and import the exported definitions. These have no messages.
