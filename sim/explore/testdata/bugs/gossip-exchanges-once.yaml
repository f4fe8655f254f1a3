# Found by a search. To reproduce: sim run FILE --seed 3 --bug gossip-exchanges-once
name: search-gossip-seed-3
title: Breaks recovers
teaches: failover
why: "900.000 s after the last fault was over, pod am-0 has other silences than am-2; pod am-1 has other silences than am-0; pod am-2 has other silences than am-0"
for: 45m0s
recovers: 15m0s
cluster:
  zones: [zone-a, zone-b, zone-c]
  nodesPerZone: 2
manifests:
  - apiVersion: v1
    kind: Service
    metadata:
      name: am-peers
    spec:
      clusterIP: None
      ports:
        - port: 9094
      publishNotReadyAddresses: true
      selector:
        app: am
  - apiVersion: v1
    kind: Service
    metadata:
      name: am
    spec:
      ports:
        - port: 9093
      selector:
        app: am
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: am
    spec:
      podManagementPolicy: Parallel
      replicas: 3
      selector:
        matchLabels:
          app: am
      serviceName: am-peers
      template:
        metadata:
          labels:
            app: am
        spec:
          containers:
            - name: alertmanager
              image: "prom/alertmanager:v0.28.1"
              volumeMounts:
                - name: data
                  mountPath: /alertmanager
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
  am: alertmanager
clients:
  - {name: silences, writes: am, keys: 2}
steps:
  - {name: f4, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 2s, for: 10s, optional: true, hold: {from: zone zone-c, to: the pods of am}}
