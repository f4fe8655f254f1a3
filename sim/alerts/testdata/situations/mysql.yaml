apiVersion: v1
kind: Service
metadata: {name: mysql}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: mysql}, ports: [{port: 3306}]}
---
apiVersion: v1
kind: Service
metadata: {name: mysql-primary}
spec: {selector: {app: mysql, role: primary}, ports: [{port: 3306}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mysql}
spec:
  serviceName: mysql
  replicas: 3
  selector: {matchLabels: {app: mysql}}
  template:
    metadata: {labels: {app: mysql}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {labelSelector: {matchLabels: {app: mysql}}, topologyKey: kubernetes.io/hostname}
      containers:
        - name: mysql
          image: mysql:8.4
          resources: {requests: {cpu: 500m, memory: 1Gi}}
          readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /var/lib/mysql, subPath: data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
