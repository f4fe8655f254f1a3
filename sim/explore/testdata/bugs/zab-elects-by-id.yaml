# Found by a search. To reproduce: sim run FILE --seed 33 --bug zab-elects-by-id
name: search-zab-seed-33
title: Breaks commit-never-falls
teaches: failover
why: the commit index of default/zk-0 fell from 39 to 0
for: 45m0s
recovers: 15m0s
cluster:
  zones: [zone-a, zone-b, zone-c]
  nodesPerZone: 2
manifests:
  - apiVersion: v1
    kind: Service
    metadata:
      name: zk-peers
    spec:
      clusterIP: None
      ports:
        - port: 2181
      publishNotReadyAddresses: true
      selector:
        app: zk
  - apiVersion: v1
    kind: Service
    metadata:
      name: zk
    spec:
      ports:
        - port: 2181
      selector:
        app: zk
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: zk
    spec:
      podManagementPolicy: Parallel
      replicas: 3
      selector:
        matchLabels:
          app: zk
      serviceName: zk-peers
      template:
        metadata:
          labels:
            app: zk
        spec:
          containers:
            - name: zk
              image: "zookeeper:3.9"
              readinessProbe:
                exec:
                  command:
                    - zkServer.sh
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
  zk: zookeeper
clients:
  - {name: other-writer, writes: zk, zone: zone-c, timeout: 3s, keys: 2}
latencies:
  attach: 200ms
  imagePull: 200ms
  mount: 100ms
  networkZones: {min: 20ms, max: 150ms}
  nodeBoot: {min: 2s, max: 10s}
  processStart: {min: 1s, max: 2s}
  provision: 200ms
steps:
  - {name: f1, when: "sets.all(s, s.readyReplicas == s.replicas)", for: 19s, optional: true, hang: zk-1}
  - {name: f4, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 17s, optional: true, kubectl: delete pod zk-2}
