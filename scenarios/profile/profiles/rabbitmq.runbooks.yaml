runbooks:
  force-boot:
    does: have {{the.member.name}} boot without waiting for the other nodes
    ran: RabbitMQ 4.1
    when: image == 'official' && the.member.runs
    without: third-party images and containers that wait for their restart
    source: https://www.rabbitmq.com/docs/clustering#restarting
    look:
    - say: >-
        Make sure that the node which stopped last cannot start. Changes to users, queues and bindings since {{the.member.name}} stopped are
        lost, and quorum queues still need a majority of their nodes.
    steps:
    - say: While the node waits, mark its data with rabbitmqctl force_boot. That holds for one start.
      run: "{{the.member.exec}} rabbitmqctl force_boot"
    - say: Restart it.
      run: "{{the.member.kubectl}} delete pod {{the.member.name}}"
  restore:
    does: bring back the old volumes, or start a new cluster from the definitions
    source: https://www.rabbitmq.com/docs/backup
    look:
    - say: Look for the lost volumes, or for snapshots of them. With a majority of its nodes the cluster recovers by itself.
    steps:
    - say: Otherwise keep the remaining volumes, start all nodes on empty ones, and import the exported definitions. These have no messages.
