# The first pod is the only seed. Members wait for each other for 10 s, and not for 30 s.
apiVersion: v1
kind: Service
metadata: {name: cassandra, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: cassandra}, ports: [{port: 7000}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cassandra, namespace: shop}
spec:
  serviceName: cassandra
  replicas: 3
  selector: {matchLabels: {app: cassandra}}
  template:
    metadata: {labels: {app: cassandra}}
    spec:
      containers:
      - name: cassandra
        image: cassandra:5.0
        env: [{name: CASSANDRA_SEEDS, value: cassandra-0.cassandra}, {name: JVM_OPTS, value: -Dcassandra.ring_delay_ms=10000}]
        readinessProbe: {tcpSocket: {port: 9042}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}]
