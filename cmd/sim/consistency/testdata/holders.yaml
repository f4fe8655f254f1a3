# Objects that hold data and are not StatefulSets. The first is of an operator that does not exist.
holders:
- apiVersion: storage.example.com/v1
  kind: LedgerCluster
  metadata: {name: receipts}
  spec: {replicas: 3, storage: {size: 50Gi}}
- apiVersion: monitoring.coreos.com/v1
  kind: Alertmanager
  metadata: {name: pager}
  spec:
    replicas: 2
    storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}
- apiVersion: k8s.mariadb.com/v1alpha1
  kind: MariaDB
  metadata: {name: forum}
  spec: {storage: {size: 8Gi}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: catalog}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: catalog}}
    template:
      metadata: {labels: {app: catalog}}
      spec:
        containers: [{name: mongo, image: "mongo:8.0", volumeMounts: [{name: data, mountPath: /data/db}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: catalog}}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: uploads}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: uploads}}
    template:
      metadata: {labels: {app: uploads}}
      spec:
        containers: [{name: app, image: "example.com/uploads:2", volumeMounts: [{name: data, mountPath: /srv}]}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]
