runbooks:
  follow-primary:
    does: make {{the.member.name}} a replica of the primary that the Sentinels name
    source: https://redis.io/docs/latest/commands/replicaof/
    look:
    - say: Ask a Sentinel for the address of the primary, and check that it is another server and answers as a primary.
    steps:
    - say: Point {{the.member.name}} at that address with REPLICAOF. The primary's keys replace its own, and the Sentinels then find it.
  force-failover:
    does: have the Sentinel of {{the.sentinel.name}} promote a replica without a vote
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#sentinel-commands
    look:
    - say: Make sure that the old primary is off, and not just cut off with some clients. What it still takes will be lost.
    - say: Check that this Sentinel takes the primary for down.
    steps:
    - say: Send it SENTINEL FAILOVER. It chooses the replica by priority, and then by offset.
  monitor-again:
    does: make {{the.member.name}} the primary, and have all Sentinels monitor its present address
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#reconfiguring-sentinel-at-runtime
    look:
    - say: >-
        Check that no server has a higher offset or more keys than {{the.member.name}}, since all will copy it. If one has, swap the two names
        in all steps.
    - say: Keep the password (auth-pass) and the timers from a Sentinel's config file. SENTINEL REMOVE deletes them.
    steps:
    - say: Have every Sentinel forget the primary with SENTINEL REMOVE. One that keeps the old address spreads it again, also one that is down now.
    - say: Make {{the.member.name}} a primary with REPLICAOF NO ONE.
    - say: Point the other servers at its present address with REPLICAOF.
    - say: Give every Sentinel that address with SENTINEL MONITOR.
    undo:
    - say: Set the password and the timers again on every Sentinel with SENTINEL SET. Without the password it takes the primary for down.
  meet:
    does: tell {{the.member.name}} the present addresses of the other members
    source: https://redis.io/docs/latest/commands/cluster-meet/
    steps:
    - say: Send {{the.member.name}} a CLUSTER MEET with the IP address of each other pod. Gossip tells the others.
  add-replica:
    does: add {{the.member.name}} to the cluster as a new replica
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/#add-a-new-node-as-a-replica
    look:
    - say: Check that the members agree, and that all slots have a primary. If not, fix that first.
    steps:
    - say: Add {{the.member.name}} with the client's add-node. It then replicates the primary that has the fewest replicas.
    undo:
    - say: If CLUSTER NODES still lists the pod's old node ID as failed, send CLUSTER FORGET with that ID to all members within a minute.
  create-cluster:
    does: create a new, empty cluster
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/#create-a-redis-cluster
    look:
    - say: Make sure that no old volume with the data can be brought back.
    steps:
    - say: Create the cluster from the IP addresses of all pods. The client refuses if any has keys or knows other nodes.
  promote-replica:
    does: have {{the.member.name}} take the slots of its failed primary
    source: https://redis.io/docs/latest/commands/cluster-failover/
    look:
    - say: Make sure that the old primary is gone for good, and that no other replica of it has a higher offset in INFO replication.
    steps:
    - say: Send {{the.member.name}} CLUSTER FAILOVER with the option {{given.how}}. It serves the slots with the data that it has.
    - say: Check with ROLE that it is a primary. The answer OK only means that it will try.
  cover-slots:
    does: give the slots that have no copy left to the other primaries, without their keys
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/
    look:
    - say: Make sure that each primary that CLUSTER NODES shows as failed is gone for good. One that is only down loses its slots and keys too.
    steps:
    - say: Run the client's cluster fix against {{the.member.name}}, with its option for unreachable primaries, and confirm its question.
