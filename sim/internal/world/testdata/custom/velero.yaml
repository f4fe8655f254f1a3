for: 120s
manifests:
- shops.yaml
- indices.yaml
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: books, namespace: shop}, spec: {engine: mysql, replicas: 4}}
- {apiVersion: example.com/v1, kind: Index, metadata: {name: main}}
- {apiVersion: velero.io/v1, kind: BackupStorageLocation, metadata: {name: default, namespace: velero}, spec: {provider: aws, default: true, objectStorage: {bucket: b}}}
files:
  backup.yaml: [{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [shop]}}]
  restore.yaml: [{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b}}]
steps:
- {at: 15s, kubectl: apply -f backup.yaml}
- {at: 40s, kubectl: delete crd --all}
- {at: 60s, kubectl: apply -f restore.yaml}
- {at: 100s, kubectl: get crd}
- {at: 101s, kubectl: "get restore r -n velero -o go-template='{{.status.phase}}'"}
expect:
- {name: everything is gone, at: 59s, that: resources.size() == 0}
- {name: the namespace's object is back, finally: 'resources.size() == 1 && resource["Shop/books"].spec.replicas == 4'}
