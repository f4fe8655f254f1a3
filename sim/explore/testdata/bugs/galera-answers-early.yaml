# Found by a search. To reproduce: sim run FILE --seed 5 --bug galera-answers-early
name: search-galera-seed-5
title: Breaks no-acknowledged-write-lost
teaches: failover
why: "client writer's write default/db/k1=writer-84.1 was acknowledged at 81.480 s, but is missing at the end"
for: 45m0s
recovers: 15m0s
cluster:
  zones: [zone-a, zone-b, zone-c]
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
          port: 3306
      publishNotReadyAddresses: true
      selector:
        app: db
  - apiVersion: v1
    kind: Service
    metadata:
      name: db-any
    spec:
      ports:
        - name: db
          port: 3306
      selector:
        app: db
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: db
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          app: db
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      podManagementPolicy: Parallel
      replicas: 3
      selector:
        matchLabels:
          app: db
      serviceName: db
      template:
        metadata:
          labels:
            app: db
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      app: db
                  topologyKey: kubernetes.io/hostname
          containers:
            - name: db
              image: "db:1"
              livenessProbe:
                exec:
                  command:
                    - pidof
                    - mysqld
                failureThreshold: 2
                periodSeconds: 3
              readinessProbe:
                exec:
                  command:
                    - healthcheck.sh
                    - "--galera_online"
                periodSeconds: 2
              startupProbe:
                exec:
                  command:
                    - pidof
                    - mysqld
                failureThreshold: 60
                periodSeconds: 1
              volumeMounts:
                - name: data
                  mountPath: /data
          terminationGracePeriodSeconds: 10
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
  db: {process: galera, data: 10Mi, begins: operator, flushLog: commit}
clients:
  - {name: writer, writes: db-any, zone: zone-a, timeout: 3s, keys: 2}
latencies:
  attach: {min: 200ms, max: 500ms}
  detach: {min: 200ms, max: 500ms}
  imagePull: {min: 200ms, max: 1s}
  mount: 100ms
  networkZones: {min: 50ms, max: 200ms}
  nodeBoot: {min: 2s, max: 10s}
  processStart: {min: 1s, max: 3s}
  processStop: {min: 500ms, max: 3s}
  provision: 200ms
steps:
  - {name: f1, when: "sets.all(s, s.readyReplicas == s.replicas)", for: 1s, optional: true, crash: the nodes of db}
