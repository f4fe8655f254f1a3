for: 40s
manifests:
- shops.yaml
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: books}, spec: {engine: mysql}, status: {replicas: 7}}
files:
  misspelt.yaml: [{apiVersion: example.com/v1, kind: Shop, metadata: {name: toys}, spec: {engine: mysql, replcas: 2}}]
  invalid.yaml: [{apiVersion: example.com/v1, kind: Shop, metadata: {name: toys}, spec: {engine: redis, replicas: 10, zones: [a, a]}}]
  misspelt-books.yaml: [{apiVersion: example.com/v1, kind: Shop, metadata: {name: books}, spec: {engine: mysql, zone: a}}]
  books.yaml: [{apiVersion: example.com/v1, kind: Shop, metadata: {name: books}, spec: {engine: mysql, zones: [a]}}]
  index.yaml: [{apiVersion: example.com/v1beta1, kind: Index, metadata: {name: main}, spec: {any: thing}}]
  index-v1.yaml: [{apiVersion: example.com/v1, kind: Index, metadata: {name: main}, spec: {any: thing}}]
  taken.yaml:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: shelves.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Shelf, plural: shelves, shortNames: [sh]}
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  untyped.yaml:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: carts.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Cart, plural: carts}
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {}}}}}]
steps:
- {at: 1s, for: 9500ms, kubectl: get sh -w}
- {at: 2s, kubectl: apply -f misspelt.yaml, fails: unknown field}
- {at: 3s, kubectl: create -f invalid.yaml, fails: is invalid}
- {at: 4s, kubectl: apply -f misspelt-books.yaml, fails: unknown field}
- {at: 5s, kubectl: apply -f books.yaml}
- {at: 6s, kubectl: scale shop books --replicas=3}
- {at: 7s, kubectl: scale shop books --replicas=10, fails: less than or equal to 9}
- {at: 8s, kubectl: wait shop/books --for=condition=Ready}
- at: 9s
  kubectl: "patch shop books --subresource=status --type=merge -p '{metadata: {labels: {ignored: x}}, status: {replicas: 3, publicURL: u, conditions: [{type: Ready, status: \"True\"}]}}'"
- {at: 11s, kubectl: "patch shop books --type=merge -p '{spec: {engine: postgres}}'", fails: engine is immutable}
- {at: 12s, kubectl: "patch shop books --type=merge -p '{spec: {colour: red}, status: {replicas: 1}}'"}
- {at: 13s, kubectl: "patch shop books -p '{spec: {replicas: 2}}'", fails: is not supported}
- {at: 14s, kubectl: label shops.v1.example.com books tier=gold}
- {at: 15s, kubectl: annotate shop/books note=x}
- {at: 16s, kubectl: get shops -o wide --show-labels}
- {at: 17s, kubectl: describe shop books}
- {at: 18s, kubectl: get all}
- {at: 19s, kubectl: get indices, fails: doesn't have a resource type}
- {at: 20s, kubectl: apply -f indices.yaml -f index.yaml, fails: no matches for kind}
- {at: 21s, kubectl: wait crd/indices.example.com --for=condition=Established}
- {at: 22s, kubectl: apply -f index.yaml}
- {at: 23s, kubectl: apply -f index-v1.yaml}
- {at: 24s, kubectl: get index main -n other}
- {at: 25s, kubectl: scale index main --replicas=1, fails: could not find the requested resource}
- {at: 26s, kubectl: api-resources --api-group=example.com}
- {at: 27s, kubectl: get crds -o wide}
- {at: 28s, kubectl: apply -f untyped.yaml, fails: must not be empty}
- {at: 29s, kubectl: delete index main}
- {at: 30s, kubectl: get index main, fails: indices.example.com "main" not found}
- {at: 31s, kubectl: apply -f taken.yaml}
- {at: 32s, kubectl: wait crd/shelves.example.com --for=condition=NamesAccepted=False}
- {at: 33s, kubectl: get shelves, fails: doesn't have a resource type}
expect:
- {name: a new object has defaults and no status, at: 1s, that: 'resource["Shop/books"].spec.replicas == 1 && resource["Shop/books"].status.size() == 0'}
- {name: only the spec counts for the generation, finally: 'resource["Shop/books"].generation == 3'}
- {name: only the subresource writes the status, finally: 'resource["Shop/books"].status.replicas == 3 && resource["Shop/books"].ready'}
- {name: the subresource writes nothing else, finally: '!("ignored" in resource["Shop/books"].metadata.labels)'}
- {name: another version is no change, at: 24s, that: 'resource["Index/main"].generation == 1 && resource["Index/main"].namespace == ""'}
