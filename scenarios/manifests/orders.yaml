# A single MySQL server, with Prometheus' exporter beside it in the pod.
apiVersion: v1
kind: Service
metadata: {name: orders}
spec: {clusterIP: None, selector: {app: orders}, ports: [{port: 3306}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders}
spec:
  serviceName: orders
  replicas: 1
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      containers:
        - name: mysql
          image: mysql:8.4
          ports: [{containerPort: 3306}]
          readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /var/lib/mysql, subPath: data}]
        - name: exporter
          image: prom/mysqld-exporter:v0.17.2
          ports: [{name: metrics, containerPort: 9104}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
