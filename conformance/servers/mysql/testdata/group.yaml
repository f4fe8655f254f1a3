title: MySQL group replication, which a person has set up
for: 7m
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: 'open $es"a\me'}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: db, namespace: shop}
  data:
    group.cnf: |
      [mysqld]
      gtid_mode=ON
      enforce_gtid_consistency=ON
      plugin_load_add=group_replication.so
      group_replication_group_name=aaaaaaaa-bbbb-4ccc-8ddd-eeeeeeeeeeee
      group_replication_group_seeds=db-0.db:33061,db-1.db:33061,db-2.db:33061
      group_replication_ip_allowlist=127.0.0.0/8
      group_replication_recovery_get_public_key=ON
      group_replication_recovery_retry_count=1
      group_replication_member_expel_timeout=0
    start.sh: |
      exec docker-entrypoint.sh mysqld --server-id="1${HOSTNAME##*-}" --report-host="$HOSTNAME.db" --group-replication-local-address="$HOSTNAME.db:33061"
- apiVersion: v1
  kind: Service
  metadata: {name: db, namespace: shop}
  spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 3306}]}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop}
  spec:
    serviceName: db
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - name: mysql
          image: mysql:9.6
          command: [sh, /etc/mysql/conf.d/start.sh]
          env: [{name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
          readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 1}
          volumeMounts: [{name: conf, mountPath: /etc/mysql/conf.d}, {name: data, mountPath: /var/lib/mysql}]
        volumes: [{name: conf, configMap: {name: db}}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: group-replication}
clients: [{name: app, namespace: shop, writes: db, rate: 1, from: 100s, until: 110s}]
variants:
  all-down:
    steps: [{at: 120s, kill: shop/db-0}, {at: 120s, kill: shop/db-1}, {at: 120s, kill: shop/db-2}]
  minority:
    steps: [{at: 120s, kill: shop/db-1}, {at: 120s, kill: shop/db-2}]
  given-up:
    steps: [{at: 120s, for: 150s, partition: {from: shop/db-2}}, {at: 125s, kill: shop/db-2}]
  emptied:
    steps: [{at: 120s, kubectl: delete pvc data-db-2 --wait=false -n shop}, {at: 121s, kubectl: delete pod db-2 -n shop}]
