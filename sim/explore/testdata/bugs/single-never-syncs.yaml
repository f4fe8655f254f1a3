# Found by a search. To reproduce: sim run FILE --seed 1 --bug single-never-syncs
name: search-single-seed-1
title: Breaks no-acknowledged-write-lost
teaches: failover
why: "client writer's write default/db/k1=writer-16.2 was acknowledged at 15.230 s, but is missing at the end"
for: 45m0s
recovers: 15m0s
cluster:
  zones: [zone-a]
  nodesPerZone: 2
  dns: {ttl: 2s, negative: 2s}
manifests:
  - apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      clusterIP: None
      ports:
        - name: db
          port: 5000
      publishNotReadyAddresses: true
      selector:
        app: db
  - apiVersion: v1
    kind: Service
    metadata:
      name: db-clients
    spec:
      ports:
        - name: db
          port: 5000
      selector:
        app: db
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: db
      serviceName: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: db
              image: "db:1"
              livenessProbe:
                exec:
                  command:
                    - db
                    - ping
                failureThreshold: 2
                periodSeconds: 3
              startupProbe:
                exec:
                  command:
                    - db
                    - ping
                failureThreshold: 60
                periodSeconds: 1
              volumeMounts:
                - name: data
                  mountPath: /data
          terminationGracePeriodSeconds: 5
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 5
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 5
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
              - ReadWriteOnce
            resources:
              requests:
                storage: "1Gi"
runs:
  db: single
clients:
  - {name: writer, writes: db-clients, zone: zone-a, timeout: 3s, keys: 2}
latencies:
  attach: {min: 200ms, max: 500ms}
  detach: {min: 200ms, max: 500ms}
  imagePull: {min: 200ms, max: 1s}
  mount: 100ms
  nodeBoot: {min: 2s, max: 10s}
  processStart: {min: 1s, max: 3s}
  processStop: {min: 500ms, max: 3s}
  provision: 200ms
steps:
  - {name: f3, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 24s, for: 1s, optional: true, crash: node node-a-1}
