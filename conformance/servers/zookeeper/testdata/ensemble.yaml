{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: v1
kind: Service
metadata: {name: zk, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: zk}, ports: [{port: 2181}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk, namespace: shop}
spec:
  serviceName: zk
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zk}}
  template:
    metadata: {labels: {app: zk}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: zk
        image: zookeeper:3.9.4
        env:
        - {name: ZOO_MY_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
        - {name: ZOO_SERVERS, value: "server.0=zk-0.zk:2888:3888;2181 server.1=zk-1.zk:2888:3888;2181 server.2=zk-2.zk:2888:3888;2181"}
        - {name: ZOO_DATA_DIR, value: /data/snapshots}
        - {name: ZOO_DATA_LOG_DIR, value: /data/log}
        - {name: JVMFLAGS, value: -Dzookeeper.db.autocreate=false}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
