title: A set mysql in three namespaces; that of blog runs no database
for: 150s
cluster: {nodes: [{name: node-1, zone: zone-a}]}
runs: {default/mysql: raft, shop/mysql: replicated}
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Namespace, metadata: {name: blog}}
files:
  mysql.yaml:
  - apiVersion: v1
    kind: Service
    metadata: {name: mysql}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: mysql}, ports: [{port: 3306}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: primary}
    spec: {selector: {app: mysql, role: primary}, ports: [{port: 3306}]}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: mysql}
    spec:
      replicas: 3
      podManagementPolicy: Parallel
      serviceName: mysql
      selector: {matchLabels: {app: mysql}}
      template:
        metadata: {labels: {app: mysql}}
        spec: {containers: [{name: mysql, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
clients:
- {name: web, writes: default/primary, from: 50s}
- {name: till, writes: shop/primary, from: 50s}
steps:
- {at: 1s, kubectl: apply -f mysql.yaml}
- {at: 1s, kubectl: apply -f mysql.yaml -n shop}
- {at: 1s, kubectl: apply -f mysql.yaml -n blog}
