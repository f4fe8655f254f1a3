# An example of each simulated kind. The test gives it a name and a namespace.
# changes are merge patches: valid ones, invalid ones, and some of fields that cannot change. A change of status also goes to the subresource.
- object:
    apiVersion: v1
    kind: Namespace
  changes:
  - spec: {finalizers: []}
  - status: {conditions: [{type: NamespaceContentRemaining, status: "False"}]}
  - status: {phase: Terminating}
- object:
    apiVersion: v1
    kind: Node
    spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}
    status: {capacity: {cpu: "4", memory: 16Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
  fields: [spec.unschedulable=true, spec.unschedulable=false]
  changes:
  - spec: {unschedulable: true}
  - spec: {taints: [{key: dedicated, value: db, effect: NoSchedule}]}
  - spec: {taints: [{key: dedicated, effect: Never}]}
  - status: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady}]}
  - status: {capacity: {cpu: "-1"}}
- object:
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    provisioner: disk.example.com
  changes:
  - allowVolumeExpansion: true
  - provisioner: other.example.com
  - reclaimPolicy: Keep
  - mountOptions: [noatime]
- object:
    apiVersion: scheduling.k8s.io/v1
    kind: PriorityClass
    value: 1000
  changes:
  - description: databases
  - value: 2000
  - preemptionPolicy: Sometimes
- object:
    apiVersion: v1
    kind: ResourceQuota
    spec: {hard: {count/widgets.example.org: "100"}}
  changes:
  - spec: {hard: {count/widgets.example.org: "200"}}
  - spec: {hard: {pods: "-1"}}
  - status: {used: {count/widgets.example.org: "1"}}
- object:
    apiVersion: v1
    kind: LimitRange
    spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Ti}}]}
  changes:
  - spec: {limits: [{type: Container, max: {cpu: "2"}}]}
  - spec: {limits: [{type: Container, max: {cpu: "1"}, min: {cpu: "2"}}]}
- object:
    apiVersion: v1
    kind: ConfigMap
    data: {my.cnf: "[mysqld]"}
  changes:
  - data: {my.cnf: null, other: x}
  - data: {"a b": x}
  - binaryData: {blob: AAEC}
  - immutable: true
- object:
    apiVersion: v1
    kind: Secret
    data: {user: cm9vdA==}
  fields: [type=Opaque, type!=Opaque]
  changes:
  - stringData: {greeting: hello}
  - type: kubernetes.io/tls
  - data: {user: "not base64"}
  - immutable: true
- object:
    apiVersion: v1
    kind: ServiceAccount
  changes:
  - automountServiceAccountToken: false
  - imagePullSecrets: [{name: registry}]
- object:
    apiVersion: v1
    kind: Service
    spec: {selector: {app: db}, ports: [{name: sql, port: 3306}]}
  fields: [spec.type=ClusterIP, spec.clusterIP=None]
  changes:
  - spec: {clusterIP: None}
  - spec: {type: NodePort}
  - spec: {sessionAffinity: ClientIP}
  - spec: {ports: [{name: metrics, port: 9104, targetPort: metrics}]}
  - spec: {ports: [{name: sql, port: 70000}]}
  - status: {conditions: [{type: Ready, status: "True", reason: Fine, message: "", lastTransitionTime: "2000-01-01T00:00:00Z"}]}
- object:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    spec: {podSelector: {matchLabels: {app: db}}}
  changes:
  - spec: {ingress: [{ports: [{port: 3306}]}]}
  - spec: {egress: [{to: [{ipBlock: {cidr: nowhere}}]}]}
- object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    spec: {minAvailable: 1, selector: {matchLabels: {tier: gold}}}
  changes:
  - spec: {minAvailable: 50%}
  - spec: {maxUnavailable: 1}
  - status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, observedGeneration: 1}
  - status: {disruptionsAllowed: -1}
- object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: a}}
  changes:
  - spec: {minReplicas: 2}
  - spec: {maxReplicas: 0}
  - spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}
  - status: {currentReplicas: 2, desiredReplicas: 3}
- object: {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: a}}}
  changes: [{spec: {minReplicas: 2}}, {spec: {targetCPUUtilizationPercentage: 60}}]
- object:
    apiVersion: apps/v1
    kind: StatefulSet
    spec:
      serviceName: db
      replicas: 3
      selector: &selector {matchLabels: {app: db}}
      template: &template
        metadata: {labels: {app: db}}
        spec: {containers: [{name: db, image: "mysql:8.4", ports: [{containerPort: 3306}]}]}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  changes:
  - spec: {replicas: 5}
  - spec: {replicas: -1}
  - spec: {serviceName: other}
  - &image {spec: {template: {spec: {containers: [{name: db, image: "mysql:8.5"}]}}}}
  - &sidecar {spec: {template: {spec: {containers: [{name: exporter, image: exporter}]}}}}
  - &relabel {spec: {template: {metadata: {labels: {app: other}}}}}
  - spec: {updateStrategy: {type: OnDelete}}
  - &ready {status: {replicas: 3, readyReplicas: 2, availableReplicas: 2}}
  - &overfull {status: {replicas: 1, readyReplicas: 2}}
- object: {apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {spec: {replicas: 1}}}
  changes:
  - revision: 2
  - revision: -1
- object: {apiVersion: apps/v1, kind: Deployment, spec: {selector: *selector, template: *template}}
  changes: [*image, *sidecar, *relabel, *ready, *overfull, {spec: {replicas: 0}}, {spec: {paused: true}}, {spec: {strategy: {type: Recreate}}}]
- object: {apiVersion: apps/v1, kind: ReplicaSet, spec: {selector: *selector, template: *template}}
  fields: [status.replicas=0]
  changes: [*image, *relabel, *ready, *overfull, {spec: {minReadySeconds: -1}}]
- object: {apiVersion: apps/v1, kind: DaemonSet, spec: {selector: *selector, template: *template}}
  changes: [*image, *relabel, {spec: {minReadySeconds: 5}}, {status: {desiredNumberScheduled: 2}}]
- object:
    apiVersion: batch/v1
    kind: Job
    spec: &job {template: {spec: {restartPolicy: Never, containers: [{name: db, image: "mysql:8.4"}]}}}
  fields: [status.successful=0]
  changes: [*image, {spec: {suspend: true}}, {spec: {parallelism: 2}}, {spec: {backoffLimit: -1}}, {status: {active: 1, startTime: "2000-01-01T00:00:00Z"}}]
- object: {apiVersion: batch/v1, kind: CronJob, spec: {schedule: "0 3 * * *", jobTemplate: {spec: *job}}}
  changes:
  - spec: {suspend: true}
  - spec: {schedule: daily}
  - spec: {concurrencyPolicy: Forbid}
  - status: {lastScheduleTime: "2000-01-01T00:00:00Z"}
- object:
    apiVersion: v1
    kind: Pod
    spec: {containers: [{name: db, image: "mysql:8.4", resources: {requests: {cpu: 500m}}}]}
  second: {spec: {nodeName: a}}
  fields: [spec.nodeName=a, "spec.nodeName=", status.phase=Pending, status.phase!=Running, spec.restartPolicy=Always, spec.serviceAccountName=default]
  changes:
  - spec: {containers: [{name: db, image: "mysql:8.5"}]}
  - spec: {containers: [{name: db, image: "mysql:8.4", resources: {requests: {cpu: "1"}}}]}
  - spec: {containers: [{name: DB, image: "mysql:8.4"}]}
  - spec: {activeDeadlineSeconds: 60}
  - spec: {priorityClassName: missing}
  - spec: {hostname: db}
  - spec: {ephemeralContainers: [{name: debug, image: busybox}]}
  - status: {phase: Running, podIP: 10.244.0.5, conditions: [{type: Ready, status: "True"}]}
- object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    spec: {accessModes: [ReadWriteOnce], storageClassName: a, resources: {requests: {storage: 1Gi}}}
  changes:
  - spec: {resources: {requests: {storage: 2Gi}}}
  - spec: {volumeName: a}
  - spec: {accessModes: [Often]}
  - status: {phase: Bound, capacity: {storage: 1Gi}}
- object:
    apiVersion: v1
    kind: PersistentVolume
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: disk.example.com, volumeHandle: vol-1}}
  changes:
  - spec: {persistentVolumeReclaimPolicy: Delete}
  - spec: {claimRef: {namespace: default, name: a}}
  - spec: {capacity: {storage: "-1"}}
  - status: {phase: Available}
- object: {apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, spec: {attacher: disk.example.com, nodeName: a, source: {persistentVolumeName: a}}}
  changes: [{spec: {nodeName: b}}, {status: {attached: true}}]
- object: {apiVersion: storage.k8s.io/v1, kind: CSINode, spec: {drivers: []}}
  changes: [{spec: {drivers: [{name: disk.example.com, nodeID: i-1, allocatable: {count: 25}}]}}]
- object: {apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {attachRequired: true}}
  changes: [{spec: {attachRequired: false}}, {spec: {podInfoOnMount: true}}, {spec: {fsGroupPolicy: Maybe}}]
- object: {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, endpoints: [{addresses: [10.244.0.5]}], ports: [{port: 3306}]}
  changes: [{endpoints: [{addresses: [10.244.0.6], conditions: {ready: false}}]}, {addressType: IPv6}]
- object: {apiVersion: coordination.k8s.io/v1, kind: Lease, spec: {holderIdentity: one, leaseDurationSeconds: 15}}
  changes: [{spec: {holderIdentity: two, renewTime: "2000-01-01T00:00:01.000000Z"}}, {spec: {leaseDurationSeconds: 0}}]
