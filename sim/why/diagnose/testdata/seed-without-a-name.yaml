# https://github.com/openshift/origin/issues/13401 (the comment about Cassandra: the Service selects name=, the pods have app=)
title: Cassandra's pods cannot resolve the seed
for: 15m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: cassandra}, spec: {clusterIP: None, selector: {name: cassandra}, ports: [{port: 9042}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: cassandra}
  spec:
    replicas: 2
    serviceName: cassandra
    selector: {matchLabels: {app: cassandra}}
    template:
      metadata: {labels: {app: cassandra}}
      spec:
        containers:
        - name: cassandra
          image: cassandra:3.11
          env: [{name: CASSANDRA_SEEDS, value: cassandra-0.cassandra.default.svc.cluster.local}]
          volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {cassandra: cassandra}
