# Three Redis servers, each with a Sentinel beside it. A start script makes redis-0 the primary. Sentinel keeps its file on the volume.
apiVersion: v1
kind: Service
metadata: {name: redis-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: redis}
  ports: [{name: redis, port: 6379}, {name: sentinel, port: 26379}]
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec:
  selector: {app: redis}
  ports: [{name: redis, port: 6379}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  serviceName: redis-headless
  replicas: 3
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {app: redis}}
              topologyKey: kubernetes.io/hostname
      containers:
        - name: redis
          image: redis:7.4
          command:
            - sh
            - -c
            - |
              [ "$HOSTNAME" = redis-0 ] || role="--replicaof redis-0.redis-headless 6379"
              exec redis-server --appendonly yes $role
          readinessProbe: {exec: {command: [redis-cli, ping]}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /data}]
        - name: sentinel
          image: redis:7.4
          command:
            - sh
            - -c
            - |
              until primary=$(getent hosts redis-0.redis-headless); do sleep 1; done
              [ -f /data/sentinel.conf ] || echo "sentinel monitor mymaster ${primary%% *} 6379 2" > /data/sentinel.conf
              exec redis-sentinel /data/sentinel.conf
          readinessProbe: {exec: {command: [redis-cli, -p, "26379", ping]}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
