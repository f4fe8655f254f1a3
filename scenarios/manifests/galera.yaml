# MariaDB with Galera. The first pod begins the cluster if no other member answers.
apiVersion: v1
kind: ConfigMap
metadata: {name: ledger}
data:
  galera.cnf: |
    [galera]
    wsrep_on=ON
    wsrep_provider=/usr/lib/libgalera_smm.so
    wsrep_cluster_address=gcomm://ledger-0.members,ledger-1.members,ledger-2.members
  start.sh: |
    if [ "$HOSTNAME" = ledger-0 ] && ! mariadb -h ledger -e 'SELECT 1'; then
      set -- --wsrep-new-cluster
    fi
    exec docker-entrypoint.sh mariadbd "$@"
---
apiVersion: v1
kind: Service
metadata: {name: members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: ledger}
  ports: [{name: galera, port: 4567}]
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec:
  selector: {app: ledger}
  ports: [{name: mysql, port: 3306}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  serviceName: members
  replicas: 3
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      containers:
        - name: mariadb
          image: mariadb:11.4
          command: [sh, /etc/mysql/conf.d/start.sh]
          readinessProbe: {exec: {command: [healthcheck.sh, --connect, --galera_online]}}
          volumeMounts:
            - {name: conf, mountPath: /etc/mysql/conf.d}
            - {name: data, mountPath: /var/lib/mysql}
      volumes: [{name: conf, configMap: {name: ledger}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
