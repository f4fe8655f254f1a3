# Three members of Cassandra. The first one is the seed, and a pod is Ready once its member is Up and Normal.
apiVersion: v1
kind: Service
metadata: {name: cassandra}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: cassandra}
  ports: [{name: gossip, port: 7000}]
---
apiVersion: v1
kind: Service
metadata: {name: cql}
spec:
  selector: {app: cassandra}
  ports: [{name: cql, port: 9042}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cassandra}
spec:
  serviceName: cassandra
  replicas: 3
  selector: {matchLabels: {app: cassandra}}
  template:
    metadata: {labels: {app: cassandra}}
    spec:
      terminationGracePeriodSeconds: 120
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{name: CASSANDRA_SEEDS, value: cassandra-0.cassandra.default.svc.cluster.local}]
          lifecycle: {preStop: {exec: {command: [nodetool, drain]}}}
          readinessProbe: {exec: {command: [sh, -c, 'nodetool status | grep "^UN *$(hostname -i)"']}, periodSeconds: 10}
          volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}}
