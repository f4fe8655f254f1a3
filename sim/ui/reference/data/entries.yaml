# Entries that have no table in the code. Their keys are the fields of Entry.

- {kind: target, name: pod, example: pod mysql-0, text: ["The pod with that name. The word pod can be left out."]}
- {kind: target, name: the primary of, aliases: [primary], example: the primary of mysql, text: ["The pod that leads the set."]}
- {kind: target, name: a replica of, aliases: [replica], example: a replica of mysql, text: ["One running peer of the set that is not the leader, by a seeded choice."]}
- {kind: target, name: the pods of, example: the pods of mysql, text: ["The running pods of the set."]}
- {kind: target, name: pods with, example: "pods with app=mysql,role=replica", text: ["The running pods with all these labels."]}
- kind: target
  name: the majority side of
  example: the majority side of mysql
  text: ["Just enough running peers of the set for a majority of the voters: the primary, if there is one, and others by a seeded choice."]
- {kind: target, name: the minority side of, example: the minority side of mysql, text: ["The peers that are not on the majority side at that instant."]}
- {kind: target, name: node, example: node node-a, text: ["The node and everything on it."]}
- {kind: target, name: the node of, example: the node of the primary of mysql, text: ["The node on which that pod runs."]}
- {kind: target, name: the nodes of, example: the nodes of mysql, text: ["The nodes on which pods of the set run."]}
- {kind: target, name: nodes with, example: nodes with disk=ssd, text: ["The nodes with all these labels in the API server."]}
- {kind: target, name: every node, example: every node, text: ["All nodes."]}
- {kind: target, name: zone, example: zone zone-a, text: ["The zone, everything in it, and the clients there."]}
- {kind: target, name: the zone of, example: the zone of mysql-0, text: ["The zone of the node on which that pod runs."]}
- {kind: target, name: client, example: client writer, text: ["The client, as a place in the network."]}
- {kind: target, name: cluster, example: cluster east, text: ["A whole cluster, for crash, partition, hold and degrade."]}
- {kind: target, name: region, example: region us-east, text: ["The clusters of a region, for crash, partition, hold and degrade."]}
- {kind: target, name: the control plane, example: the control plane, text: ["The API server, the controllers, the scheduler, the CSI driver and DNS."]}
- {kind: target, name: everything else, example: everything else, text: ["Everything that is not on the other side of a network fault."]}
- {kind: target, name: and, example: mysql-0 and client writer, text: ["Both together. Each must exist."]}
- kind: target
  name: one of
  example: one of mysql-0, mysql-1, node node-a
  text:
    - One of those that exist, by a seeded choice.
    - "It also chooses from a group: one of the pods of mysql, one of pods with role=replica, one of the nodes, one of nodes with disk=ssd, one of the zones.
      Of those it takes a machine that is down only if all are."

- {kind: condition, name: now, type: double, text: ["The seconds since the beginning of the run."]}
- kind: condition
  name: failed
  usage: failed(NAME)
  type: bool
  text: ["Whether a StatefulSet, node, CronJob, Job or Velero Schedule had a failure."]
  see: [{kind: failure}]
- kind: condition
  name: told
  usage: told(NAME)
  type: duration
  text:
    - The time from the beginning of a failure until an alert that points at it fired, or never; of several failures, the longest.
    - It has no value if nothing failed, or if no judged rule told of it and some rule could not be judged. The expectation then fails, and says why.
    - told("mysql").getMinutes() is a number, for a lesson's question.
  see: [{kind: failure}]
- kind: condition
  name: paged
  usage: paged(NAME)
  type: duration
  text: ["Like told, but until Alertmanager sent such an alert to a person."]
  see: [{kind: condition, name: told}]
- {kind: condition, name: never, type: duration, text: ["Longer than any duration: what told, paged and firedAt return if it did not happen."]}
- {kind: condition, name: fired, usage: fired(ALERT), type: bool, text: ["Whether an alert of this name fired. It has no value for a rule that could not be judged."]}
- {kind: condition, name: firedAt, usage: firedAt(ALERT), type: duration, text: ["When the alert first fired, from the beginning of the run, or never."]}
- {kind: condition, name: pending, usage: pending(ALERT), type: bool, text: ["Whether the alert was pending or fired."]}
- {kind: condition, name: firstAlert, usage: firstAlert(), type: string, text: ["The name of the first alert that fired and counts, or ''."]}
- {kind: condition, name: falseAlarms, usage: falseAlarms(), type: list, text: ["The names of the alerts that count, and fired although nothing failed or stayed undone."]}

- kind: failure
  name: outage
  text:
    - A client has no success for 10 s, for all of the data or for a part. Outages less than a minute apart are one. One that begins after the run counts from a minute.
    - It begins with the last success, or a step right after it. It hurts clients.
- {kind: failure, name: lost writes, text: ["Acknowledged writes are missing at the end.", "It begins with the step that lost them. It hurts clients."]}
- kind: failure
  name: split brain
  text:
    - A set has several primaries for 10 s, or the old one acknowledges writes.
    - It begins with the second primary. It hurts clients if there are such writes.
- {kind: failure, name: no primary, text: ["A failover does not end, and no client's outage shows that.", "It begins when the primary is lost."]}
- {kind: failure, name: gone, text: ["A set stays deleted or scaled to zero, unless its clients are served elsewhere.", "It begins with that step."]}
- kind: failure
  name: pod down
  text: ["A pod is missing or not Ready for a minute longer than its first start took, not counting its shutdown.", "It begins with the step that caused it."]
- kind: failure
  name: node down
  text: ["A node is off or not Ready for more than a minute; a new or cordoned one for 15 minutes.", "It begins with the step that caused it."]
- {kind: failure, name: no backup, text: ["Two starts in a row of a CronJob or a Schedule bring no success.", "It begins with the first of them."]}
- {kind: failure, name: bad backup, text: ["A Job is Complete, although its command to copy the database failed.", "It begins with that Job."]}

- kind: metric
  name: jobs
  text: ["The jobs that Prometheus scrapes, and when their up is 0."]
  parts:
    - kind: metric
      name: jobs.kubelet
      text: ["Three targets for each Node, with the metrics_path /metrics, /metrics/cadvisor and /metrics/probes. up is 0 while the machine is down."]
    - kind: metric
      name: jobs.control-plane
      aliases: [apiserver, kube-scheduler, kube-controller-manager, kube-dns]
      text:
        - The jobs apiserver, kube-scheduler, kube-controller-manager and kube-dns have one target each. up is 0 while it is stopped, or slow by 10 s or more.
          The scheduler and the controller manager also fail after 10 s without the API server.
    - kind: metric
      name: jobs.kube-state-metrics
      text: ["Each pod with that image, or else one target beside the control plane. up is 0 while its process does not run, or hangs."]
    - {kind: metric, name: jobs.velero, text: ["One target, if the run has a Backup or a Schedule."]}
    - kind: metric
      name: jobs.ServiceMonitor
      aliases: [ServiceMonitor]
      text: ["The job is the Service's name, or its jobLabel. The other labels are namespace, service, pod, container and endpoint."]
    - kind: metric
      name: jobs.PodMonitor
      aliases: [PodMonitor]
      text:
        - The job of a PodMonitor, or of CloudNativePG's enablePodMonitor, is NAMESPACE/NAME, or its jobLabel. The other labels are namespace, pod, container and endpoint.
    - kind: metric
      name: jobs.annotation
      aliases: [prometheus.io/scrape]
      text:
        - With prometheus.io/scrape on a pod or a Service, the job is kubernetes-pods or kubernetes-service-endpoints. The other labels are namespace, node,
          pod or service, and the object's labels.
    - kind: metric
      name: jobs.unselected
      text:
        - A container that nothing selects is scraped if it is a database's exporter, or has a port and exporter in its image. The job is the name of the
          Service with its port, or else of its workload. The other labels are namespace, service, pod and container.

- kind: invariant
  name: linearizable
  text:
    - All reads and writes of clients have one order that agrees with time. It is checked at the end, if the database promises it.
    - A history that is too complex to decide is reported as undecided, and counts as broken.
- kind: invariant
  name: no-old-read
  text: ["A read sees every write that was acknowledged before it began. It is checked at the end, if the database promises it."]
- kind: invariant
  name: no-acknowledged-write-lost
  text: ["Every acknowledged write is there at the end, if the database promises that."]
- kind: invariant
  name: recovers
  text:
    - The key recovers sets a time after the last step or the end of the last fault. From then on all pods of all sets must be Ready and updated,
      each member of a database must serve, each database with a primary must have one, and each client must be served.
    - A failure to recover is reported only at the end, because a later step may still fix it.
- {kind: invariant, name: every-client-has-keys, text: ["The part that a client names exists."]}
- {kind: invariant, name: somebody-is-paged, text: ["With sim explore --alerts-must, somebody is paged whenever clients are hurt."]}
