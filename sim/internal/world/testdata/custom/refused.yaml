for: 5s
manifests:
- shops.yaml
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: a}, spec: {engine: mysql, replcas: 2}}
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: b}, spec: {replicas: many}}
- {apiVersion: example.com/v2, kind: Shop, metadata: {name: c}, spec: {engine: mysql}}
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: d}, spec: {engine: mysql}}
- {apiVersion: example.com/v1, kind: Undefined, metadata: {name: e}}
- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: empty}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: carts.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {kind: Cart, plural: carts}
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {}}}}}]
- {apiVersion: example.com/v1, kind: Cart, metadata: {name: f}}
- |
  apiVersion: apiextensions.k8s.io/v1beta1
  kind: CustomResourceDefinition
  metadata: {name: olds.example.com}
  spec: {group: example.com, version: v1, names: {kind: Old, plural: olds}}
- {apiVersion: example.com/v1, kind: Old, metadata: {name: g}}
expect:
- {name: only the valid one exists, finally: 'resources.map(r, r.id) == ["Shop/d"]'}
- {name: the trace says why, finally: 'events.filter(e, e.reason == "FailedApply").size() == 4'}
