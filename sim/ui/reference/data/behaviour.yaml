# What each database does, by its kind or preset. A preset also has the entries of its kind.

raft:
  founding: >
    The first ordinal founds the cluster if DNS lists no other peer. With `bootstrapExpect`, a peer founds it when it sees enough others
    and none of them belongs to a cluster.
  joining: >
    A peer without a log asks all peers in DNS once a second, until the leader adds it. Behind a Service that is not headless, it looks up
    each pod by name. If the answer is lost, it keeps asking but starts anyway, because its vote may already count. After 10 seconds
    without a leader it asks to be added again. With `ready: process` it joins only once DNS lists its name; earlier it would be a voter
    that nobody can reach.
  connections: >
    A connection keeps its address until a call fails. With `addresses: ip`, as without a ServerAddressProvider, peers with new addresses
    do not find each other. The peers of a set without a `serviceName` use IP addresses too, and meet through another headless Service
    that selects them.
  label: >
    The label changes after the latency `roleLabel` and crosses the network, so a primary that is cut off keeps its label.
  disks: >
    Each access takes the latency `disk`. A leader that cannot write an entry steps down, and a follower rejects it. A peer that cannot
    write its term or open its log exits with code 2, as hashicorp/raft panics. A peer whose log is still open in another process exits at
    once, as on one machine.
  transfer: >
    A transfer of leadership waits until a follower has the whole log, and gives up after an election timeout.
  simplifications: >
    Entries are read from memory, whatever the state of the disk. A peer ignores a snapshot that is older than what it has applied;
    hashicorp/raft would set the peer back, and may then panic. The agent knows the set's `spec.replicas` and the leader's address without
    using the network.

replicated:
  operator: >
    The operator, `database-operator`, is modelled on CloudNativePG and Patroni. It runs next to the control plane, watches the cluster,
    and keeps its decision in a Lease named after the set (`mysql-primary`), so it can restart. It tells the instances over the network,
    and labels the pods `role: primary` and `role: replica`. An instance that starts asks the API server for its role. A set with one
    member, or with `failover: never`, has no operator. Updates, scaling, budgets and fencing by hand come with the key `operator`.

    The Lease also has the annotation `follows` of a set that follows another.
  readiness, disks: >
    A primary is Ready while it accepts writes, a replica once it has caught up. An acknowledged write survives a kill, and a power
    failure unless the disk lies. An instance that cannot open its log exits with code 1. On a full disk MySQL refuses writes; PostgreSQL
    exits, and does not start until there is room.
  promotion: >
    The primary is lost when its pod, or with `detects: node` its node, is not Ready or gone. The operator promotes the most advanced
    instance that answers. With `sync`, enough must answer that one of them has every acknowledged write. An instance that has answered
    follows no former primary any more. The new primary has 2 minutes (an assumption) to become Ready, as long as it answers the operator.
  old-primary: >
    The old primary loses its label when a successor is chosen or, with `relabels: late`, once it is known to be down or has followed the
    order. It drops the entries that its successor lacks or, with `rejoin: refuse`, stays not Ready.
  shutdown: >
    In a clean shutdown the primary stops accepting writes, flushes (`processStop`), and only then asks for a successor. If it is killed
    before that, it has not asked.
  cordon: >
    On a cordoned node the primary hands over to a replica on another node, once starting replicas are ready, as with CloudNativePG and
    Zalando's operator. It accepts no writes until that replica has everything, and stays primary if that takes more than 10 seconds. So a drain
    meets the primary only if no replica is on another node.
  resizing: >
    While a set with `sync` is resized, a write waits for enough of both the old and the new ordinals. Once enough new ones have
    everything, the Lease records the new number.
  split-brain: >
    A primary that is cut off keeps accepting writes: a split brain. With `fencing: lease` it stops when its lease ends, counted from its
    last request for a renewal. The operator counts from when it saw that renewal.
  lost-volumes: >
    An instance without data does not become the primary while others have data. If all have lost theirs, the database starts empty once
    the operator considers the primary lost. With `detects: pod` that takes a readiness probe: without one, the pod is Ready and serves
    nobody.

    Without an operator the primary starts empty at once, as the official images of MySQL, MariaDB, PostgreSQL and MongoDB do, and clients
    carry on. With Patroni (images of Spilo, Patroni and Crunchy, or variables `PATRONI_…`) all wait for a leader, unless `recoverFrom`
    names an archive.

    Patroni begins an empty database only for a new cluster.

etcd:
  requests: >
    Any member passes requests to the leader. Without a leader they time out after 7 s. A `stale` read is a serializable one.
  leader: >
    The leader hands over on SIGTERM, and sends no heartbeats while it waits for its disk.
  settings: >
    From the manifest it reads `--heartbeat-interval`, `--election-timeout`, `--pre-vote`, `--unsafe-no-fsync`, `--initial-cluster` and
    `--initial-cluster-state`, also as variables or in a file; `member add` and `member remove` in scripts and in the preStop hook,
    including Bitnami's.
  probes: >
    Probes need a leader if they ask `/health`, `/readyz` or `etcdctl endpoint health`, but not with `/livez` or `?serializable=true`.
  commands: >
    `etcdctl member add POD` and `etcdctl member remove POD` change the list, unless that would cost the quorum. `etcdctl move-leader POD`
    hands the lead over. `etcd --initial-cluster-state=existing` starts a member that was added; put `rm -rf member &&` in front to delete
    its old data. `etcd --force-new-cluster` restarts a member as the only one.

zab:
  elections: >
    Elections choose the server with the latest epoch, then the latest transaction, then the highest id. It brings a quorum to its own
    history (DIFF, TRUNC or SNAP) before anybody serves. Each election closes the connections of all clients. A SNAP takes as long as the
    leader's disk needs for `data`; without that option it takes no time.
  weight: >
    A server whose weight is a quorum commits alone. If it loses its disk and starts before the others, it leads an empty ensemble.
  settings: >
    From the manifest it reads `tickTime`, `initLimit` and `syncLimit` (also as `ZOO_TICK_TIME` or `--tick_time`), `server.N` with
    `:observer`, `weight.N`, `group.N`, `forceSync` and `zookeeper.db.autocreate`.
  probes: >
    `ruok` asks only the process. `zkServer.sh status`, `zkCli.sh`, and `srvr` or `mntr` with a search for the mode need a quorum.
  commands: >
    `zkServer-initialize.sh --force` makes a server begin empty, with a vote, at its next start.

paxos:
  elections: >
    A member that hears no leader for one to two `electionTimeout`s proposes a higher ballot, however little it knows. It learns from a
    majority what may have been chosen, proposes that again, and fills holes with no-ops. There is no pre-vote: a member that was cut off
    deposes a healthy leader when it returns.
  requests: >
    Any majority chooses a value, with or without the leader's own disk. A read waits for a round of heartbeats.

    A leader without a majority refuses requests, but steps down only when it hears of a higher ballot.
  settings: >
    From the manifest it reads only the list of members, which is fixed. A probe asks only the process, unless `ready` is `leader`.

mongo:
  secondaries: >
    Secondaries pull the oplog, roll back what the new primary lacks, and copy the `data` if their volume is empty.
  founding: >
    The model assumes that somebody runs `rs.initiate()` on the first member once all listed members answer. With a script, or a readiness
    probe that needs a member of a set, the first begins alone and the others are added. Only a script does so again when it has lost its
    volume: if it finds no set, or at once if it does not look for one. It then stays a second replica set.
  settings: >
    From the manifest it reads `electionTimeoutMillis`, and whether there is a script: Bitnami's, one with `rs.add(`, or a known sidecar.
  probes: >
    Probes that ask for `isWritablePrimary` or `secondary` fail during an initial sync, but not for lack of a primary.
  commands: >
    `rs.add("POD")`, `rs.remove("POD")` and `rs.stepDown()` on the primary; `rs.reconfig({members: [{host: "POD"}]}, {force: true})` on
    any member with data; `rs.initiate()`.

galera:
  joining: >
    A joiner gets the difference (IST) or a full copy (SST). Its port stays closed until then, so probes that connect fail.
  settings: >
    From the manifest it reads `evs.suspect_timeout`, `evs.inactive_timeout`, `pc.wait_prim_timeout`, `pc.recovery`, `gcache.size`,
    `wsrep_sst_method`, `innodb_flush_log_at_trx_commit`, and who begins: `--wsrep-new-cluster` and the checks around it, Bitnami's
    variables, `peer-finder`, an operator's image or label. The first member's first event in the timeline says which `begins` was
    inferred.
  bitnami: >
    Bitnami's script begins a cluster if DNS has no other member (`alone`), so `publishNotReadyAddresses` changes what it does. With it,
    pods that restart in place after a power failure find each other and recover. Without it, each tries to begin and exits with "it may
    not be safe to bootstrap".
  commands: >
    `galera_new_cluster`; `mariadbd` (start without the script); `sed -i 's/safe_to_bootstrap: 0/safe_to_bootstrap: 1/' grastate.dat`;
    `SET GLOBAL wsrep_provider_options='pc.bootstrap=YES'`; `rm grastate.dat`. These are the model's shorthand; `sim why` prints the real steps.
  simplifications: >
    A member always recovers its position after a crash, a write takes 1 KiB of the gcache, and an operator acts after 30 s if all pods
    run.

group-replication:
  failover: >
    A silent or killed member is suspected after 5 s. The thread that expels members checks a suspicion at once and then every 15 s. So a
    new primary comes after 21 s, with any expel timeout from 1 to 14 s. It is the member with the highest weight, then the lowest name.
  settings: >
    From the manifest it reads `super_read_only`, and of `group_replication_…` the settings `member_expel_timeout`, `member_weight`,
    `autorejoin_tries`, `unreachable_majority_timeout`, `exit_state_action`, `start_on_boot` and `bootstrap_group`; an operator's image or
    label.
  commands: >
    `START GROUP_REPLICATION`; `SET GLOBAL group_replication_bootstrap_group=ON; START GROUP_REPLICATION`; `SET GLOBAL
    group_replication_force_members='db-1,db-2'`, and then `=''` to clear it; `dba.rebootClusterFromCompleteOutage()`, also with `{force:
    true}`; `CLONE INSTANCE`; `mysqladmin --wait ping`.
  simplifications: >
    Clients find the primary as through MySQL Router. An operator reaches every running pod, and reboots the group 30 s after its majority
    is gone if all pods run.

patroni:
  lock: >
    The lock is the Lease `SET-patroni` in the API server. With `dcs`, it is in a store outside the cluster that only a network fault
    takes away. The primary renews it every 10 s, steps down if the store does not answer for 10 s, and gives it back on SIGTERM.
  empty-member: >
    An empty member copies the leader's `data`, and never begins a second database.
  settings: >
    From the manifest it reads `ttl`, `loop_wait`, `retry_timeout`, `failsafe_mode`, `synchronous_mode`, `synchronous_mode_strict`,
    `maximum_lag_on_failover`, `use_pg_rewind`, `remove_data_directory_on_diverged_timelines`, and the address of etcd, Consul or
    ZooKeeper. A Spilo image has Spilo's defaults.

    A changed manifest applies at a member's next start, whereas Patroni keeps these settings in its store.
  probes: >
    `/primary`, `/leader` and `/replica` ask for that role; `/health`, `pg_isready` and port 5432 for a running Postgres; `/liveness` only
    for Patroni. `/readiness` asks for the lock or a stream from the leader. If the image's tag is below 4.1, a running Postgres is
    enough.
  commands: >
    `patronictl switchover [--candidate POD]`, `patronictl failover --candidate POD`, `patronictl reinit CLUSTER POD`, `patronictl remove
    CLUSTER`, and `pkill -9 postgres`, after which Patroni starts Postgres in place.

sentinel:
  sentinels: >
    The Sentinels run in a sidecar, if a container's name, image, command or port says so; in a StatefulSet that `joins` the servers' set;
    or else in the server's container.
  announcing: >
    Addresses are IP addresses unless the Sentinels resolve and announce host names, and `sentinel monitor` or `replica-announce-ip` gives
    them one. A server with a new address is found only if it connects to the primary.
  clients: >
    Clients ask the Sentinels and follow `+switch-master`. One with `direct: true` does not: a replica refuses its writes, and an old
    primary takes them.
  settings: >
    From the manifest come `appendonly`, `appendfsync`, `save`, `min-replicas-*`, the quorum, the timeouts, and on which volumes the
    rewritten files lie. A script with `get-master-addr-by-name` asks for the primary at each start; it is assumed to take the first
    ordinal after 3 s without an answer. A preStop hook with `SENTINEL FAILOVER` hands over first.
  commands: >
    `SENTINEL FAILOVER`, `RESET`, `REMOVE` and `MONITOR`; `REPLICAOF`; `CONFIG SET replica-priority`. A pod's name stands for its present
    address. After `RESET` a Sentinel knows no replica until the primary's next `INFO`, up to 10 s later. If the primary dies before that,
    no failover succeeds.

ring:
  joining: >
    Members join one at a time, and exit if another one is joining or an owner is down. A seed never streams. The official image without
    seeds is a ring of its own in each pod. No member leaves without a command. A member looks up the seeds only when it starts, and exits
    if none resolves. Where the seeds are assumed, it keeps looking up all names.
  lost-volume: >
    A pod that loses its volume has a new host ID. A seed with a new address then serves without data, and the only seed is a ring of its
    own. Any other member crashes until it replaces its former self. A repair fails until `nodetool removenode` has removed the former self.
  settings: >
    From the manifest it reads seeds (for a Service or an unknown image the first pod is assumed), `num_tokens` (at most 32),
    `commitlog_sync` and its period, `max_hint_window`, `hinted_handoff_enabled`, `phi_convict_threshold`, `ring_delay_ms`, the timeouts
    of reads and writes, `replace_address`, and a preStop hook that decommissions.
  commands: >
    `nodetool repair [-pr]`, `nodetool decommission [--force]`, `nodetool removenode POD`, `nodetool drain`, `nodetool reloadseeds`,
    `cassandra -Dcassandra.replace_address_first_boot=POD`.

scylla:
  about: >
    New members wait for their turn, and all but the first seed stream. It has no tablets, and needs no majority to change the ring.

bookkeeper:
  about: >
    It writes to any two bookies that are up, and needs both. It has no cookies and no auto-recovery.

minio:
  about: >
    Its quorums follow from the drives in its command, and from the parity in `MINIO_STORAGE_CLASS_STANDARD` or the default one. Only the
    probe `/minio/health/cluster` asks for them. A write counts as kept while one drive has it.

clickhouse:
  about: >
    It acknowledges a write with one copy. Name its keeper with `needs`.

redis:
  settings: >
    It reads `appendonly`, `appendfsync` and `save` from the manifest. Without them it writes a snapshot after 1 h with one change, after
    5 min with 100, after 1 min with 10,000, and when it stops. Bitnami's image syncs its log every second.

gossip:
  exchanges: >
    Members find each other through the set's headless Service, and miss each other after 5 s. They exchange everything when they meet,
    and once a minute.
  notifications: >
    After `group_wait`, each member waits for those before it. It then sends the notification unless it has heard that one of them did, so
    in doubt the notification goes out twice. The timeline shows who sent it.
  commands: >
    `amtool alert add NAME` gives a member an alert, and `amtool silence add NAME` silences it. Give an alert to `the pods of` the set, as
    a Prometheus that knows all pods does, or to one pod, as a load-balanced Service does.

partitions:
  routing: >
    A client uses keys in all parts, or with `part: events-3` only those of one. `sim run -v` lists the names; an unknown one fails the
    run (`every-client-has-keys`). A client follows redirects and remembers who leads each part. After an error it asks a member that
    still answers; with `keepsMap` it goes on calling the old leader for that long. By default it waits and retries as the database's
    usual library does. The story tells what clients felt as a share of their keys: "30% of the keys of crdb could not be written for 64
    s".
  zones: >
    Kafka reads a member's zone from `broker.rack`, and Elasticsearch from `node.attr.zone` (or `rack`, `rack_id`, `az`,
    `availability_zone`). A plain word counts as it is. A computed value is assumed to be the node's zone if it comes from a zone, like
    `$ZONE` or a variable from the label `topology.kubernetes.io/zone`. Any other value is ignored, and so is a script that the manifests
    do not have: then say `settings: {broker.rack: $ZONE}`.
  raft-groups: >
    In CockroachDB, RabbitMQ and NATS each part is a Raft group of its copies, and a meta group of all members keeps the map. Any member
    passes a request on to the part's leader, and hands its parts over at SIGTERM. The parts, four for each member by default, are created
    when the first replicas have met. Their copies are spread over every possible choice of members. A command that moves copies ends when
    they have moved. The model assumes that the pods of a set form one cluster, and that an emptied first pod joins it instead of founding
    another.

kafka:
  controllers: >
    KRaft controllers run in the brokers, or in a set that `joins` them. With `needs: SET` or `zookeeper.connect`, one broker is the
    controller, and each change of the map needs ZooKeeper.

    Without a controller quorum brokers keep serving, but nobody elects leaders or shortens in-sync lists. A broker that starts exits
    after 60 s; one that stops waits up to 5 min.

    A pod with the role `controller` exits if `controller.quorum.voters` does not name it.
  version: >
    The image's tag gives the version; without one it is 4.1.
  catching-up: >
    The client port opens when the broker is unfenced; the controller port is open from the start. The broker then fetches `ingest` times
    its absence, or its `data` on an empty volume, at 125 MB/s or the speed of its disk. `ingest` keeps arriving meanwhile.
  min-in-sync: >
    Below `min.insync.replicas` the leader refuses `acks=all`. It takes `acks=1`, but from 3.7 consumers see nothing new.
  elections: >
    Elections choose an in-sync replica, and from 4.1 an eligible one next. Otherwise the partition is offline, unless unclean elections
    are on. Preferred leaders return after 300 s.
  racks: >
    With `broker.rack`, the replicas of a partition go to different zones, at creation and in a reassignment.
  clients: >
    Clients time out after 30 s and retry for 2 min, 100 ms to 1 s apart, as the Java producer does.
  preStop: >
    A preStop hook that asks for under-replicated partitions waits until there are none. It needs `publishNotReadyAddresses` on the
    headless Service, or else a terminating broker loses its DNS name while it still leads. A run does not show that, because clients and
    brokers find leaders by their addresses.
  settings: >
    The keys below count, in the manifest or in the option settings. If `num.partitions` is 1 or missing, the topic has 4 for each broker.
    `default.replication.factor` and `min.insync.replicas` are 1 by default. `follower.replication.throttled.rate` applies to every
    replica that catches up.
  commands: >
    `kafka-topics --describe --under-replicated-partitions` waits until it would print nothing. `kafka-leader-election --election-type
    preferred` (or `unclean`) elects leaders for all partitions. `kafka-reassign-partitions --execute --broker-list 0,1,2
    [--replication-factor 3]` makes a plan and starts it, and `--verify` waits for its end. The list has pods, or ordinals in the target's
    set; the real tool takes the plan as a file.

elasticsearch: &search
  index: >
    Clients use the index `docs`, which exists once all pods have met. By default it has two shards for each data node, and one replica if
    there is a second node.
  masters: >
    Masters elect by a voting configuration, which does not shrink below three by itself. Masters without their volumes found a new cluster,
    which the other nodes refuse to join. The master's role shows the colour.
  recovery: >
    Shards are recovered at 40 MB/s for each node, two shards at a time. A node that still has a shard fetches only the `ingest` that it
    missed. A green cluster evens out the numbers of shards; from Elasticsearch 8.16 on any cluster does.
  awareness: >
    With `cluster.routing.allocation.awareness.attributes`, no zone gets more than its share of a shard's copies. With
    `awareness.force.zone.values`, the copies of a lost zone are not rebuilt in the others.
  versions: >
    Versions come from the image. A replica cannot go to a node that is older than its primary, and no node can be downgraded. A node
    cannot join if all others are newer; OpenSearch, and Elasticsearch before 7.14, compare only major versions there.
  watermarks, disks: >
    With `ingest`, the watermarks apply: no new replicas at 85%, shards move at 90%, no writes at 95%.
  probes: >
    `_cluster/health` needs a master unless it has `local=true`, and so does the readiness port. `wait_for_status` needs the colour; only
    once if the script then touches a file. Any other probe needs only an answer. So does `curl` without `--fail`, or with an unquoted `&`
    in its URL, unless the script reads what it prints.
  preStop: >
    A hook that excludes the node from allocation, or waits for green, keeps the node serving until that is done.
  clients: >
    Clients time out after 30 s (assumed) and retry 3 times, 100 ms apart.
  settings: >
    The keys below count, in the manifest or in the option settings; `index.translog.durability: async` only in the option.

    Without initial master nodes it assumes the first pods of the masters' set; `[]` means none. Nodes find each other through
    `discovery.seed_hosts` and the Services of their sets.
  commands: >
    A command is followed by its JSON body, if it has one.

    `GET _cluster/health`: waits, with `wait_for_status`, `wait_for_nodes`, `wait_for_no_relocating_shards`,
    `wait_for_no_initializing_shards` and `timeout`.

    `PUT _cluster/settings`: `cluster.routing.allocation.enable`, `.exclude._name` and `.exclude.k8s_node_name`;
    `indices.recovery.max_bytes_per_sec`; `indices.lifecycle.poll_interval`.

    `POST _cluster/voting_config_exclusions?node_names=A,B`, `DELETE …`: takes masters out of the voting configuration, or clears the
    list.

    `PUT INDEX`, `DELETE INDEX`, `PUT INDEX/_settings`, `POST _flush`: shards, replicas and the delay; `_all` changes the settings of all
    indices.

    `PUT _snapshot/BUCKET/NAME`, `POST _snapshot/BUCKET/NAME/_restore`: uploads what the bucket lacks, or restores indices that do not
    exist; both wait for the end.

    `PUT _ilm/policy/NAME`: sends the `ingest` to a data stream that rolls over by `max_age`. Its warm phase waits for green, so a yellow
    index is never deleted. Not in OpenSearch.

    `POST _cluster/reroute`, `elasticsearch-node unsafe-bootstrap`, `elasticsearch-node detach-cluster`: last resorts, which can lose
    data: `allocate_stale_primary` or `allocate_empty_primary`, and a new cluster. The node tool ends the process, and takes effect at the
    next start.

opensearch: *search

redis-cluster:
  founding: >
    A run assumes `redis-cli --cluster create` once, as soon as all listed members run and are empty. Only Bitnami's
    `REDIS_CLUSTER_CREATOR` tries it again, whenever the first pod starts without `nodes.conf`. Of six pods, 0 to 2 become primaries, and
    4, 5 and 3 their replicas, on whatever nodes they are. Fewer than three primaries are refused.
  addresses: >
    `nodes.conf` is on the volume and has IP addresses. If all change at once, the members stay apart, unless `cluster-announce-ip` is a
    host name or a start script looks up the others, as Bitnami's does. `cluster-announce-hostname` does not help. A pod without the file
    is a new node that joins nothing.
  full-disk: >
    On a full disk a primary stays one, and refuses writes with `MISCONF`: at once with a log, or else when a snapshot has failed. It exits with
    `appendfsync always`, or if it has to change `nodes.conf`. A replica exits, as it does from Redis 7 on.
  clients: >
    Clients behave like go-redis 9.24: they follow `MOVED`, and otherwise keep their map for a minute (`keepsMap`), even if a primary in
    it is dead. They time out after 5 s and retry 3 times, 10 ms to 1 s apart.
  settings: >
    The keys below count, in the manifest or in the option settings. So does a script that looks up names and edits `nodes.conf`.

    The option copies or `--cluster-replicas` gives the replicas of each primary. Otherwise there is 1 with six or more members, and none
    with fewer.
  probes: >
    `ping` passes in a cluster that is down; a probe for `cluster_state:ok` does not. Bitnami's asks for that only until it first passes.
  preStop: >
    A hook that runs `failover` hands the slots to a replica that is in sync, after any `sleep` in it.
  commands: >
    `CLUSTER FAILOVER [FORCE|TAKEOVER]`, `CLUSTER MEET`, `CLUSTER FORGET`, `CLUSTER REPLICATE`, and `redis-cli --cluster` with `create`,
    `add-node`, `rebalance` and `fix`. They name pods instead of addresses and node IDs. `rebalance` moves whole ranges, so set `parts:
    12` before you add a fourth primary. Before 7.2, by the image's tag, every member needs its own `CLUSTER FORGET`.

cockroachdb:
  full-disk: >
    A member with a full disk exits. One that was removed needs an empty volume to return.
  probes: >
    Only `/health?ready=1` can fail. From 23.1, nodes accept another only if they can look up its name. So with that probe and no
    `publishNotReadyAddresses`, only the first pod becomes Ready, under either `podManagementPolicy`.
  founding: >
    The model assumes that somebody runs `cockroach init` once, unless `settings` has `cluster.initialized: false`, which is no setting of
    CockroachDB. Nobody repeats it if all stores are lost.
  clients: >
    Clients time out after 30 s (assumed) and retry 3 times, 100 ms apart.
  settings: >
    The keys below count, in the manifest or in the option settings.
  commands: >
    `cockroach node decommission ID…` (the ordinal plus 1, or a pod), `… CONFIGURE ZONE USING num_replicas = N` and `cockroach init`.

rabbitmq:
  booting: >
    Without a majority of all members a running node goes on. From 4.2 a node does not boot, and exits after 5 min.

    Before 4.2, by the image's tag, it uses Mnesia unless the manifest enables `khepri_db`. After a full stop only the node that stopped
    last boots alone; if all pods are deleted at once, the seed decides which. Any other waits for a node that has booted, or for all that
    still ran when it stopped. It exits after `mnesia_table_loading_retry_limit` (10) times `mnesia_table_loading_retry_timeout` (30 s).
    `RABBITMQ_FORCE_BOOT` skips the wait. A running minority keeps its ports open, unless `cluster_partition_handling` is
    `pause_minority`.
  mnesia: >
    Mnesia's tables never diverge, so there is no split brain and no `autoheal`; joining, forgetting a node and declaring a queue need a
    majority, as with Khepri.
  shutdown: >
    In the model a node hands its queues over when it stops. A real one causes elections within 0.1 s.
  probes: >
    Probes of the client ports, `status` and `check_…` can fail; `ping` cannot.
  clients: >
    Clients time out after 30 s (assumed) and retry 3 times, 5 s apart.
  settings: >
    The keys below count, in the manifest or in the option settings. So does a preStop hook with `await_online_quorum_plus_one`. With
    `default_queue_type: classic`, each queue has one copy.
  commands: >
    `rabbitmq-queues grow NODE all` or `even`, `rabbitmq-queues shrink NODE`, `rabbitmqctl forget_cluster_node NODE`, `rabbitmqctl
    force_boot` (for the next start), `rabbitmqctl delete_queue QUEUE` (the application declares it again) and `rabbitmq-upgrade
    await_online_quorum_plus_one`.

nats:
  full-disk: >
    A member with a full disk turns JetStream off until it restarts. So does one that was removed, which also stays out for 5 min.
  probes: >
    `/healthz` can fail; with `js-server-only` or `js-enabled-only` only while JetStream is off.
  clients: >
    Clients time out after 5 s and retry twice, 250 ms apart.
  settings: >
    The keys below count, in the manifest or in the option settings.
  commands: >
    `nats stream edit --replicas N` (for all streams) and `nats server cluster peer-remove SERVER`.

shards:
  store: >
    The store is a Raft group that stands for your etcd or ZooKeeper. Without a set of its own it runs in the first three servers. A set
    with `needs: etcd` reaches the store only while `etcd` has a quorum. Of several managers, the first with a session acts.
  sessions: >
    A server renews its session every second, and stops serving before the store ends it. The manager then promotes a replica. A shard
    without one stays dark. A new process waits for the end of its predecessor's session. SIGTERM ends a session at once.
  replicas: >
    A write waits for all replicas in the map. The manager drops a dead replica, and has the whole shard copied again.
  moves: >
    The target copies the shard's share of `data` and follows its changes. The source holds requests, for 5 s at most, until the target
    has the rest and the map has the next epoch. Then it answers "moved" and deletes its copy. A shard returns to its home server when it
    can.
  clients: >
    Clients use all keys, or those of a `part` such as `users 1-1000`. An old map costs them one redirect. A server at its `capacity`
    queues requests for 250 ms, and refuses the rest.
  commands: >
    Give them in a manager's pod. `move KEY POD` makes the pod the home of the shard with that key, and waits for the move. `split KEY`
    makes the key the first of a new shard, on the same servers. `drain POD` moves all copies off the pod and waits for that; `undrain
    POD` lets them return. `assign KEY POD` gives up the data of a dark shard, which begins empty on the pod.
