apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Secret
metadata: {name: nats, namespace: shop}
stringData: {password: pw-of-the-app}
---
apiVersion: v1
kind: Service
metadata: {name: nats, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: nats}, ports: [{port: 4222}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: nats, namespace: shop}
data:
  nats.conf: |
    server_name: $POD
    http_port: 8222
    jetstream { store_dir: /data, max_file_store: 1GB }
    cluster { name: nats, port: 6222, routes: ["nats://nats-0.nats:6222", "nats://nats-1.nats:6222", "nats://nats-2.nats:6222"] }
    accounts {
      APP { jetstream: enabled, users: [{user: app, password: $PASSWORD}] }
      SYS { users: [{user: sys, password: $PASSWORD}] }
    }
    system_account: SYS
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nats, namespace: shop}
spec:
  serviceName: nats
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: nats}}
  template:
    metadata: {labels: {app: nats}}
    spec:
      containers:
      - name: nats
        image: nats:2.15.2
        args: [--config, /etc/nats/nats.conf]
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: nats, key: password}}}
        readinessProbe: {httpGet: {path: /healthz, port: 8222}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /etc/nats}]
      volumes: [{name: config, configMap: {name: nats}}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
