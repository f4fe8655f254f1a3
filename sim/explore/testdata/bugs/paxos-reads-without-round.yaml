# Found by a search. To reproduce: sim run FILE --seed 14 --bug paxos-reads-without-round
name: search-paxos-seed-14
title: Breaks linearizable
teaches: failover
why: 'key "default/db/k0" certainly held "writer-29.2" from 28.235647639s (client 0''s write of "writer-29.2" returned) to 30.155859808s (client 3''s read of "writer-29.2" was called), but certainly held "third-writer-29.3" from 29.535081831s (client 2''s write of "third-writer-29.3" returned) to 30.907982334s (client 3''s read of "third-writer-29.3" was called)'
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
  - {name: writer, writes: db, zone: zone-a, timeout: 3s, keys: 2}
  - {name: other-writer, writes: db, zone: zone-c, timeout: 3s, keys: 2}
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
  - {name: f2, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 240ms, for: 1s, optional: true, disk: {target: the pods of db, fault: full, by: 75ms}}
  - {name: f4, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 249ms, for: 22s, optional: true, hold: {from: node node-a-1, to: the primary of db}}
  - {name: f5, when: "sets.all(s, s.readyReplicas == s.replicas)", optional: true, kubectl: scale statefulset db --replicas=6}
  - {name: f5-undo, follows: [f5, f2, f4], optional: true, kubectl: scale statefulset db --replicas=3}
