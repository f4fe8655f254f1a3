apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: a, uid: a, creationTimestamp: "2026-01-01T00:00:00Z", labels: {pool: work, topology.kubernetes.io/zone: zone-a}}
  status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: b, uid: b, creationTimestamp: "2026-01-01T00:00:00Z", labels: {pool: work, topology.kubernetes.io/zone: zone-b}}
  status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web, namespace: shop, uid: web, creationTimestamp: "2026-01-01T00:00:00Z"}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1"}]}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: web, namespace: shop, uid: pdb, creationTimestamp: "2026-01-01T00:00:00Z"}
  spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-x
    namespace: shop
    uid: web-x
    creationTimestamp: "2026-01-01T00:00:00Z"
    labels: {app: web}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true}]
  spec: {nodeName: a, containers: [{name: main, image: "web:1"}]}
  status:
    phase: Running
    podIP: 10.0.0.1
    conditions: [{type: Ready, status: "True"}, {type: ContainersReady, status: "True"}]
    containerStatuses: [{name: main, ready: true, started: true, state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}]
