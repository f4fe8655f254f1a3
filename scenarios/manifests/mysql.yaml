# MySQL with one primary and replicas, as a StatefulSet. Each pod finds the others by their DNS names. An agent in the pod sets
# the label "role" to the pod's current role, and two Services select by that label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: mysql
  labels:
    app.kubernetes.io/name: mysql
data:
  my.cnf: |
    [mysqld]
    datadir=/var/lib/mysql
    innodb_flush_log_at_trx_commit=1
    sync_binlog=1
    gtid_mode=ON
    enforce_gtid_consistency=ON
    init_file=/etc/mysql/conf.d/probe.sql
    [mysql]
    user=probe
  probe.sql: | # the readinessProbe logs in as a local user without a password or privileges
    SET sql_log_bin=0;
    CREATE USER IF NOT EXISTS probe@'127.0.0.1';
---
apiVersion: v1
kind: Secret
metadata:
  name: mysql
  labels:
    app.kubernetes.io/name: mysql
type: Opaque
stringData:
  root-password: change-me
  replication-password: change-me-too
---
# DNS names for the pods: mysql-0.mysql and so on. The peers need them before they are ready, to form a group.
apiVersion: v1
kind: Service
metadata:
  name: mysql
  labels:
    app.kubernetes.io/name: mysql
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: mysql
  ports:
    - name: mysql
      port: 3306
---
apiVersion: v1
kind: Service
metadata:
  name: mysql-primary
  labels:
    app.kubernetes.io/name: mysql
spec:
  selector:
    app.kubernetes.io/name: mysql
    role: primary
  ports:
    - name: mysql
      port: 3306
      targetPort: mysql
---
apiVersion: v1
kind: Service
metadata:
  name: mysql-replica
  labels:
    app.kubernetes.io/name: mysql
spec:
  selector:
    app.kubernetes.io/name: mysql
    role: replica
  ports:
    - name: mysql
      port: 3306
      targetPort: mysql
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mysql
  labels:
    app.kubernetes.io/name: mysql
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql
  labels:
    app.kubernetes.io/name: mysql
  annotations:
    statefulsim/labelDelay: 10ms # tells sim check of the agent, which is not in this file
spec:
  serviceName: mysql
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mysql
    spec:
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/name: mysql
              topologyKey: kubernetes.io/hostname
      containers:
        - name: mysql
          image: mysql:8.4
          ports:
            - name: mysql
              containerPort: 3306
          env:
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: mysql
                  key: root-password
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 1Gi
          startupProbe:
            exec:
              command: [mysqladmin, ping, --host=127.0.0.1]
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            exec:
              command: [/bin/sh, -c, "mysql --host=127.0.0.1 --execute='SELECT 1'"]
            periodSeconds: 2
            timeoutSeconds: 1
            failureThreshold: 2
          livenessProbe:
            exec:
              command: [mysqladmin, ping, --host=127.0.0.1]
            periodSeconds: 5
            timeoutSeconds: 1
            failureThreshold: 3
          volumeMounts:
            - name: data
              mountPath: /var/lib/mysql
              subPath: data # apart from the directory lost+found of a new disk with ext4
            - name: config
              mountPath: /etc/mysql/conf.d
      volumes:
        - name: config
          configMap:
            name: mysql
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: standard
        resources:
          requests:
            storage: 10Gi
