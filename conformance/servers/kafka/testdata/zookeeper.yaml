# Two brokers on one ZooKeeper.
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
  replicas: 1
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zk}}
  template:
    metadata: {labels: {app: zk}}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
      - name: zk
        image: zookeeper:3.9.4
        env:
        - {name: ZOO_DATA_LOG_DIR, value: /data/log}
        readinessProbe: {tcpSocket: {port: 2181}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kafka}, ports: [{port: 9092}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: shop}
spec:
  serviceName: kafka
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_BROKER_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
        - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).kafka.shop.svc.cluster.local:9092"}
        - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "2"}
        - {name: KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE, value: "2097152"}
        readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}]
