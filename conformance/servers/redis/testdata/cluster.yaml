# Six members, of which the tests make three primaries with a replica each.
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {server: tr0ub4dor-3}}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{name: server, port: 6379}, {name: bus, port: 16379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  serviceName: db
  replicas: 6
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: server
        image: redis:8.8
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: server}}}]
        command:
        - sh
        - -c
        - >-
          exec redis-server --cluster-enabled yes --protected-mode no --dir /data --requirepass "$PASSWORD" --masterauth "$PASSWORD"
          --appendonly yes --repl-diskless-sync-delay 0 --cluster-node-timeout 3000
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
