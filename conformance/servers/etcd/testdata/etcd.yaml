manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Service, metadata: {name: etcd, namespace: shop}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: etcd}, ports: [{port: 2379}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: etcd, namespace: shop}
  spec:
    serviceName: etcd
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: etcd}}
    template:
      metadata: {labels: {app: etcd}}
      spec:
        containers:
        - name: etcd
          image: quay.io/coreos/etcd:v3.7.4
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          command:
          - etcd
          - --name=$(POD)
          - --data-dir=/data
          - --initial-cluster-state=new
          - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
          - --initial-advertise-peer-urls=http://$(POD).etcd:2380
          - --advertise-client-urls=http://$(POD).etcd:2379
          - --listen-peer-urls=http://0.0.0.0:2380
          - --listen-client-urls=http://0.0.0.0:2379
          readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /data}]
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {etcd: etcd}
title: A member of etcd loses its volume
for: 4m
steps:
- {at: 60s, kubectl: delete pvc data-etcd-2 --wait=false -n shop}
- {at: 61s, kubectl: delete pod etcd-2 -n shop}
