# https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1163
title: The node takes fewer volumes than its driver reports
for: 8m
cluster: {nodes: [{name: n1, zone: zone-a, disks: 4}, {name: n2, zone: zone-a}]}
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: gp3}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: i-1, allocatable: {count: 5}}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: i-2, allocatable: {count: 5}}]}}
- {apiVersion: v1, kind: Service, metadata: {name: vols}, spec: {clusterIP: None, selector: {app: vols}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: vols}
  spec:
    replicas: 6
    serviceName: vols
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: vols}}
    template: {metadata: {labels: {app: vols}}, spec: {containers: [{name: c, image: "app:1", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
