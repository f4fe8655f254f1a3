# Found by a search. To reproduce: sim run FILE --seed 28 --bug ring-first-answer-wins
name: search-ring-seed-28
title: Breaks no-old-read
teaches: failover
why: 'client reader''s read of default/db/k3 at 150.223 s returned "", although "writer-74.1" was acknowledged at 150.048 s'
for: 45m0s
recovers: 15m0s
manifests:
  - apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      clusterIP: None
      ports:
        - port: 7000
      publishNotReadyAddresses: true
      selector:
        app: db
  - apiVersion: v1
    kind: Service
    metadata:
      name: cql
    spec:
      ports:
        - port: 9042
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
            - name: cassandra
              image: "cassandra:5.0"
              readinessProbe:
                periodSeconds: 2
                tcpSocket:
                  port: 9042
              volumeMounts:
                - name: data
                  mountPath: /var/lib/cassandra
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
  db: {process: cassandra, data: 1Mi, seeds: 1, commitlogSync: batch, ringDelay: 3s}
clients:
  - {name: writer, writes: cql, consistency: QUORUM, zone: zone-a, rate: 0.5, timeout: 3s, keys: 4}
  - {name: reader, reads: cql, consistency: QUORUM, zone: zone-b, reconnects: true, timeout: 3s, keys: 4}
latencies:
  networkZones: {min: 5ms, max: 300ms}
steps:
  - {name: f1, when: "sets.all(s, s.readyReplicas == s.replicas)", optional: true, kubectl: delete pod db-0 --grace-period=1}
  - {name: f3, when: "sets.all(s, s.readyReplicas == s.replicas)", for: 1m0s, optional: true, crash: zone zone-c}
