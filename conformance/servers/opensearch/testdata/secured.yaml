apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: shop}
stringData: {password: Gl4cier-pelican-Quartz}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: shop}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 9200}]}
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
      - name: opensearch
        image: opensearchproject/opensearch:2.19.1
        env:
        - {name: network.host, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: discovery.seed_hosts, value: db}
        - {name: cluster.initial_cluster_manager_nodes, value: "db-0,db-1,db-2"}
        - {name: OPENSEARCH_INITIAL_ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
        readinessProbe:
          periodSeconds: 3
          timeoutSeconds: 5
          exec:
            command: [sh, -c, 'curl -fsk -u "admin:$OPENSEARCH_INITIAL_ADMIN_PASSWORD" "https://$HOSTNAME:9200/_cluster/health?wait_for_status=green&timeout=1s"']
        volumeMounts: [{name: data, mountPath: /usr/share/opensearch/data}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Gi}}}}]
