# Fields and states that the runs do not reach. No API server sees these objects, so they are not complete.
apiVersion: v1
kind: Pod
metadata:
  name: odd
  ownerReferences: [{kind: Backup, name: a}, {kind: Job, name: b, controller: true}]
spec:
  runtimeClassName: sandbox
  hostNetwork: true
  priorityClassName: high
  tolerations: [{operator: Exists}, {operator: Exists}, {key: a, value: b, effect: NoExecute, tolerationSeconds: 0}]
  volumes: [{name: scratch, ephemeral: {}}, {name: old, persistentVolumeClaim: {claimName: old, readOnly: true}}]
  initContainers:
    - {name: sidecar, image: "s:1", restartPolicy: Always, resources: {limits: {cpu: 1500m}, requests: {memory: 1500m}}}
  containers:
    - name: main
      restartPolicy: Never
      resources: {limits: {ephemeral-storage: 1Gi, hugepages-2Mi: 4Mi, example.com/gpu: "1", kubernetes.io/other: "1", memory: 1Ei}}
status:
  reason: Terminated
  podIPs: [{ip: 10.0.0.1}, {ip: "fd00::1"}]
  conditions: [{type: DisruptionTarget, status: "True", reason: Custom}, {type: PodScheduled, status: "False", reason: SchedulingGated}]
  initContainerStatuses:
    - {name: done, state: {terminated: {reason: Completed}}}
    - {name: sidecar, lastState: {terminated: {exitCode: 2, reason: Error, finishedAt: "2026-01-01T00:00:00Z"}}}
  containerStatuses: [{name: main, state: {terminated: {reason: NodeLost}}}]
---
apiVersion: v1
kind: Node
metadata: {name: old, labels: {node-role.kubernetes.io/control-plane: ""}, deletionTimestamp: "2026-01-02T00:00:00Z"}
spec: {providerID: "cloud://1", podCIDR: 10.0.0.0/24}
status:
  capacity: {attachable-volumes-csi-a: "25", example.com/gpu: "2"}
  nodeInfo: {kernelVersion: k, osImage: o, containerRuntimeVersion: c, systemUUID: s}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: old, deletionTimestamp: "2026-01-02T00:00:00Z"}
spec: {ordinals: {start: 3}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: old, ownerReferences: [{kind: App, name: a, controller: true}], deletionTimestamp: "2026-01-02T00:00:00Z"}
status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: old, deletionTimestamp: "2026-01-02T00:00:00Z"}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: old, deletionTimestamp: "2026-01-02T00:00:00Z"}
---
apiVersion: v1
kind: Service
metadata: {name: old, deletionTimestamp: "2026-01-02T00:00:00Z"}
spec: {externalIPs: [192.0.2.1], externalName: elsewhere, loadBalancerIP: 192.0.2.2, externalTrafficPolicy: Local}
---
apiVersion: v1
kind: Namespace
metadata: {name: old}
status: {phase: Terminating, conditions: [{type: NamespaceContentRemaining, status: "True"}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: invalid, creationTimestamp: "2026-01-01T00:00:00Z"}
spec: {schedule: "61 * * * *"}
---
apiVersion: batch/v1
kind: Job
metadata: {name: by-policy}
status: {failed: 2, conditions: [{type: Failed, status: "True", reason: PodFailurePolicy}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: old, deletionTimestamp: "2026-01-02T00:00:00Z"}
spec:
  behavior: {scaleUp: {tolerance: 50m}, scaleDown: {tolerance: "0.2"}}
  metrics:
    - {type: ContainerResource, containerResource: {name: cpu, container: main, target: {averageUtilization: 50}}}
    - {type: Pods, pods: {metric: {name: a}, target: {averageValue: 1500m}}}
    - {type: Object, object: {metric: {name: b}, target: {value: "2"}}}
    - {type: External, external: {metric: {name: c}, target: {value: "3"}}}
status:
  currentMetrics:
    - {type: ContainerResource, containerResource: {name: cpu, container: main, current: {averageUtilization: 40, averageValue: 40m}}}
    - {type: Pods, pods: {metric: {name: a}, current: {averageValue: "4"}}}
    - {type: Object, object: {metric: {name: b}, current: {value: "5"}}}
    - {type: External, external: {metric: {name: c}, current: {value: "6"}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: annotated, deletionTimestamp: "2026-01-02T00:00:00Z", annotations: {volume.beta.kubernetes.io/storage-class: old}}
spec: {storageClassName: new}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local, deletionTimestamp: "2026-01-02T00:00:00Z"}
spec: {local: {path: /a, fsType: xfs}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: host}
spec: {hostPath: {path: /a, type: Directory}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: nfs}
spec: {nfs: {server: s, path: /a}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: iscsi}
spec: {iscsi: {targetPortal: p, iqn: q, lun: 0, initiatorName: i}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fc}
spec: {fc: {lun: 1, targetWWNs: [a, b], wwids: [c, d]}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ebs}
spec: {awsElasticBlockStore: {volumeID: v}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: azure}
spec: {azureDisk: {diskName: d}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: gce}
spec: {gcePersistentDisk: {pdName: d}}
