# Each @@ becomes a value of its own, and each B64(…) is encoded. SAME is one value.
apiVersion: v1
kind: Secret
metadata:
  name: db
  annotations:
    note: "@@"
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","kind":"Secret","metadata":{"name":"db"},"stringData":{"old":"@@"}}
data:
  root: B64(SAME)
  SAS: B64(@@)
  binary: B64(@@ @@)
stringData:
  PGHOST: db
  BUCKET: s3://@@/@@
  URL: postgres://@@:@@@db:5432/postgres?sslmode=disable
  words: "@@ @@"
  redis.conf: |
    appendonly yes
    masterauth @@
    unknown-setting @@
    @@
  tls.key: |
    -----BEGIN PRIVATE KEY-----
    @@
    -----END PRIVATE KEY-----
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  ADMIN_PASSWORD: "@@"
  my.cnf: |
    [client]
    password = @@;@@
  patroni.yml: |
    superuser: {username: postgres, password: @@}
    replication:
      password: '@@ @@'
  users.xml: <default><password>@@</password></default>
  init.sql: |
    CREATE USER app WITH PASSWORD '@@';
    CREATE USER app IDENTIFIED BY '@@';
  sentinel.conf: |
    sentinel auth-pass mymaster @@
    user default on ~* +@all >@@
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{name: pg, port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"kind":"StatefulSet","spec":{"template":{"spec":{"containers":[{"env":[{"name":"POSTGRES_PASSWORD","value":"@@"}]}]}}}}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata:
      labels: {app: db}
      annotations: {example.com/api-token: "@@"}
    spec:
      containers:
      - name: db
        image: postgres:16
        env:
        - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: root}}}
        - name: REPLICATION_PASS
          value: "@@"
        - {name: DATABASE_URL, value: "postgres://app:@@@db/app"}
        - {name: JAVA_OPTS, value: "-Xmx1g -Djavax.net.ssl.keyStorePassword=@@"}
        - {name: SIGNING_KEY, value: "@@"}
        - {name: PGDATA, value: /var/lib/postgresql/data/pg}
        readinessProbe: {exec: {command: [sh, -c, "PGPASSWORD=@@ psql -U postgres -c 'select 1'"]}}
        lifecycle: {preStop: {exec: {command: [mysqladmin, -uroot, "-p@@", shutdown]}}}
        volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}, {name: settings, mountPath: /settings}]
      - name: exporter
        image: exporter:1
        args:
        - --password
        - "@@"
        - --api-key=@@
        livenessProbe:
          httpGet: {port: 9187, path: "/health?token=@@", httpHeaders: [{name: Authorization, value: "Bearer @@"}]}
      volumes: [{name: settings, configMap: {name: settings}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  serviceName: redis
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
      - name: redis
        image: redis:7.2
        args: [--requirepass, "@@+k/@@=="]
        livenessProbe: {exec: {command: [redis-cli, -a, "@@", ping]}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: dump}
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: dump
            image: postgres:16
            envFrom: [{secretRef: {name: db}}]
            env: [{name: P, value: SAME}]
            command:
            - sh
            - -c
            - |
              export PGPASSWORD="$P"
              echo "$words $URL" | base64
              pg_dump -U postgres > /tmp/d.sql
              aws s3 cp /tmp/d.sql "$BUCKET/d.sql"
              curl -u admin:@@ -H "Authorization: Basic @@" -T /tmp/d.sql "https://example.com/a?sig=$SAS&token=@@"
              pg_dump -U postgres | curl -T - "https://example.com/$binary/$words"
              pg_dump "$URL" > /tmp/$SAS/e.sql
---
apiVersion: example.com/v1
kind: Cache
metadata: {name: cache}
spec: {auth: {password: "@@"}}
