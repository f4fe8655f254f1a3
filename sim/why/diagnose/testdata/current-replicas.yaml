# https://github.com/opensearch-project/opensearch-k8s-operator/issues/310
title: With OnDelete an alert on current replicas fires for ever after a finished update
for: 15m
kubernetes: "1.34"
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: os}, spec: {clusterIP: None, selector: {app: os}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: os}
  spec:
    replicas: 2
    serviceName: os
    updateStrategy: {type: OnDelete}
    selector: {matchLabels: {app: os}}
    template: {metadata: {labels: {app: os}}, spec: {containers: [{name: os, image: "app:1"}]}}
alerts:
- name: sts
  rules:
  - {alert: StatefulSetDown, expr: kube_statefulset_status_replicas_ready / kube_statefulset_status_replicas_current != 1, for: 5m, labels: {severity: critical}}
steps:
- {at: 3m, kubectl: set image sts/os os=app:2}
- {at: 4m, kubectl: delete pod os-1}
- {at: 5m, kubectl: delete pod os-0}
