# Three servers, each with a Sentinel beside it. Both keep their files on the volume, and know each other by IP address.
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {server: tr0ub4dor-3, sentinel: c0rrect-h0rse}}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{name: server, port: 6379}, {name: sentinel, port: 26379}]}
---
apiVersion: apps/v1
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
      - name: server
        image: redis:8.8
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: server}}}]
        command:
        - sh
        - -c
        - |
          if [ ! -f /data/server.conf ]; then
            echo "protected-mode no" > /data/server.conf
            [ "$HOSTNAME" = db-0 ] || echo "replicaof db-0.db 6379" >> /data/server.conf
          fi
          exec redis-server /data/server.conf --dir /data --requirepass "$PASSWORD" --masterauth "$PASSWORD" --appendonly yes --repl-diskless-sync-delay 0
        volumeMounts: [{name: data, mountPath: /data}]
      - name: sentinel
        image: redis:8.8
        env:
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: server}}}
        - {name: OWN_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: sentinel}}}
        command:
        - sh
        - -c
        - |
          if [ ! -f /data/sentinel.conf ]; then
            until primary=$(getent hosts db-0.db); do sleep 1; done
            {
              echo "requirepass $OWN_PASSWORD"
              echo "sentinel monitor orders ${primary%% *} 6379 2"
              echo "sentinel auth-pass orders $PASSWORD"
              echo "sentinel down-after-milliseconds orders 4000"
              echo "sentinel failover-timeout orders 10000"
            } > /data/sentinel.conf
          fi
          exec redis-sentinel /data/sentinel.conf
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
