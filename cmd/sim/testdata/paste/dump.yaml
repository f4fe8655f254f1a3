# A PDB in the namespace default blocks every drain.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: a, uid: a, creationTimestamp: "2026-01-01T00:00:00Z", labels: {pool: work, kubernetes.io/hostname: a}}
  status: {allocatable: {cpu: "2", memory: 4Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: b, uid: b, creationTimestamp: "2026-01-01T00:00:00Z", labels: {pool: work, kubernetes.io/hostname: b}}
  status: {allocatable: {cpu: "2", memory: 4Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: default, uid: db, creationTimestamp: "2026-01-01T00:00:00Z"}
  spec:
    replicas: 2
    serviceName: db
    updateStrategy: {type: OnDelete}
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "acme/db:1"}]}
- apiVersion: v1
  kind: Pod
  metadata:
    name: db-0
    namespace: default
    creationTimestamp: "2026-01-01T00:00:00Z"
    labels: {app: db}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}]
  spec: {nodeName: a, containers: [{name: db, image: "acme/db:1"}]}
  status:
    phase: Running
    conditions: [{type: Ready, status: "True"}]
    containerStatuses: [{name: db, ready: true, started: true, state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: db-1
    namespace: default
    creationTimestamp: "2026-01-01T00:00:00Z"
    labels: {app: db}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}]
  spec: {nodeName: b, containers: [{name: db, image: "acme/db:1"}]}
  status:
    phase: Running
    conditions: [{type: Ready, status: "True"}]
    containerStatuses: [{name: db, ready: true, started: true, state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}]
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: db, namespace: default}
  spec: {minAvailable: 2, selector: {matchLabels: {app: db}}}
