# Each variant is a way in which alerts surprise people. Unless it says otherwise, the fault begins at 3m.
#
# The bounds are sums, not measurements: Kubernetes notices a dead node after 40 to 50 s, the next scrape and the next evaluation each come
# within 30 s, and then the rule's "for" begins.
for: 6m

cluster:
  zones: [zone-a]
  nodesPerZone: 3
  nodes: [{name: big, zone: zone-a, cpu: "16", memory: 64Gi}] # the emptiest, so mysql-0 starts here

manifests: [mysql.yaml]
runs: {mysql: replicated}
clients: [{name: shop, writes: mysql-primary, rate: 0.5, from: 2m}]
alerts: [sets.rules.yaml]

variants:
  scaled-to-zero:
    steps: [{at: 3m, kubectl: scale statefulset/mysql --replicas=0}]
    expect: [{finally: 'failed("mysql") && firstAlert() == ""'}]

  deleted:
    alerts:
      - {name: own, rules: [{alert: SetGone, expr: 'absent(kube_statefulset_replicas{statefulset="mysql"})', for: 2m}]}
    steps: [{at: 3m, kubectl: delete statefulset mysql}]
    expect:
      - finally: firstAlert() == "SetGone" && told("mysql") >= duration("115s") && told("mysql") <= duration("3m")
      - finally: '!pending("SetShortNow") && !pending("SetShort")'

  node-dies:
    alerts: [nodes.rules.yaml]
    for: 38m
    steps: [{at: 3m, crash: node big}]
    expect:
      - finally: firedAt("ManyKubeletsSilent") >= duration("13m") && firedAt("ManyKubeletsSilent") <= duration("14m")
      - finally: firedAt("NodeSilent") >= duration("18m40s") && firedAt("NodeSilent") <= duration("20m")
      - finally: firedAt("PodUnready") >= duration("18m40s") && firedAt("PodUnready") <= duration("20m")
      - name: the eviction after 5 minutes changes the updated replicas, and 10 minutes without change have to pass again
        finally: firedAt("SetShort") >= duration("33m") && firedAt("SetShort") <= duration("35m")

  metrics-die-with-the-node:
    alerts: [nodes.rules.yaml]
    for: 30m
    manifests:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: kube-state-metrics}
        spec:
          selector: {matchLabels: {app: kube-state-metrics}}
          template:
            metadata: {labels: {app: kube-state-metrics}}
            spec: {containers: [{name: main, image: "kube-state-metrics:v2.17.0", resources: {requests: {cpu: 100m, memory: 256Mi}}}]}
    steps: [{at: 3m, crash: node big}]
    expect:
      - {at: 2m, that: 'pods.exists(p, p.name.startsWith("kube-state-metrics") && p.node == "big")'}
      - name: nothing is known of the node until the pod is replaced, 5 minutes later
        finally: firedAt("NodeSilent") >= duration("23m40s") && firedAt("NodeSilent") <= duration("25m15s")
      - name: the series of the new pod have no past, so nothing has changed in them
        finally: firedAt("SetShort") >= duration("23m40s") && firedAt("SetShort") <= duration("25m15s")

  backup-waits-for-a-volume:
    alerts:
      - jobs.rules.yaml
      - {name: own, rules: [{alert: ContainerWaits, expr: 'kube_pod_container_status_waiting_reason{reason!~"Crash.*"}', for: 1h}]}
    for: 85m
    manifests: [backup.yaml]
    clients: [{name: shop, drop: true}]
    steps: [{at: 15m, kubectl: drain big}, {at: 18m, kubectl: uncordon big}]
    expect:
      - {finally: cronjob.backup.active == 1 && cronjob.backup.lastSuccessSeconds < 900.0}
      - finally: failed("backup") && !fired("PodUnready") && !fired("LastRunFailed") && !fired("JobGaveUp")
      - finally: firedAt("PodPending") >= duration("35m") && firedAt("PodPending") <= duration("36m")
      - finally: firedAt("ContainerWaits") >= duration("80m") && firedAt("ContainerWaits") <= duration("81m")

  backup-never-succeeded:
    alerts: [jobs.rules.yaml]
    for: 35m
    manifests:
      - backup.yaml
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: backup}
        spec: {jobTemplate: {spec: {activeDeadlineSeconds: 120, template: {spec: {nodeSelector: {pool: gone}}}}}}
    expect: [{finally: 'failed("backup") && fired("JobGaveUp") && !pending("LastRunFailed")'}]

  backup-suspended:
    alerts: [jobs.rules.yaml]
    for: 35m
    manifests: [backup.yaml]
    steps: [{at: 15m, kubectl: 'patch cronjob backup -p ''{"spec":{"suspend":true}}'''}]
    expect: [{finally: 'firstAlert() == "ScheduleSuspended" && firedAt("ScheduleSuspended") <= duration("16m") && !fired("LastRunFailed")'}]

  exporter-dies-with-the-node:
    alerts: &exporter-rules
      - name: own
        rules:
          - {alert: ServerRefuses, expr: mysql_up < 1, for: 1m}
          - {alert: ExporterSilent, expr: 'up{pod=~"mysql-.*"} < 1', for: 1m}
    manifests: &exporter
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: mysql}
        spec:
          template: {spec: {containers: [{name: mysql}, {name: metrics, image: "mysqld-exporter:v0.17.2", ports: [{name: metrics, containerPort: 9104}]}]}}
    steps: [{at: 3m, crash: node big}]
    expect:
      - finally: '!pending("ServerRefuses")'
      - finally: firedAt("ExporterSilent") >= duration("4m") && firedAt("ExporterSilent") <= duration("5m")

  exporter-outlives-the-process:
    alerts: *exporter-rules
    manifests: *exporter
    steps: [{at: 3m, for: 150s, crashLoop: mysql-2}]
    expect: [{finally: 'fired("ServerRefuses") && !pending("ExporterSilent")'}]

  primary-cut-off:
    for: 8m
    cluster: {zones: [zone-b, zone-c], nodesPerZone: 1}
    clients: [{name: shop, writes: mysql-primary, zone: zone-a, rate: 2, from: 2m}]
    steps: [{at: 3m, for: 150s, partition: {from: zone zone-a, to: everything else}}]
    expect:
      - finally: client.shop.lost > 200
      - finally: fired("SetShortNow") && !fired("SetShort") && !fired("PodUnready")

  quick-failover:
    runs: {mysql: raft}
    for: 4m
    clients: [{name: shop, writes: mysql-primary, rate: 2, from: 2m}]
    steps: [{at: 3m, kill: the primary of mysql}]
    expect:
      - finally: failovers.size() == 1 && client.shop.maxOutageSeconds < 10.0
      - finally: '!failed("mysql") && firstAlert() == ""'

  healthy-rollout:
    runs: {mysql: raft}
    for: 8m
    clients: [{name: shop, writes: mysql-primary, rate: 2, from: 2m}]
    steps: [{at: 170s, for: 190s, slowStart: {target: the pods of mysql, by: 45s}}, {at: 3m, kubectl: rollout restart statefulset/mysql}]
    expect:
      - finally: set.mysql.readyReplicas == 3 && client.shop.maxOutageSeconds < 10.0
      - finally: falseAlarms() == ["SetShortNow"]
      - finally: firedAt("SetShortNow") >= duration("4m") && firedAt("SetShortNow") <= duration("5m")

  quota-refuses-the-pod:
    for: 31m
    files: {quota.yaml: [{apiVersion: v1, kind: ResourceQuota, metadata: {name: small}, spec: {hard: {pods: "2"}}}]}
    steps: [{at: 170s, kubectl: apply -f quota.yaml}, {at: 3m, kubectl: delete pod mysql-2}]
    expect:
      - finally: '!fired("SetHasUnreadyPods") && !fired("PodUnready")'
      - finally: firedAt("SetShortNow") >= duration("4m") && firedAt("SetShortNow") <= duration("5m")
      - finally: firedAt("SetShort") >= duration("27m30s") && firedAt("SetShort") <= duration("29m")

  one-node-of-twelve:
    alerts: [nodes.rules.yaml]
    cluster: {nodesPerZone: 11}
    steps: [{at: 3m, crash: node big}]
    expect: [{finally: 'fired("NodeSilent") && !pending("ManyKubeletsSilent")'}]

  cordoned-node-dies:
    alerts: [nodes.rules.yaml]
    steps: [{at: 170s, kubectl: cordon big}, {at: 3m, crash: node big}]
    expect: [{finally: 'fired("NodeTainted") && !pending("NodeSilent")'}]

  disk-full:
    alerts:
      - name: own
        rules:
          - {alert: VolumeFull, expr: kubelet_volume_stats_available_bytes < 0.03 * kubelet_volume_stats_capacity_bytes, for: 1m}
    runs: {mysql: raft}
    for: 22m
    steps: [{at: 3m, disk: {target: mysql-0, fault: full}}]
    expect:
      - name: the kubelet says nothing about the volume of a pod without a running container
        finally: '!fired("VolumeFull")'
      - name: the status says CrashLoopBackOff only once a back-off outlasts the minute until the kubelet's next sync
        finally: firedAt("PodBacksOff") >= duration("19m") && firedAt("PodBacksOff") <= duration("24m")

  crash-loop:
    alerts:
      - {name: own, rules: [{alert: RestartsQuickly, expr: 'increase(kube_pod_container_status_restarts_total[60s]) >= 4', for: 2m}]}
    for: 40m
    steps: [{at: 3m, crashLoop: mysql-2}]
    expect:
      - finally: pod["mysql-2"].restarts > 8
      - name: the back-off never allows four restarts a minute for two minutes
        finally: fired("PodBacksOff") && !fired("RestartsQuickly")

  dies-every-seven-minutes:
    for: 70m
    clients: [{name: shop, drop: true}]
    steps: [{at: 3m, every: 7m, kill: mysql-2}]
    expect:
      - name: the back-off has to grow until its gaps are shorter than the rule's 5 minutes
        finally: firedAt("PodBacksOff") >= duration("45m") && firedAt("PodBacksOff") <= duration("62m")

  renamed-metric:
    alerts: [{name: own, rules: [{alert: ReplicaAnHourBehind, expr: pg_replication_lag / 3600 > 1}]}]
    expect: [{finally: firstAlert() == ""}]

  members-cannot-be-scheduled:
    alerts:
      - name: own
        rules:
          - {alert: NoMajorityOfTargets, expr: 'avg by (job) (up{pod=~"etcd-.*"}) <= 0.5', for: 3m}
          - {alert: EvenMembers, expr: 'count(etcd_server_has_leader) % 2 < 1', for: 1m}
          - {alert: Leaderless, expr: etcd_server_has_leader < 1, for: 1m}
    for: 12m
    manifests:
      - {apiVersion: v1, kind: Service, metadata: {name: etcd}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: etcd}}}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: etcd}
        spec:
          serviceName: etcd
          replicas: 3
          podManagementPolicy: Parallel
          selector: {matchLabels: {app: etcd}}
          template:
            metadata: {labels: {app: etcd}}
            spec: {containers: [{name: etcd, image: "etcd:3.6", ports: [{name: metrics, containerPort: 2381}]}]}
    runs: {etcd: etcd}
    steps:
      - {at: 170s, kubectl: cordon big node-a-1 node-a-2 node-a-3}
      - {at: 3m, kubectl: delete pod etcd-2}
      - {at: 6m, kubectl: delete pod etcd-1}
    expect:
      - name: a pod without an address is no target, so all targets are up
        finally: '!fired("NoMajorityOfTargets")'
      - finally: firedAt("EvenMembers") < duration("6m") && firedAt("Leaderless") >= duration("7m") && fired("Leaderless")

  receiver-leads-nowhere:
    alertmanager: {route: {receiver: "null"}, receivers: [{name: "null"}]}
    steps: [{at: 3m, crash: node big}]
    expect: [{finally: 'told("mysql") < duration("3m") && paged("mysql") == never'}]

  broken-image:
    for: 31m
    steps: [{at: 170s, failPull: "mysql:nine"}, {at: 3m, kubectl: set image statefulset/mysql mysql=mysql:nine}]
    expect:
      - finally: firedAt("RolloutStuck") >= duration("22m30s") && firedAt("RolloutStuck") <= duration("24m")
      - finally: firedAt("SetShort") >= duration("27m30s") && firedAt("SetShort") <= duration("29m")

  broken-image-rolled-back:
    for: 33m
    steps:
      - {at: 170s, failPull: "mysql:nine"}
      - {at: 3m, kubectl: set image statefulset/mysql mysql=mysql:nine}
      - {at: 5m, kubectl: rollout undo statefulset/mysql}
    expect:
      - name: the revisions are equal again, although the broken pod stays
        finally: '!fired("RolloutStuck")'
      - finally: firedAt("SetShort") >= duration("29m30s") && firedAt("SetShort") <= duration("31m")
