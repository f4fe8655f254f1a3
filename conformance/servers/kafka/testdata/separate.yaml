# One controller, and two brokers that ask for a password.
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: v1
kind: Secret
metadata: {name: kafka, namespace: shop}
stringData:
  jaas: org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="s3cr3t" user_admin="s3cr3t";
---
apiVersion: v1
kind: Service
metadata: {name: controller, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: controller}, ports: [{port: 9093}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: controller, namespace: shop}
spec:
  serviceName: controller
  replicas: 1
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: controller}}
  template:
    metadata: {labels: {app: controller}}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
      - name: controller
        image: apache/kafka:4.1.1
        env:
        - {name: KAFKA_NODE_ID, value: "100"}
        - {name: KAFKA_PROCESS_ROLES, value: controller}
        - {name: KAFKA_LISTENERS, value: "CONTROLLER://:9093"}
        - {name: CLUSTER_ID, value: ZXhhbXBsZS1jbHVzdGVyIQ}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "100@controller-0.controller:9093"}
        - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "2"}
        readinessProbe: {tcpSocket: {port: 9093}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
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
        image: apache/kafka:4.1.1
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
        - {name: KAFKA_PROCESS_ROLES, value: broker}
        - {name: KAFKA_LISTENERS, value: "INTERNAL://:9092"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "INTERNAL://$(POD).kafka.shop.svc.cluster.local:9092"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: INTERNAL}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: PLAIN}
        - {name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: PLAIN}
        - {name: KAFKA_LISTENER_NAME_INTERNAL_PLAIN_SASL_JAAS_CONFIG, valueFrom: {secretKeyRef: {name: kafka, key: jaas}}}
        - {name: CLUSTER_ID, value: ZXhhbXBsZS1jbHVzdGVyIQ}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "100@controller-0.controller:9093"}
        - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}
        - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "2"}
        - {name: KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE, value: "2097152"}
        readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}]
