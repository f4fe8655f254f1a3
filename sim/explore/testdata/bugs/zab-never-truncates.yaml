# Found by a search. To reproduce: sim run FILE --seed 39 --bug zab-never-truncates
name: search-zab-seed-39
title: Breaks state-machines-agree
teaches: failover
why: "after entry 22, default/zk-2 and default/zk-1 have different data"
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
  - {name: f1, when: "sets.all(s, s.readyReplicas == s.replicas)", optional: true, oomKill: zk-0}
  - {name: f3, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 1s, optional: true, kubectl: drain node-b-2 --ignore-daemonsets --delete-emptydir-data --force --timeout=30s}
  - {name: f4, when: "sets.all(s, s.readyReplicas == s.replicas)", after: 1s, for: 1s, optional: true, disk: {target: a replica of zk, fault: readOnly, by: 25.86s}}
  - {name: f3-undo, follows: [f3, f1, f4], optional: true, kubectl: uncordon node-b-2}
