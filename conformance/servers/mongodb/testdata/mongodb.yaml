title: A replica set of MongoDB, which a person has initiated
for: 6m
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: "open $esame", key: c2hhcmVkIGJ5IHRoZSBtZW1iZXJz}}
- apiVersion: v1
  kind: Service
  metadata: {name: db, namespace: shop}
  spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 27017}]}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop}
  spec:
    serviceName: db
    replicas: 2
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        terminationGracePeriodSeconds: 2
        securityContext: {runAsUser: 999}
        initContainers:
        - name: key
          image: busybox:1.37
          command: [sh, -c, 'umask 077; echo "$KEY" > /key/file']
          env: [{name: KEY, valueFrom: {secretKeyRef: {name: db, key: key}}}]
          volumeMounts: [{name: key, mountPath: /key}]
        containers:
        - name: mongod
          image: mongo:8.3
          args: [mongod, --replSet, rs0, --keyFile, /key/file, --bind_ip, "localhost,$(POD_IP)", --wiredTigerCacheSizeGB, "0.25", --oplogSize, "50"]
          env:
          - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}} # bound to all, mongod takes any loopback address for its own
          - {name: MONGO_INITDB_ROOT_USERNAME, value: root}
          - {name: MONGO_INITDB_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
          readinessProbe: {tcpSocket: {port: 27017}, periodSeconds: 1}
          volumeMounts: [{name: key, mountPath: /key}, {name: data, mountPath: /data/db}]
        volumes: [{name: key, emptyDir: {}}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: mongodb}
clients: [{name: app, namespace: shop, writes: db, rate: 1, from: 100s, until: 110s}]
variants:
  emptied:
    steps: [{at: 120s, kubectl: delete pvc data-db-0 data-db-1 --wait=false -n shop}, {at: 121s, kubectl: delete pod db-0 db-1 -n shop}]
  scaled-up:
    steps: [{at: 120s, kubectl: scale statefulset db --replicas=3 -n shop}]
  scaled-down:
    steps: [{at: 120s, kubectl: scale statefulset db --replicas=1 -n shop}]
