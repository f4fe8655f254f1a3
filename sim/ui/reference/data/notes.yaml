# Paragraphs that follow what the code says of an entry, by kind and name. Each line of a note is a paragraph.

fault:
  disk: It affects the members of databases, since only they have files.
  disk.fault: |
    full: every write fails, even one that needs no more space. The fault also ends when the claim is expanded and its file system has grown.
    readOnly: every write fails. A process that starts cannot open its files. It is assumed to be a file system that the kernel has remounted after a passing error, so the fault also ends when a new pod mounts the volume, unless that is a local one.
    slow: every disk access takes longer by the given time.
    lyingFsync: the disk reports writes as synced although they are not. A power failure destroys those made since the fault began. A kill does not, nor does a reboot, which syncs everything first.
    corrupt: a process that starts cannot open its files until the volume is replaced. A process that has them open continues. Single bad files are not modelled. It cannot be healed.
    lost: all data is gone. A process with open files gets errors; a process that starts finds an empty disk. It cannot be healed.
  stop: |
    Without kube-apiserver, calls are refused and kubectl fails. Clients, peers and CoreDNS continue with what they know.
    A stopped coredns does not answer. Any other component does nothing, and forgets its back-offs.
  slow: A slow kube-apiserver answers every call later, and so does coredns. Any other component starts each piece of its work later.
  stale: |
    With a stale kube-apiserver no component receives changes, but writes are accepted.
    A stale coredns returns the addresses that it knew. Any other component gets the missed changes afterwards, in order.

kubectl:
  apply: It does kubectl's client-side three-way merge. Objects from manifests count as applied.
  patch: It is strategic unless --type is merge or json. It merges the same lists as Kubernetes (containers by name, ports by number), and supports its directives ($patch and so on).
  delete: --grace-period=0 without --force means 1 second. --force does not wait for the kubelet.
  get: |
    An object that it names must exist when the command runs, not when the scenario is loaded. Otherwise the command fails, unless it has --ignore-not-found.
    Events and Endpoints are computed when they are listed, so a watch checks them once a second.
    get all lists pods, Services, StatefulSets, Deployments, ReplicaSets, DaemonSets, HorizontalPodAutoscalers, CronJobs and Jobs.
    -o takes wide, name, json, yaml and go-template=TEMPLATE (or just --template; without exists and base64decode). JSONPath, custom columns and --sort-by are not simulated.
    --field-selector takes metadata.name and metadata.namespace; for pods spec.nodeName, status.phase, status.podIP and status.nominatedNodeName; for nodes spec.unschedulable.
    -w watches one object, or all of one kind, and prints a line for each change until the step's for is over. An object that is deleted or no longer matches the selector gets a last line. Columns get wider as needed, never narrower.

key:
  manifests: |
    Custom resources that have a definition are simulated too. An object of any other kind that Kubernetes or an extension serves is stored, and counted in a warning: kubectl can show and change it, but it has no effect.
    Files are read as kubectl reads them: JSON works too, yes and no are booleans, and a List stands for its items. Values are validated as by an API server, and a field that the kind does not have is an error.
    What kubectl get -o yaml adds is ignored: status, uid, resourceVersion and the like, and pods that their StatefulSet creates anyway.
    Objects without a namespace go to default, and namespaces need not be created. A scenario names a StatefulSet without its namespace. If two namespaces have a set of the same name, the second is called NAME-NAMESPACE, with a warning.
    If serviceName is missing or names no Service, sim warns that the pods will have no names in DNS.
    Pods wait for the Secrets and ConfigMaps that they refer to, unless those are optional. Manifest files often come without Secrets. So if an object from a file needs one, and the scenario has no other Secret in that namespace, sim warns and assumes that it exists. The same goes for ConfigMaps. Nothing is assumed for objects that are written in the scenario itself.
    The StorageClass standard exists. It is the default unless your manifests have another default, or a class of that name. Its volumes belong to one zone, are created where their first pod is scheduled, and are deleted with their claims. Your own classes can use its provisioner, disk.csi.statefulsim. For a cluster without it, delete it in a step before you apply the manifests.
  files: Each path has a list like manifests.
  runs: |
    A set can also say what it runs in its annotation statefulsim/runs, whose value is that of an entry here. An entry here takes precedence. The annotation cannot have operator, joins or follows.
    The pods of a Deployment always run plain. Write deployment/NAME to give them a container and a memory.
  runs.memory: |
    It is the working set of each process of the set. An amount stays constant; a mapping needs grows.
    A container that exceeds its resources.limits.memory is OOM killed: try memory-limit.
    If the pods of a node use more than the node's memory, the kubelet evicts them one by one, and the node is tainted: try noisy-neighbour. If they use 100Mi more than that between two checks of the kubelet, which are 10 seconds apart, the kernel kills a process.
    A HorizontalPodAutoscaler can scale by it: try autoscaled-database.
  runs.operator.scaleDown: drainFirst works with Kafka, Elasticsearch and OpenSearch.
  runs.operator.isolation: It gives a container a liveness probe if it has none.
  runs.opensEarly: PostgreSQL and Redis do that.
  runs.listens: On any other port, tcpSocket, httpGet and grpc probes fail, and so do waits and clients.
  runs.needs: "As in {process: clickhouse, needs: keeper}. Writes fail while no pod of that set serves a read."
  runs.waits: |
    An address without a port waits until the name resolves, and one with a port until a connection is accepted. A list waits for each in turn. [] waits for nothing, whatever the command says. Main containers can wait too.
    From a command, sim reads loops around nslookup, dig, getent, nc, curl, wget, pg_isready, mysqladmin, redis-cli, /dev/tcp and the like; wait-for-it and dockerize -wait, which give up after a time, so that the container fails and restarts; and variables, if the manifests contain their values.
    If a command waits for a Service that is in no manifest, sim warns and assumes that the Service exists.
  clients: Each needs a name, and one of writes and reads. For data in parts, some defaults differ.
  clients.rate: From 0.001 to 10000. Operations may overlap.
  clients.timeout: It does not include the DNS lookup.
  clients.stale: With raft and replicated, only the primary answers other reads, and writes.
  clients.watches: Only for sets that run raft. It asks for changes rate times a second. The condition client.outdated says what it has missed.
  clients.direct: The drivers of MongoDB and Sentinel follow a member that names another one.
  clients.reconnects: Programs without a pool do that.
  steps.name: It cannot be all. Without one, the timeline shows "step 3", or "step 3.2" for a step within another; heal and name accept these too.
  steps.for: A fault without it lasts until it is healed or the run ends. With reboot it is how long the machine is down, by default 1m. A kubectl command is interrupted after it.
  steps.every: It must be longer than for. With for, the fault flaps.
  steps.until: By default the step repeats until it is healed or the run ends.
  steps.optional: The timeline still says so. On a sequence or parallel it applies to all inner steps.
  steps.sequence: |
    The outer step of a sequence or parallel has the time, and is over when all inner steps are. after, for, every and until go on the inner steps. A heal of the outer step heals them all.
    When sim writes a scenario, it turns them into plain steps that follow each other by name.
  steps.request: |
    A request that the API server refuses does not fail the run. The timeline shows the answer. The trace names the object of a request, but does not have its body.
    runs, clients, targets and conditions can name the sets, pods and Services that requests create.
  steps.request.verb: POST, PUT, PATCH or DELETE.
  expect: A failed expectation shows the values that decided it, the time, and the number of the last event up to then. That time is the moment of the breach for always and never, and the end of the limit for the others.
  expect.name: By default it is named after its condition.
  expect.after: It is a step, not a delay as in steps. The check starts when that step first begins. It excludes from.
  expect.within: By default until the run ends.
  expect.inOrder: If it fails, it shows which conditions became true and when, or which one came too early.
  alerts: |
    It is a list, or one entry. A path leads to a rules file of Prometheus, to PrometheusRules or to a dump of them, in the scenario's directory or below it. {name: …, rules: […]} is one group, which a variant can replace or drop by its name. Any other mapping, or a text of several lines, is the content of such a file.
    PrometheusRules among the manifests count too, without this key. One that a step applies, changes or deletes counts while it exists.
    A mistake in alerts or alertmanager is an error. A PrometheusRule with a mistake among the manifests is left out, with a warning.
    ${name} is a variable here as anywhere in the file, so write $${1} for the ${1} of label_replace. Files are taken as they are.
    --alerts adds rules to these. A saved copy of the scenario has the content of all these files.
  alertmanager: |
    Without it, every alert pages a person after 30 s.
    --alertmanager replaces it. A saved copy of the scenario has the content of the key's file, but not of the flag's, which can hold secrets.
  moments: |
    One with step replaces the derived sentence about that step. A when is checked only after the moment above it, and a moment that the run does not reach is left out.
    The moments of a variant replace those of the file. If you interfere with a run in the terminal, your moments end there, and a saved copy has none.
    Like an expectation, a moment with at takes its own instant: something else that is due at exactly that time happens a nanosecond later.
  cluster: Every node has the usual labels for hostname, zone, region (region), operating system and architecture.
  cluster.zones: With several nodes in a zone, they are node-a-1, node-a-2 and so on.
  cluster.nodes: Each has a name, and whatever differs from node. Their labels replace those of node; their taints are added. Without zones and nodesPerZone, these are the only nodes.
  cluster.dns: By default they cache nothing, like programs in Go or C. A JVM caches addresses for 30s and negative answers for 10s, and a DNS cache on the node may do the same.
  cluster.node.shutdownGracePeriod: It applies when reboot or powerOff shuts the machine down. The default is that of kops and Talos, and similar to GKE's.
  cluster.node.shutdownGracePeriodByPodPriority: "For example {0: 60s, 2000000000: 20s}."
  variants: |
    The name of a variant has lower-case letters, digits and '-'. A variant cannot have name, matrix or variants.
    A mapping is merged key by key, and a key without a value is removed.
    Entries of steps, expect, clients, breaks and alerts are added. One with the name of an existing entry replaces it, and {name: NAME, drop: true} removes it.
    An object of manifests with the same kind, namespace and name as one of the file is a strategic merge patch for it, as in kubectl: containers are merged by name, new entries come last, null removes a field, and $patch: delete removes an entry or the whole object. Any other object is added.
    Anything else replaces the value of the file.
  vars: |
    A value that is only ${name} takes the variable's type: a number, a list, a mapping. A variable can use those above it, and the keys of the matrix. An unknown variable is an error, and so is an unused one.
    Within braces and brackets, YAML needs quotes: {at: "${when}"}. Write $${ for a literal ${.
    Scripts in manifests have their own variables. So ${HOSTNAME} within a longer text of a manifest stays as it is, unless the scenario has a variable of that name. In a scenario without variables, manifests do not change at all.
  matrix: |
    The values are strings, numbers or booleans. There are at most 64 runs, and the last key changes fastest. The key kubernetes also sets the version.
    If the matrix has one key and clients write, sim run prints a table of the variants by its values: try consensus-side-by-side.

latency:
  network: A message between two pods on one node takes a tenth of it. The control plane is close to every zone, so a message to or from it takes this, or networkOutside for a client outside the cluster.
  processStart: &serving It applies to the container that serves the pod's address. Other containers serve at once.
  processStop: *serving
  probe: If you set it, every probe runs and may time out. By default a successful probe is not repeated until its result would change, so probes cost nothing and none fails by chance.

limit:
  tokens: In a list of more than 1,000 steps, the limits on tokens, aliases and values hold for each 100 steps, and an alias cannot refer to an anchor outside them.
  values: A text counts as one more value for each 134 bytes. Aliases may add no more values to all manifests together than to one document.
  file-size: A file of manifests is read up to its 100th mistake.

database:
  plain: No database. It serves once it has started, answers every request, and stores nothing. It is the default.
  replicated: A database with one primary, whose log the others stream, and an operator that replaces the primary.
  single: A server without peers. Each pod of the set is a database of its own.
  gossip: A cluster without a quorum, as Alertmanager's. Each member serves alone, and tells the others what it has learnt.
  partitions: A database that cuts its data into parts, each with copies and a leader of its own.
  shards: Servers that own ranges of keys, and a manager that decides which. It stands for no product.

software:
  Redis Sentinel: If the manifests have the Redis that it watches, its pods join that set as members of `sentinel`.

option:
  raft.heartbeatTimeout: Raft extends each timeout at random, to at most twice its length.
  raft.electionTimeout: It cannot be below heartbeatTimeout.
  raft.leaderLeaseTimeout: It cannot be above heartbeatTimeout.
  raft.commitTimeout: In such a run, the shorter default would double the time that the run takes.
  raft.ready: With leader, the peer must also have caught up with the leader.
  raft.addresses: hashicorp/raft uses ip without a ServerAddressProvider. Peers with new addresses then do not find each other.
  raft.bootstrapExpect: They see each other in DNS.
  raft.peersJSON: As in a manual recovery with peers.json, it then treats its whole log as committed. False by default.
  replicated.replication: With async, when the primary has it; with semiSync, when a replica has it too; with sync, when syncReplicas have it.
  replicated.semiSyncTimeout: Only with semiSync. The primary then stops waiting until a replica has caught up.
  replicated.syncReplicas: Only with sync.
  replicated.failover: The value never fits where start scripts decide who the primary is.
  replicated.detects: It considers the primary lost when that is not Ready, or gone.
  replicated.failoverDelay: A primary that was just promoted has 2 minutes to become Ready, as long as it answers the operator. CloudNativePG waits for the probe too; the limit is assumed.
  replicated.switchover: CloudNativePG and Zalando's operator move it, so that a drain can finish despite a budget for the primary.
  replicated.fencing: With lease, a primary stops accepting writes when it cannot renew its lease.
  replicated.leaseDuration: A primary continues this long without renewing, and the operator waits this long before it promotes another.
  replicated.leaseRenew: It must be below leaseDuration.
  replicated.relabels: With early, as soon as a new primary is chosen; with late, when the old one is known to be down or has followed the order.
  replicated.rejoin: With rewind it drops them; with refuse it stays not Ready.
  replicated.archive: |
    PostgreSQL's base backup is assumed, unless a Job with `pg_basebackup` is meant to make it. CloudNativePG refuses to archive into the folder that it recovers from, unless the pod has `cnpg.io/skipEmptyWalArchiveCheck: enabled`. Segments that cannot be archived fill the volume, 16 MiB each. MySQL then waits for room, and PostgreSQL exits and needs a larger volume.
  partitions.elects: |
    A preset fixes it. Without one, controllers is the protocol of Kafka with 3 copies, primaries that of Redis Cluster, and copies that of CockroachDB, with elections after 3 to 6 s and the commands `decommission POD…` and `copies N`.
    Only Kafka's protocol has needs, the roles broker and controller, and clients with a consistency. An option that the protocol cannot follow is refused.
  partitions.acknowledges: |
    Of the presets, only kafka and redis-cluster let you change it.
    Where controllers elect, inSync is acks=all, majority is the same but refused unless a majority is in sync, and leader is acks=1.
    Where the copies elect, majority is a Raft commit, leader answers before that, and inSync is refused.
    Where primaries elect, inSync and majority are WAIT for those replicas, and leader is asynchronous.
  partitions.copies: More copies than members get a warning, unless the database reports that itself.
  partitions.minInSync: Only the protocols of Kafka and Redis Cluster have it.
  partitions.settings: |
    sim explain kafka.settings and the like list the keys that count; any other gets a warning. Without a preset they are those of kafka if controllers elect, those of redis-cluster if primaries do, and otherwise none.

metric:
  up: It is 0 while the scrape of a target fails. The entry jobs says when that is.
  kube-state-metrics: |
    They have the names, labels and values of version 2.20 with its default flags.
    kube_*_labels, kube_*_annotations, kube_pod_nodeselectors and kube_persistentvolume_csi_attributes have no series unless a flag asks for them. A rule that needs them is not judged, since sim does not know your flags.
    A rule never fires if it needs a name that was removed: kube_hpa_* and other names of version 1 in 2.0 or earlier, kube_endpoint_address_available and kube_endpoint_address_not_ready in 2.14.
    Not simulated, so that a rule is not judged: the metrics of Leases, Ingresses, ServiceAccounts, RBAC, certificates, admission, devices and vertical autoscalers; of load balancers, pod overhead, pod CIDRs, endpoint hints and attachment metadata; kube_endpoint_ports, kube_customresource_*, kube_state_metrics_*; and those new in 2.21.
    sim explain says for each of these names why it has no series, and what replaces it.
    The simulator has no Endpoints objects, and derives kube_endpoint_* from Services and EndpointSlices. Nodes never have disk or PID pressure, and have no condition NetworkUnavailable.
  kube_pod_status_ready: A pod that was never scheduled has no series of this, and none of kube_pod_container_status_*.
  kube_node_status_condition: A silent node has 1 for status="unknown". Both true and false are 0.
  kube_job_failed: It appears only when the Job has failed.
  kube_cronjob_status_last_successful_time: It appears only after the first success.
  kubelet: Rules that need other metrics of cAdvisor, node-exporter, inodes, requests, latencies or certificates are not judged.
  kubelet_evictions: It appears with the first eviction for a signal, so rate() sees only the second.
  kubelet_volume_stats_capacity_bytes: The claim's capacity. A volume has statistics only while a container of its pod runs, so they vanish in a crash loop.
  kubelet_volume_stats_used_bytes: &used A volume holds the process's data, or else is assumed to be a tenth full. Only the disk fault full fills it. It is not fed if Elasticsearch has an ingest.
  kubelet_volume_stats_available_bytes: *used
  container_memory_working_set_bytes: Only processes with the key memory have it.
  velero: They are derived from the Backups, by schedule.
  velero_backup_last_successful_timestamp: It is absent until a backup has succeeded.
  velero_backup_last_status: It is 0 after a failure. For a Schedule, Velero sets it back to 1 within a minute; the simulator takes the whole minute.
  mysqld_exporter: |
    From MySQL 8.4 on, the names of mysql_slave_status_* end in replica_io_running, seconds_behind_source and so on. A replica that has lost its primary has no series for its lag.
    The wsrep metrics need Galera. mysql_perf_schema_replication_group_member_info needs group replication, and its collector.
  postgres_exporter: A replica that has lost its primary reports a lag of 0.
  redis_exporter: redis_cluster_* needs Redis Cluster, and redis_sentinel_* a set of Sentinels.
  mongodb_exporter: mongodb_rs_members_* needs --collect-all or --collector.diagnosticdata.
  kafka_exporter: Strimzi's kafkaExporter adds one. It stands beside the control plane, so no fault of a node stops it.
  jmx-exporter-for-kafka: The names are Strimzi's.
  elasticsearch_exporter: An Elasticsearch without a master has no colour, so a rule for red stays silent.
  prometheus-nats-exporter: It needs -healthz. With -prefix=nats, the name begins with nats_.

condition:
  pods: The pods. pod is the map by name.
  sets: The StatefulSets. set is the map by name.
  nodes: The nodes. node is the map by name.
  claims: The PersistentVolumeClaims. claim is the map by name.
  snapshots: The VolumeSnapshots. snapshot is the map by name.
  services: The Services. service is the map by name.
  clients: The clients of the scenario. client is the map by name.
  members: The running members of all databases. member is the map by the names of their pods.
  peers: The running Raft peers. peer is the map by the names of their pods.
  events: Kubernetes Events, as kubectl get events would show them, in the order of their first occurrence. There is no map.
  cronjobs: The CronJobs. cronjob is the map by name.
  resources: |
    Custom resources. resource is the map by kind and name: resource["Shop/books"].status.replicas == 3.
    A condition that reads a missing field is false.
  jobs: |
    The Jobs. job is the map by name.
    The names of a CronJob's Jobs end with their scheduled time, in minutes since 1970. Unless the key begins says otherwise, a run begins on 1 January 2000 at 00:00 UTC, so backup-15778140 is the Job of 01:00.
  failovers: Each loss of a set's primary, with everything up to the recovery, ordered by when they began. There is no map.
  clusters: |
    The clusters. cluster is the map by name.
    A condition reads the first cluster, or the one that in names. The other facts are also fields of each cluster, as in cluster.west.set.mysql.primary. Only clients belong to the whole run.
  links: The links between clusters. link is the map by name.

  pod.name: Its name.
  pod.namespace: Its namespace.
  pod.set: The StatefulSet that owns it, or ''.
  pod.ordinal: Its ordinal, or -1 without a set.
  pod.node: Its node, or '' until it is scheduled.
  pod.zone: The zone of its node, or ''.
  pod.phase: Pending, Running, Succeeded or Failed, according to the API server.
  pod.reason: "What kubectl shows under STATUS: Running, ContainerCreating, CrashLoopBackOff, Terminating, …."
  pod.ready: Whether its condition Ready is true.
  pod.restarts: The restarts of all its containers, without init containers.
  pod.revision: Its label controller-revision-hash.
  pod.volume: The PersistentVolume behind its first claim, or ''.
  pod.role: Its label role, or ''.
  pod.ip: Its address, or ''.
  pod.uid: Its UID, which differs between successive pods of the same name.
  pod.image: The image of its first container, from its spec.
  pod.terminating: Whether it is being deleted.

  set.name: Its name.
  set.namespace: Its namespace.
  set.replicas: "The desired number of pods: spec.replicas."
  set.readyReplicas: From its status.
  set.availableReplicas: From its status.
  set.currentReplicas: "From its status: the pods of the current revision."
  set.updatedReplicas: "From its status: the pods of the update revision."
  set.currentRevision: From its status.
  set.updateRevision: From its status.
  set.primary: The pod that leads it, even if its label does not say so yet, or ''.
  set.writable: How many of its pods accept writes; two mean a split brain.
  set.parts: Into how many parts its database cuts its data; 0 if it does not.
  set.degradedParts: How many parts lack a copy that is in sync, including those that are unwritable or offline.
  set.unwritableParts: How many parts take no writes, including those that are offline.
  set.offlineParts: How many parts have no leader that runs.
  set.updateStrategy: The type of its update strategy.
  set.follows: "The set that it follows: blue, or mysql in east; empty if it takes writes."
  set.diverged: Whether it has writes that this set lacks, so that it gets no more.
  set.lag: How many acknowledged writes it lacks that the set in charge has.
  set.lagSeconds: How long ago the first of them was acknowledged.
  set.lostWrites: How many acknowledged writes of its database the set in charge lacks at present.
  set.writableSides: How many of the sets that follow each other take writes, in all clusters.

  node.name: Its name.
  node.zone: Its zone, or ''.
  node.ready: Whether its condition Ready is true according to the API server.
  node.unschedulable: Whether it is cordoned.
  node.taints: "Its taints, as kubectl writes them: key=value:NoSchedule."
  node.down: Whether the machine has no power or is booting, which the API server may not know yet.

  claim.name: Its name.
  claim.namespace: Its namespace.
  claim.phase: Pending, Bound or Lost.
  claim.volume: The PersistentVolume that it is bound to, or ''.
  claim.pod: A pod that uses it, or ''.
  claim.storageClass: Its StorageClass, or ''.
  claim.capacity: The capacity of its volume, as a quantity, or '' until it is bound.
  claim.attachedTo: The nodes to which its volume is attached according to the API server.
  claim.throttled: Whether its disk has slowed down because its I/O credits are used up.

  snapshot.name: Its name.
  snapshot.namespace: Its namespace.
  snapshot.claim: The claim that it is taken of, or ''.
  snapshot.content: The VolumeSnapshotContent that it is bound to, or ''.
  snapshot.ready: Whether volumes can be made from it.
  snapshot.cutSeconds: The moment of its data, in seconds since the start of the run; -1 before it is taken.
  snapshot.restoreSize: The least size of a volume that is made from it, as a quantity, or ''.
  snapshot.error: The error in its status, or ''.
  snapshot.terminating: Whether it is being deleted.

  service.name: Its name.
  service.namespace: Its namespace.
  service.endpoints: The pods behind its ready endpoints.

  client.name: Its name.
  client.acknowledged: Operations that succeeded.
  client.failed: Operations that were given up and had no effect.
  client.unknown: Writes that were given up but may have taken effect.
  client.lost: Acknowledged writes that are missing; counted when the run ends, so use it only with finally.
  client.old: Reads that missed a write which was acknowledged before they began; known only at the end.
  client.found: "Reads that returned a value: not those of a register that nobody has written."
  client.outdated: "For watches: registers of which the client keeps another value than the database has now."
  client.maxOutageSeconds: The longest time without a success so far, while the client is active.
  client.cluster: The cluster whose Service it uses now, or '' without the key clusters.

  member.pod: Its pod.
  member.namespace: Its namespace.
  member.set: Its StatefulSet.
  member.role: Its role, in the words of its kind.
  member.leader: The pod that it considers the leader, or ''.
  member.trouble: Why it serves no clients, or ''.
  member.owes: What it still has to deliver or fetch, such as hints, or ''.
  member.term: Its term, epoch, timeline or view.
  member.lastIndex: How many entries it has.
  member.voters: The members that it counts, including dead ones.
  member.missing: Those that it does not hear from, if its kind keeps track.

  peer.pod: Its pod.
  peer.namespace: Its namespace.
  peer.set: Its StatefulSet.
  peer.state: Follower, Candidate or Leader, from its own point of view, or '' while it starts.
  peer.leader: The pod that it considers the leader, or ''.
  peer.term: Its current term.
  peer.lastIndex: The index of the last entry in its log.
  peer.commit: The last entry that it knows to be committed.
  peer.applied: The last entry that it has applied to its registers.
  peer.voters: The number of voters in its configuration.

  event.reason: Its reason, such as FailedAttachVolume.
  event.object: "The object that it refers to: Pod/mysql-0, with the namespace before the name unless that is default."
  event.message: Its message.
  event.count: How often it occurred with this message.
  event.firstSeconds: When it first occurred.
  event.lastSeconds: When it last occurred.

  cronjob.name: Its name.
  cronjob.namespace: Its namespace.
  cronjob.active: Its unfinished Jobs, from its status.
  cronjob.lastScheduleSeconds: The scheduled start of its last Job, in seconds since the beginning, or -1 if there was none.
  cronjob.lastSuccessSeconds: When its last successful Job ended, in seconds since the beginning, or -1 if none has.
  cronjob.suspended: Whether it is suspended in its spec.

  resource.id: "Its kind and name: Shop/books."
  resource.kind: Its kind.
  resource.name: Its name.
  resource.namespace: Its namespace, or ''.
  resource.generation: metadata.generation.
  resource.ready: Whether its condition Ready is True.
  resource.terminating: Whether it is being deleted.
  resource.finalizers: Its finalizers.
  resource.conditions: "The status of each of its conditions, by type: 'True', 'False' or 'Unknown'."
  resource.metadata: Its metadata, such as labels.
  resource.spec: Its spec, with the defaults.
  resource.status: Its status.

  job.name: Its name.
  job.namespace: Its namespace.
  job.cronjob: The CronJob that created it, or ''.
  job.active: Its unfinished pods, from its status.
  job.succeeded: Its successful pods, from its status.
  job.failed: Its failed pods, from its status.
  job.complete: Whether it has completed successfully.
  job.failedFinally: Whether it has failed permanently.

  failover.set: The StatefulSet, preceded by its namespace unless that is default.
  failover.atSeconds: When the old primary was lost.
  failover.recoverySeconds: The time to the first successful write, or, if it did not recover, to the last phase that it reached.
  failover.recovered: Whether a write has succeeded on the new primary.
  failover.oldPrimary: The pod that led before.
  failover.newPrimary: The pod that took over, which may be the same one, or '' if none has.
  failover.lostWrites: Acknowledged writes that were lost in it; counted when the run ends, so use it only with finally.

  cluster.name: Its name.
  cluster.region: Its region.
  cluster.lost: Whether the whole cluster is without power.

  link.name: "Its two clusters in the order of the file: east-west."
  link.bytes: What it has carried so far, in both directions.
  link.cost: The price of that, in dollars.
  link.queueSeconds: How long a message that is sent now waits for bandwidth, in the direction with the longer queue.
  link.cut: Whether a partition stops all messages, in at least one direction.
