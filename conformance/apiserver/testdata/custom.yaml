# Custom kinds, in the format of simulated.yaml. Upstream gets the definitions of snapshots and of Velero from their modules.
- object:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: databases.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Database, plural: databases, shortNames: [db], categories: [all]}
      versions:
      - name: v1
        served: true
        storage: true
        subresources:
          status: {}
          scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.ready, labelSelectorPath: .status.selector}
        selectableFields: [{jsonPath: .spec.engine}]
        additionalPrinterColumns:
        - {name: Engine, type: string, jsonPath: .spec.engine}
        - {name: Ready, type: integer, jsonPath: .status.ready, priority: 1}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [engine]
                x-kubernetes-validations: [{rule: self.replicas % 2 == 1, message: replicas must be odd}]
                properties:
                  engine: {type: string, enum: [mysql, postgres], x-kubernetes-validations: [{rule: self == oldSelf, message: engine is immutable}]}
                  replicas: {type: integer, default: 3, maximum: 9}
                  settings: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  users:
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items: {type: object, required: [name], properties: {name: {type: string}, admin: {type: boolean}}}
              status: {type: object, properties: {ready: {type: integer}, selector: {type: string}}}
  changes: [{spec: {scope: Cluster}}, {spec: {group: example}}]
- object:
    apiVersion: example.com/v1
    kind: Database
    spec: {engine: mysql, users: [{name: app}]}
  fields: [spec.engine=mysql, spec.engine=postgres]
  changes:
  - spec: {replicas: 5}
  - spec: {replicas: 11}
  - spec: {replicas: 2}
  - spec: {replicas: three}
  - spec: {engine: postgres}
  - spec: {engine: null}
  - spec: {colour: blue}
  - spec: {users: [{name: admin, admin: true}]}
  - spec: {settings: {anything: {goes: [1, 2]}}}
  - status: {ready: 3, selector: app=db}
  - status: {ready: many}
- object: {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, driver: disk.example.com, deletionPolicy: Delete}
  changes: [{deletionPolicy: Retain}, {deletionPolicy: Keep}]
- object: {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, spec: {source: {persistentVolumeClaimName: a}}}
  changes: [{spec: {volumeSnapshotClassName: a}}, {spec: {source: {persistentVolumeClaimName: b}}}, {status: {readyToUse: true}}]
- object:
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotContent
    spec: {driver: disk.example.com, deletionPolicy: Delete, source: {volumeHandle: vol-1}, volumeSnapshotRef: {namespace: default, name: a}}
  changes: [{spec: {deletionPolicy: Retain}}, {status: {readyToUse: true}}]
- object: {apiVersion: groupsnapshot.storage.k8s.io/v1, kind: VolumeGroupSnapshotClass, driver: disk.example.com, deletionPolicy: Delete}
  changes: [{parameters: {fast: "yes"}}]
- object: {apiVersion: groupsnapshot.storage.k8s.io/v1, kind: VolumeGroupSnapshot, spec: {source: {selector: {matchLabels: {app: db}}}}}
  changes: [{status: {readyToUse: true}}]
- object:
    apiVersion: groupsnapshot.storage.k8s.io/v1
    kind: VolumeGroupSnapshotContent
    spec: {driver: disk.example.com, deletionPolicy: Delete, source: {volumeHandles: [vol-1]}, volumeGroupSnapshotRef: {namespace: default, name: a}}
  changes: [{spec: {deletionPolicy: Retain}}]
- object: {apiVersion: velero.io/v1, kind: BackupStorageLocation, spec: {provider: aws, objectStorage: {bucket: backups}}}
  changes: [{spec: {default: true}}]
- object: {apiVersion: velero.io/v1, kind: Backup, spec: {includedNamespaces: [default]}}
  changes: [{spec: {ttl: 24h0m0s}}]
- object: {apiVersion: velero.io/v1, kind: Schedule, spec: {schedule: "0 3 * * *", template: {includedNamespaces: [default]}}}
  changes: [{spec: {paused: true}}]
- object: {apiVersion: velero.io/v1, kind: Restore, spec: {backupName: a}}
  changes: [{spec: {restorePVs: true}}]
