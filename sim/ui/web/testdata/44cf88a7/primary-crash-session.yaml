# Written by sim in the browser from primary-crash.yaml, with these commands:
#   1m30.001s kill the primary of mysql
# To replay this file: sim run FILE --seed 1
# The SHA-256 of its trace was c97acffa4dddd8ff7fc890ba3905c32a6ec39e32351d89329ac2cc977e8954a7
name: primary-crash
title: "The primary crashes, and a replica takes over"
teaches: failover
why: |-
  A database with three replicas is running, and clients write to it. Then the process of its primary is killed. The
  survivors have to notice, elect a new primary and move the label that the Services select by before the first write
  succeeds again. The old primary comes back in the same pod, on its own volume, as a replica.
for: 2m0s
manifests:
  - apiVersion: v1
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
  - apiVersion: v1
    kind: Secret
    metadata:
      name: mysql
      labels:
        app.kubernetes.io/name: mysql
    stringData:
      replication-password: change-me-too
      root-password: change-me
    type: Opaque
  - apiVersion: v1
    kind: Service
    metadata:
      name: mysql
      labels:
        app.kubernetes.io/name: mysql
    spec:
      clusterIP: None
      ports:
        - name: mysql
          port: 3306
      publishNotReadyAddresses: true
      selector:
        app.kubernetes.io/name: mysql
  - apiVersion: v1
    kind: Service
    metadata:
      name: mysql-primary
      labels:
        app.kubernetes.io/name: mysql
    spec:
      ports:
        - name: mysql
          port: 3306
          targetPort: mysql
      selector:
        app.kubernetes.io/name: mysql
        role: primary
  - apiVersion: v1
    kind: Service
    metadata:
      name: mysql-replica
      labels:
        app.kubernetes.io/name: mysql
    spec:
      ports:
        - name: mysql
          port: 3306
          targetPort: mysql
      selector:
        app.kubernetes.io/name: mysql
        role: replica
  - apiVersion: policy/v1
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
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: mysql
      labels:
        app.kubernetes.io/name: mysql
    spec:
      replicas: 3
      selector:
        matchLabels:
          app.kubernetes.io/name: mysql
      serviceName: mysql
      template:
        metadata:
          labels:
            app.kubernetes.io/name: mysql
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      app.kubernetes.io/name: mysql
                  topologyKey: kubernetes.io/hostname
          containers:
            - name: mysql
              env:
                - name: MYSQL_ROOT_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: mysql
                      key: root-password
              image: "mysql:8.4"
              livenessProbe:
                exec:
                  command:
                    - mysqladmin
                    - ping
                    - "--host=127.0.0.1"
                failureThreshold: 3
                periodSeconds: 5
                timeoutSeconds: 1
              ports:
                - name: mysql
                  containerPort: 3306
              readinessProbe:
                exec:
                  command:
                    - /bin/sh
                    - "-c"
                    - "mysql --host=127.0.0.1 --execute='SELECT 1'"
                failureThreshold: 2
                periodSeconds: 2
                timeoutSeconds: 1
              resources:
                limits:
                  memory: "1Gi"
                requests:
                  cpu: 500m
                  memory: "1Gi"
              startupProbe:
                exec:
                  command:
                    - mysqladmin
                    - ping
                    - "--host=127.0.0.1"
                failureThreshold: 60
                periodSeconds: 1
              volumeMounts:
                - name: data
                  mountPath: /var/lib/mysql
                  subPath: data
                - name: config
                  mountPath: /etc/mysql/conf.d
          terminationGracePeriodSeconds: 30
          volumes:
            - name: config
              configMap:
                name: mysql
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
              - ReadWriteOnce
            resources:
              requests:
                storage: "10Gi"
            storageClassName: standard
runs:
  mysql: raft
clients:
  - {name: writer, writes: mysql-primary, zone: zone-a, rate: 5, from: 1m10s}
  - {name: outsider, writes: mysql-primary, rate: 5, from: 1m10s}
  - {name: reader, reads: mysql-primary, zone: zone-b, rate: 5, from: 1m10s}
  - {name: replica-reader, reads: mysql-replica, stale: true, zone: zone-c, rate: 5, from: 1m10s}
latencies:
  processStart: {min: 6s, max: 8s}
steps:
  - {name: crash, when: "set.mysql.readyReplicas == 3 && client.writer.acknowledged >= 20", after: 3s, kill: the primary of mysql}
  - {name: kill-the-primary-of-mysql, at: 1m30.001s, optional: true, kill: the primary of mysql}
