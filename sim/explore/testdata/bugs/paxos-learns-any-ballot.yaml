# Found by a search. To reproduce: sim run FILE --seed 66 --bug paxos-learns-any-ballot
name: search-paxos-seed-66
title: Breaks state-machines-agree
teaches: failover
why: "after entry 70, default/db-2 and default/db-1 have different data"
for: 45m0s
recovers: 15m0s
cluster:
  zones: [zone-a, zone-b, zone-c]
  nodesPerZone: 2
manifests:
  - apiVersion: v1
    kind: Service
    metadata:
      name: db-peers
    spec:
      clusterIP: None
      ports:
        - port: 5000
      publishNotReadyAddresses: true
      selector:
        app: db
  - apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      ports:
        - port: 5000
      selector:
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
      serviceName: db-peers
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: db
              image: "db:1"
              readinessProbe:
                exec:
                  command:
                    - db
                    - status
                periodSeconds: 2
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
  db: {process: paxos, ready: leader}
clients:
  - {name: third-writer, writes: db, zone: zone-b, timeout: 3s, keys: 2}
  - {name: reader, reads: db, zone: zone-b, timeout: 3s, keys: 2}
latencies:
  attach: 200ms
  imagePull: 200ms
  mount: 100ms
  networkZones: {min: 20ms, max: 150ms}
  nodeBoot: {min: 2s, max: 10s}
  processStart: {min: 1s, max: 2s}
  provision: 200ms
steps:
  - {name: f5, when: "sets.all(s, s.readyReplicas == s.replicas)", for: 25s, optional: true, partition: {from: zone zone-c, to: db-2}}
