# PostgreSQL under Patroni, with its leader lock in the API server.
apiVersion: v1
kind: Service
metadata: {name: pg}
spec:
  clusterIP: None
  selector: {app: pg}
  ports: [{name: postgres, port: 5432}]
---
apiVersion: v1
kind: Service
metadata: {name: pg-primary}
spec:
  selector: {app: pg, role: primary}
  ports: [{name: postgres, port: 5432}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pg}
spec:
  serviceName: pg
  replicas: 3
  selector: {matchLabels: {app: pg}}
  template:
    metadata: {labels: {app: pg}}
    spec:
      containers:
        - name: postgres
          image: patroni:4.1.4
          ports: [{containerPort: 5432}, {containerPort: 8008}]
          readinessProbe: {httpGet: {path: /readiness, port: 8008}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /home/postgres/pgdata}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
