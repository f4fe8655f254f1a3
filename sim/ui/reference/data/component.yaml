# How each part of a cluster is modelled. rules.yaml has the rules that they follow.

api-server, kube-apiserver: >
  The API server has resource versions, conflicts, graceful deletion, finalizers, owners, admission, quotas and evictions, and never loses
  an accepted write. It defaults and validates the fields that the simulator reads; security contexts, cloud volumes and node ports are
  accepted unchecked. Services get addresses from 10.96.0.0/16. Left out: its replicas, a separate etcd, priorities and rate limits, and
  conversion webhooks. The component served-api says what real clients get.

controllers, kube-controller-manager: >
  Controllers work from caches that lag slightly, and retry with client-go's back-off. Those of the controller manager share one cache,
  and no network fault separates them from the API server. Each makes 20 writes a second after a burst of 30, as by default. Workers are
  not limited, a key is never processed twice at once, and all writes of one reconcile happen at the same instant.

statefulset-controller: >
  The StatefulSet controller is modelled completely, quirks included, and compared with the real one. Changes that 1.36 and 1.37 made
  without a feature gate follow the scenario's version. Under `Parallel`, the claim of a new pod is written twice if something else
  manages it too, as in Kubernetes. Where Kubernetes leaves an order to chance, claims and volumes go by name, and the pods of a parallel
  batch by ordinal.

  Among the quirks: two unhealthy pods above the desired count stop an ordered scale-down for good. Reverting the template does not fix an
  ordered rollout to a revision that never becomes ready. A claim that still belongs to an earlier pod silently blocks that pod's
  successor.

scheduler, kube-scheduler: >
  The scheduler filters by taints, selectors, affinities, spread constraints, host ports, CPU, memory, pod count, the reach of volumes
  and, with a `CSINode`, their number. It has priorities, preemption, late binding, and the default profile's scores for resources,
  taints, preferences, spread and, since 1.37, the size of existing volumes. The seed breaks ties.
  Of more than 100 nodes it considers only some, as Kubernetes does. A pod that
  found no node is retried without a back-off. Any other scheduler is assumed to exist and to decide alike. Only on the nodes of a
  real cluster do ephemeral storage, extended resources and the images that a node has count. Left out: claims for devices, generic
  ephemeral volumes, and the capacity that storage drivers report.

storage, csi-driver:
  about: >
    A volume is a directory that follows its claim. A provisioned one belongs to the zone of the chosen node, or to one derived from the
    claim's name, which spreads a set over the zones. The drivers of disks (EBS, Google, Azure, Hetzner, DigitalOcean, Linode, Scaleway,
    Ceph RBD) and local-path refuse ReadWriteMany and the like. Otherwise storage is unlimited, unless a parameter of the StorageClass
    says so.
  attaching: >
    Volumes of CSI drivers need attaching; local and network file systems do not. A node reports its volumes every 10 s, so a pod waits up
    to 10 s for its volume, and up to 10 s more if it moves. There is no fencing: a node that is cut off keeps writing to a volume that
    was detached by force.

    A node that is not ready loses a volume by force 6 minutes after no pod needs it there, and one that is out of service at once.
  node-plugins: >
    If a DaemonSet runs a driver's node plugin, a node mounts and unmounts that driver's volumes only while its pod runs there: both the
    driver's container and the registrar, which is assumed. A fault without `container` hits the driver's. A plugin is known by the kubelet's
    directories `plugins_registry` and `plugins/DRIVER`, by `--drivername`, or by a well-known image. If the driver cannot be told, the run
    says so. Other drivers need no plugin. Left out: a plugin does not write its CSINode, and file systems grow without it.
  failures: >
    The driver fails with the fault `storage`, and attaches no more volumes to a node than its `disks`. A failed call is retried after 1 s, doubling up to 5 minutes. A call without an answer
    ends after 15 s, or 10 s if it creates a volume, and a mount that hangs is reported after 2 minutes. After a failed detach, other
    nodes may try to attach the volume, as in 1.37. The controller checks at each change instead of every 100 ms.
  left-out: >
    Left out: populators, volume attributes classes, the condition Unused, generic ephemeral volumes, storage capacity objects,
    `nodeAllocatableUpdatePeriodSeconds`, and recycler pods. Deleting a disk takes no time.
  speed: >
    The type of disk in the StorageClass decides how fast a volume is. The simulator's own driver knows all types.

    One operation moves up to 256 KiB. A database, its backups and its restores wait for each other: try `sim run
    dump-drains-disk-credits`. On other classes nothing waits: a synced write takes the latency `disk`, and a copy runs at 125 MiB a
    second. Left out: the page cache, merged requests, and the limits of the machine.

kubelet:
  about: >
    The kubelet talks to the API server over the network. Cut off, it continues with what it knows. When it is back it lists its pods
    again, up to a minute later.

    It reports a pod's address only after the first containers have started, so a program that looks up its own name at once does not find
    it.
  probes: >
    Probes are not executed. Liveness and startup probes ask whether the process has started, readiness probes whether it can serve.
    Databases recognise their usual probes. A starting process answers none, except liveness and startup probes with Prometheus'
    `/-/healthy`, or a `redis-cli ping` that ignores the answer. See also runs.opensEarly.
  processes: >
    A process runs until it is stopped or killed, cannot use its disk, or runs out of memory. An init container takes the latency
    `initContainer` and succeeds.
  waiting: >
    A container that waits retries after 2 s, and gives a connection 3 s; both are assumptions. It learns endpoints at once. Its shell
    gets no SIGTERM, so it takes its whole grace period.
  hooks: >
    A preStop hook that sleeps takes that long; any other that no database recognises takes no time. postStart is not run.
  images: >
    Images are never garbage-collected, and pull secrets are not read. A pull fails only with `failPull`.
  memory: >
    Memory is what the scenario says, and none by default. The system uses exactly its reservation. Swap, soft thresholds and pod-level
    resources are left out, and volumes in memory count only for backup jobs. Disk pressure comes only with `nodePressureEvict`.
  mounts: >
    ConfigMaps, Secrets, emptyDir and hostPath mount at once, and fail only if the object is missing. A container does not notice when its
    Secret changes.
  resizing: >
    A resize takes until the kubelet next checks the containers. Only resized pods report `allocatedResources`.

machines: >
  A clean shutdown terminates the pods first, unless `shutdownGracePeriod` is 0s; the kubelet then runs for an assumed half second. A new
  machine is Ready after the latency `newMachine`, whose last ten seconds are the pod network's. A machine learns that its Node was
  deleted only when it boots. The cloud controller exists once a machine is switched off or deleted.

  The cluster autoscaler ignores nodes that are not Ready.

node-lifecycle: >
  A node that is silent for 50 s becomes Unknown. Its pods are deleted 5 minutes later by default, and stay Terminating, without a
  successor, until the kubelet returns or somebody acts. Every 20 s the garbage collector removes pods that no kubelet will clean up, and
  finished ones beyond 12,500.

  When all nodes are silent, no pod is evicted.

job-controller: >
  Jobs run their script if it copies or restores a database. Any other container runs for the latency `jobRun` and exits with 0, or 143 if
  it is stopped. Indexed Jobs run like ordinary ones; `successPolicy` and `managedBy` have no effect. A CronJob uses its time zone, or
  UTC.

deployment-controller: >
  Deployments, ReplicaSets and DaemonSets roll out, take up room, serve Services and count towards budgets. The hash in a name differs
  from that in a cluster.

horizontal-pod-autoscaler, hpa: >
  HorizontalPodAutoscalers scale by memory alone, without a metrics server's lag of up to 15 s, and not custom resources. For any other
  metric, or pods without a `memory`, they report FailedGetResourceMetric.

network: >
  Messages take time, and those of one kind between two places keep their order. Without a fault, none is lost and bandwidth is unlimited.
  Faults spare messages within one place. There are no packets, and no queue overflows. An address that no pod has does not answer; peers
  get "no route to host" after 3 s.

coredns: >
  CoreDNS runs with the control plane, so a pod that is cut off from that has no DNS. Names are looked up for every connection, unless the
  scenario gives clients a cache. An unanswered query is repeated once, after 5 s. A Service has one address family. Left out:
  EndpointSlices made by hand, SRV records, and search paths, except for programs in pods.

kube-proxy: >
  Through a cluster IP a client gets a random ready endpoint, or else a terminating one that still serves. It keeps the connection until a
  request fails or the server exits. Each retry counts as a separate write. Changes of endpoints reach it after the latencies `watch` and
  `kubeProxy`, even if it is cut off from the control plane. Session affinity and the external traffic policy are not read; the internal
  one applies only to programs in pods.

  A client uses the first port of the Service on which the set listens, or else the first. Every pod of a Service is assumed to serve,
  unless `listens` narrows that. The exceptions are a Job's pod that names no such port, and any pod beside those of a set that runs a
  database or alone names the port. They refuse connections, and `sim validate` warns of them.

network-policies, NetworkPolicy:
  about: >
    NetworkPolicies are enforced as by Calico. Replies need no rule.
  needs: >
    All databases but Patroni and Redis Cluster also need DNS. Patroni needs its lock: the API server or another store. The process
    `replicated` needs the API server, and its operator has to reach each pod. `sim check` demands these two only of CloudNativePG (port
    8000), and the operator's port also of Zalando (8008), MOCO (33062) and ECK (9200).

    Kafka uses 9093 for controllers, and any other port for brokers.
  unknowns: >
    Where the manifests do not say enough, a connection passes, except in these cases.

    The port is unknown if the software has no default, or no `containerPort` confirms it. The connection is then blocked only if no rule
    opens a port that it could be.

    The addresses of pods are unknown, so an `ipBlock` blocks only if it has only public addresses.

    DNS may have other labels than `k8s-app: kube-dns` in `kube-system`. It is blocked only if no rule can mean it on UDP port 53 or 5353.

    The API server is blocked only if no rule without `to`, or with an `ipBlock`, opens port 443, 6443 or 8443.

    An operator is blocked only if no rule opens its port to others than the members. CloudNativePG runs in `cnpg-system`.

    In `sim check` the labels of a namespace are unknown, and so are those that pods get while they run. A selector blocks only if it
    cannot mean them.

    Nothing is blocked if a policy of Cilium or Calico may select the pod.

lifecycle-operator: >
  The operator that the key operator gives to a set. Its timing is assumed: it looks every 5 s, repeats a switchover after 20 s, replaces
  an unready old pod out of turn after 30 s, and gives a primary that was down on purpose 2 minutes.

  Its webhook works while it is down, and backups that fall due then are skipped.

kro:
  about: >
    It runs the ResourceGraphDefinitions of kro v0.9.4. The faults `stop`, `slow` and `stale` take it.
    `resource["Database/shop"].status.state` is the state of an instance.

    It creates each object once those that it refers to are ready, and tries again every 3 s. It deletes in reverse order
    (`operator-deletes-too-early`). A refused object puts the instance into `ERROR` (`operator-storage-refused`). The annotation
    `kro.run/reconcile: suspended` stops all but deletion. If a definition becomes invalid, instances keep the last valid one; if it is
    deleted, nobody looks after them (`operator-definition-deleted-first`). kro also undoes your changes (`operator-undoes-scale`), waits
    without an error (`operator-waits-for-secret`), deletes what is no longer included (`operator-prunes-running-backup`), and takes over
    existing objects (`operator-takes-over-service`).

    `readyWhen` says when an object is ready, `includeWhen` and `forEach` which objects there are, and `externalRef` reads one that
    exists. An instance keeps `kro.run/finalizer` until all are gone.
  refused: >
    Refused: `scope: Cluster`, your own `status.conditions`, an `externalRef` with a selector, and the CEL functions of kro and Kubernetes
    except `merge`. kro v0.9.4 itself lacks `hasAll`, `hasAny`, `hasExactly`, `hasOnly`, `base64.encodeUrl`, `base64.decodeUrl`,
    `json.parse`, `yaml.parse` and `yaml.encode`. CEL's own extensions for strings, lists, optional values, bindings and base64 work. Not
    modelled: graph revisions, the resync after 10 hours, the check that a new schema fits the old, and irregular plurals.

custom-resources, CustomResourceDefinition: >
  Custom resources are pruned, defaulted and validated by Kubernetes' own packages. An update may keep a value that a newer schema
  forbids. An object keeps the version in which it was last written.

  kubectl takes the plural, the singular and short names, and `get` also categories. In sim check, definitions take no part in the drills.

  Beyond the first 32 KiB of definitions, one is read only if the scenario has an object of its kind. One in
  `apiextensions.k8s.io/v1beta1` defines nothing. Only names, versions and the structure of schemas are checked, so a broken CEL rule
  fails at the first write. A column's path can have fields, indexes, wildcards, and filters with `==` or `!=`.

alertmanager:
  about: >
    It routes the alerts of a run, and never fails. It follows `matchers`, `match`, `match_re`, `continue` and what a route inherits;
    `group_by`, `group_wait`, `group_interval` and `repeat_interval`; time intervals and `inhibit_rules`.

    An alert that resolves while its group waits is never sent. An inhibited one is sent with the next message of its group after its
    source has resolved.
  receivers: >
    Of a receiver, sim reads only the name, the kinds of integration and `send_resolved`. A webhook, a chat or a mail counts as a page. To
    check the settings of an integration, use `amtool check-config`.
  sources: >
    An `alertmanager.yml` works by itself, or in a Secret or ConfigMap under the key `alertmanager.yaml`, `alertmanager.yml` or
    `alertmanager.yaml.gz`.

    An AlertmanagerConfig takes only the alerts of its namespace, which is `default` if it names none.

    Helm values work with `alertmanager.config`, `alertmanager.stringConfig` or `config`. A missing root receiver is `"null"`, and a
    missing `group_by` is `[namespace]`, as in kube-prometheus-stack. The chart's own routes and inhibitions are not added: give the
    output of `helm template` for those.

prometheus:
  about: >
    Each cluster has its own Prometheus. It runs in the pods with the image `prometheus` if there are any, and otherwise beside the
    control plane. While it does not run, nothing is scraped and no rule is evaluated. Its configuration is not read, and of several
    replicas the oldest one scrapes. A Prometheus or a kube-state-metrics that is cut off from the API server keeps the objects that it
    had.
  scrapes: >
    Prometheus scrapes each target every 30 s, at a phase that the seed chooses. The series of a scrape that fails, or of a target that is
    gone, end at once.
  discovery: >
    Your pods are found by ServiceMonitors, PodMonitors and the annotation `prometheus.io/scrape`, once they have an address, Ready or
    not. A terminating pod leaves the targets of its Service, unless that publishes addresses that are not ready. A monitor's `interval`,
    `targetLabels`, `podTargetLabels`, `honorLabels`, `relabelings` and `metricRelabelings` apply. Only monitors among the manifests
    count, not those that a step applies. A target that is no known exporter has only `up`.
  failures: >
    `up` is 0 while a target's process does not run or hangs, and while a network fault parts Prometheus from it, in either direction. A
    degraded link is assumed to do that from 2.5 s of latency, or 50% loss. NetworkPolicies are assumed to let Prometheus through.
  before-and-after: >
    Rules look back, and wait. So `sim` takes the state before the first step to have lasted for long, unless that step comes before the
    pods are Ready. After the run it judges for the longest `for` of the rules, up to two hours, and at least 15 minutes more.

    If all is well at the end and no backup is due, the last state is held for that time. Otherwise the same run goes on until nothing
    changes any more: nobody helps, repeated steps end, and each client asks at most every 2 s.
  pointing: >
    An alert points at a set if its labels name the set, or one of its pods, claims, volumes, Services, budgets or autoscalers, or a node
    on which a pod ran at the fault. If `sum` or `absent` has dropped these labels, the selectors of its rule count. An alert points at a
    node if it names the node, a pod on it, or the set of such a pod. A namespace alone points elsewhere. An alert that was already firing
    tells at once, and one that fires after the failure is over still tells.

    `Watchdog`, `InfoInhibitor`, `DeadMansSwitch` and the severities `none` and `info` never count. Neither does an alert that fires
    before anything has happened.

exporters: >
  Exporters that operators add are not simulated, except Strimzi's `kafkaExporter`. Metrics about roles, members and parts need a process
  that has them.

  An exporter in a pod of its own asks a Ready pod of the Service that its arguments or variables name, or else the first database in its
  namespace that fits. An alert with the labels of that pod points at this database. Labels that name a cluster, a replica set or a master
  have the name of the StatefulSet, and those that name a member have that of its pod.

  The lag of a connected replica is the age of the oldest write that it lacks. A replica notices a silent primary after 60 s, and then
  shows no lag: PostgreSQL reports 0, and MySQL nothing.

backup-scripts:
  about: >
    The scripts of Jobs that copy or restore a database are run.
  logins: >
    A tool connects to the server that its options, URI or variables such as `PGHOST` name, and gets what that member holds, even from a
    lagging replica. NetworkPolicies apply. A password counts if the server's variables set one, as `MYSQL_ROOT_PASSWORD` does; MongoDB
    refuses a login if `ALLOW_EMPTY_PASSWORD` leaves it without users. A script fails if a mounted ConfigMap or Secret lacks the key that
    it needs, and so does a tool whose option names such a file.
  images: >
    An official Docker image must contain the tool, unless the script installs something: `mariadb:11` has no `mysqldump`. A client for
    the object store is assumed. Versions come from image tags: `pg_dump` refuses a newer major version, and `pg_restore` a newer format.
    The run says what it assumes.
  time-and-room: >
    A dump has the data of its start; with `pg_basebackup` and `mongodump --oplog`, that of its end. It takes as long as the disks need
    for the set's `data`, read 16 KiB at a time, or 256 KiB for files and Raft's snapshots. It needs as much room as the data, or a
    quarter if compressed. A full claim or a killed tool leaves a partial file. An `emptyDir` past its limit gets the pod evicted, and
    files in memory count against the memory limit.
  permissions: >
    Without an `fsGroup`, only root can write to a new ext4 disk or in another user's directory, until a pod runs `chown`, `chmod` or
    `umask`. A network share from before the run is assumed to have the directories that scripts write to, unless their names contain the
    year.

    Nothing can be written to a read-only mount or root file system.

snapshot-controller:
  about: >
    A snapshot is ready once the set's `data` is copied, at 125 MiB/s, which the driver can notice up to 5 minutes late.
    `status.creationTime` is the moment of its data. Its `restoreSize` is the disk's, rounded up to whole GiB or the class's `sizeStep`.
  restore-time: >
    On a known type of disk, a restored volume is usable at once, but writes take up to half a second longer until its blocks have
    arrived, at 50 MiB/s or the class's `volumeInitializationRate` (`restored-volume-is-slow`). On other disks the claim is Bound after a
    copy at an assumed 500 MiB/s.

velero:
  about: >
    It backs up and restores as Velero v1.18.3 does.
  volumes: >
    By default, volumes get snapshots, 5 s or more apart, which stay in the cluster's storage unless `snapshotMoveData` is set. Claims
    with the same label `velero.io/volume-group` are copied at one instant, given a `VolumeGroupSnapshotClass` labelled
    `velero.io/csi-volumegroupsnapshot-class: "true"`. `defaultVolumesToFsBackup` or the annotation `backup.velero.io/backup-volumes`
    copies files instead. A database that writes meanwhile does not start from them (`velero-files-of-a-running-database`). For local-path
    volumes, a rehearsal is undecided unless the class has the annotation `defaultVolumeType: local`.
  hooks: >
    Hooks can dump and load a database as Jobs do. `fsfreeze`, `sleep`, `false` and `exit 1` work, other commands do nothing, and a lock
    ends with its command.
  left-out: >
    Volume policies, resource modifiers and plugins other than CSI are not simulated. Nor are Kasten K10, which has policies and restore
    points for whole applications, and Stash, which runs restic or a dump for each workload.

kubefed: >
  KubeFed's hub is the first cluster, for top-level manifests. Every simulated kind has a Federated one, such as `FederatedStatefulSet` or
  `FederatedServiceExport`, with `clusters` or `clusterSelector`, JSON patches as overrides, `retainReplicas` and `kubefed.io/orphan`. A
  `FederatedNamespace` narrows the placement. Each cluster gets all replicas, an existing object is taken over, and a deletion waits for
  all clusters. `ReplicaSchedulingPreference` has no effect.

  The default `op` of an override is `replace`. At the hub, an object has the condition `Propagation` and each cluster's failure.

karmada: >
  Karmada's hub is a cluster without pods: `karmada: {manifests: [mysql.yaml, policy.yaml]}`. `PropagationPolicy` and `OverridePolicy`
  work, also for the whole hub, with `clusterAffinity`, `clusterAffinities`, `spreadConstraints` by cluster, `priority`, `propagateDeps`,
  `suspension`, `conflictResolution` and `preserveResourcesOnDeletion`. Replicas are `Duplicated` or `Divided`; each part counts from
  ordinal 0, and the number of nodes stands for free room. Copies outlive their policy. `sim` refuses `failover.application`,
  `activationPreference`, `workloadAffinity`, `overflowAffinities`, `fieldOverrider`, and spreading by region or zone.

  Overrides are `plaintext`, and those for images, commands, arguments, labels and annotations. An object that exists is left alone,
  unless `conflictResolution` is `Overwrite`. At the hub, a set has the sum of its replicas.

served-api:
  about: >
    The API server of sim serve has the scenario's version of Kubernetes. `kubectl api-resources` lists its kinds. Discovery, OpenAPI v2
    and v3, JSON, YAML, protobuf, tables, field selectors, paging, watches with bookmarks, all kinds of patch, server-side apply, dry runs
    and field validation work. So do the subresources `status`, `scale`, `resize`, `eviction`, `binding`, `finalize`, `approval` and
    `token`. Each of several clusters is below `/clusters/NAME`, which `kubectl get --raw` needs written out.
  refused: >
    `exec`, `attach`, `port-forward`, `proxy`, ephemeral containers and the metrics API are refused. Alpha and beta APIs,
    PodCertificateRequests, DeviceTaintRules and StorageVersionMigrations are not served.
  access: >
    A client is the administrator, unless it impersonates somebody (`kubectl --as`) or has a kubeconfig from `sim do kubeconfig`. Then
    RBAC decides, and the account need not exist. Of the default roles only those for discovery and reviews, `cluster-admin`,
    `system:auth-delegator` and `extension-apiserver-authentication-reader` count, and no list shows them. Aggregated roles count, but
    are not filled. Tokens from the API have no signature and do not change who a client is. Pod Security is not enforced.
  endpoints: >
    v1 Endpoints are filled if the scenario has `endpoints: true`, which sim serve adds unless it has `request` steps. They are not cut
    at 1,000 addresses, and those that you write are not mirrored to EndpointSlices.
  stored-kinds: >
    Kinds such as Ingresses and admission policies are only stored. Like webhook configurations they are barely validated, but for RBAC's.
    Conversion webhooks are never called, so versions of a custom kind differ only in `apiVersion`.
  webhooks: >
    Admission webhooks are called for the writes of clients, not for those of controllers, of a scenario or of `sim do`. `--webhook` names
    the port of 127.0.0.1 for a Service, and only loopback URLs are dialled. Without a `caBundle` the certificate is not checked.

    A webhook is skipped with a warning if its URL is elsewhere, if nobody serves it and its Service exists or it came with the scenario,
    if it wants a built-in kind in another version, or if a `matchCondition` needs `authorizer` or Kubernetes' own CEL functions.

    Built-in admission comes after the mutating webhooks. One denial saves a whole collection. A write that ends in admission is in
    neither the trace nor the saved session.
  schemas: >
    Built-in schemas have no enums or defaults. Custom kinds, APIServices, `flowcontrol` and `resource` have no protobuf. `autoscaling/v1`
    shows only the CPU target.

    Objects also come as `Table`, with `includeObject`, and as `PartialObjectMetadata`. Field selectors are those of Kubernetes, and a
    definition's `selectableFields`.
  managedFields: >
    A scenario's objects get `managedFields` and node ports when a client first writes them, and count as written by
    `kubectl-client-side-apply`. A Secret's `stringData` is managed as `data`. A controller takes over the fields that it changes, so an
    apply conflicts with an autoscaler.
  outside: >
    Nothing listens on node ports, no load balancer appears, and a Node that you create never becomes ready.
  watches: >
    At least the last 2,048 changes are kept; an older watch or page gets 410. A watch lasts 30 minutes by default, with a bookmark every
    minute. It can use a WebSocket.

    All pages of a list show the same instant. A `resourceVersion` in the future gets 504 after 3 s. `Exact`, `NotOlderThan` and
    `sendInitialEvents` work.
  logs: >
    Events, in `v1` and `events.k8s.io/v1`, last an hour, have their own resource versions, and are not saved. A pod's log has the trace's
    events about its container.

    `follow`, `previous`, `tailLines`, `limitBytes`, `timestamps`, `sinceSeconds` and `sinceTime` work. A node that is down or cut off
    serves no logs.
  outages: >
    Real clients feel faults too. `stop kube-apiserver` breaks their connections with `EOF`. `slow` delays answers, divided by the speed.
    `stale` makes watches and reads with `resourceVersion=0` lag. A crashed cluster does not answer for up to 30 s, and then breaks the
    connection.
  health: >
    `/healthz`, `/livez` and `/readyz` answer.
  control: >
    `/sim/` controls the session, whatever has happened to the cluster. A POST needs `Content-Type: application/json`, errors are a
    `Status`, and the Go client is `serve.Client`.

    `GET /sim/status` returns the time, the speed, the clusters and the faults.

    `GET /sim/moments?follow=true` returns the story, as lines of JSON.

    `POST /sim/time` takes `{"speed": "100x"}` (or `full`, `paused`, `resume`) or `{"step": "60s"}`, and returns the status.

    `POST /sim/do` takes `{"line": "kill mysql-0"}`, optionally with `"cluster"`. It returns the name of the new step, and lines to show.

    `POST /sim/stop` ends the session.

multicluster-services, ServiceExport, ServiceImport: >
  A `ServiceExport` (KEP-1645) gives every cluster that has the namespace a `ServiceImport`. Then `mysql.default.svc.clusterset.local`
  leads to the Ready pods of all exporting clusters, with no preference for near ones, and
  `mysql-0.east.mysql.default.svc.clusterset.local` to one pod of a headless Service. Containers can use these names, and so can a client
  with `domain: clusterset.local`. Members of a database look each other up only in `cluster.local`.

  If exports disagree, the oldest wins and all get the condition `Conflict`. The pods of a lost cluster stay in the names for an assumed
  30 to 40 s.

database-files:
  about: >
    The data is on the first claim that a container mounts; in a manifest without any mounts, on the first claim. Without a claim it is in
    the first writable emptyDir, which ends with its pod, or hostPath, which stays on its node. Paths such as `/etc`, `/tmp`, `/run` and
    `/var/log` do not count. Otherwise the data ends with the container.

    If the variable `PGDATA` names a directory, the claim must be mounted there or above. If an official image is known to write outside
    the claim, `sim` warns, and the data ends with the container, as in a cluster. Other images may move their data between versions, so
    the model keeps it, and the run says `Not simulated` with the path when a member starts again. So it does for a log or a `nodes.conf`
    outside the claim. A container without any command or variables counts as a sketch, and is not checked.
  versions: >
    `sim` takes the version from the image's tag. A server exits with code 1 if it cannot start on the files of its volume. PostgreSQL
    refuses another major version. MySQL refuses the files of a newer release series. MySQL and MongoDB refuse an update that skips a
    series; `featureCompatibilityVersion` is assumed to be set after each update. MariaDB refuses nothing.
