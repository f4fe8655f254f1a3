# Found by a search. To reproduce: sim run FILE --seed 52 --bug patroni-sent-is-flushed
name: search-patroni-seed-52
title: Breaks no-acknowledged-write-lost
teaches: failover
why: "client writer's write default/db/k1=writer-54.1 was acknowledged at 54.164 s, but is missing at the end"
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
          port: 5000
      publishNotReadyAddresses: true
      selector:
        app: db
  - apiVersion: v1
    kind: Service
    metadata:
      name: db-primary
    spec:
      ports:
        - name: db
          port: 5000
      selector:
        app: db
        role: primary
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
  db: {process: patroni, data: 10Mi, ttl: 20s, loopWait: 4s, retryTimeout: 5s, synchronousMode: true, synchronousModeStrict: true}
clients:
  - {name: writer, writes: db-primary, zone: zone-a, timeout: 3s, keys: 2}
latencies:
  attach: {min: 200ms, max: 500ms}
  detach: {min: 200ms, max: 500ms}
  imagePull: {min: 200ms, max: 1s}
  mount: 100ms
  networkZones: {min: 50ms, max: 400ms}
  nodeBoot: {min: 2s, max: 10s}
  processStart: {min: 1s, max: 3s}
  processStop: {min: 500ms, max: 3s}
  provision: 200ms
steps:
  - {name: f1, when: "sets.all(s, s.readyReplicas == s.replicas)", for: 1s, optional: true, reboot: node node-b-1}
  - {name: f5, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 24.682s, for: 1s, optional: true, reboot: the nodes of db}
