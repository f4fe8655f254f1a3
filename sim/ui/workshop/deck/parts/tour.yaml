# The run of the introduction. Its slides stop where these expectations first hold.
for: 200s

cluster:
  nodes:
    # The scheduler prefers an empty and large node, so each pod starts on the node with its number.
    - {name: node-0, zone: zone-a, cpu: "64", memory: 256Gi}
    - {name: node-1, zone: zone-a, cpu: "8", memory: 32Gi}
    - {name: node-2, zone: zone-a, cpu: "2", memory: 8Gi}
    - {name: node-3, zone: zone-a, cpu: "1", memory: 2Gi}

manifests:
  - apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 2379}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: db-leader}
    spec: {selector: {app: db, role: primary}, ports: [{port: 2379}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      replicas: 3
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
          containers:
            - name: db
              image: store:1
              readinessProbe: {tcpSocket: {port: 2379}, periodSeconds: 2}
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}

runs:
  db: raft

clients:
  - {name: shop, writes: db-leader, rate: 1, from: 60s}

steps:
  - {name: slow, at: 80s, for: 10s, slowStart: {target: the primary of db, by: 15s}}
  - {name: crash, at: 81s, kill: the primary of db}
  - {name: drain, at: 115s, kubectl: drain node-1}
  - {name: update, at: 165s, kubectl: set image statefulset/db db=store:2}

expect:
  - {name: second, eventually: 'pod["db-0"].ready && pod["db-1"].node != "" && pods.size() == 2'}
  - {name: written, at: 79s, that: set.db.readyReplicas == 3 && client.shop.acknowledged > 10}
  - {name: elected, after: crash, eventually: 'failovers.exists(f, f.recovered && f.newPrimary != f.oldPrimary)'}
  - {name: moved, after: drain, eventually: 'pod["db-1"].ready && pod["db-1"].node != "node-1"'}
  - {name: updating, after: update, eventually: 'pod["db-2"].image == "store:2" && !pod["db-2"].ready'}
