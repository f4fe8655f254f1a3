# https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1955 (also kubernetes-sigs/karpenter/issues/2237)
title: A storage driver has its node plugin among the manifests
for: 8m
cluster: {zones: [zone-a], nodesPerZone: 2}
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: gp3}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: ebs-csi-node, namespace: kube-system}
  spec:
    selector: {matchLabels: {app: ebs-csi-node}}
    template: {metadata: {labels: {app: ebs-csi-node}}, spec: {containers: [{name: ebs-plugin, image: "aws-ebs-csi-driver:v1.43.0"}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: 1
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: single}
clients: [{name: app, writes: db, from: 90s}]
