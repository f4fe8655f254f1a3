for: 60s
manifests:
- shops.yaml
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: books, finalizers: [example.com/archive]}, spec: {engine: mysql}}
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: toys}, spec: {engine: mysql}}
- {apiVersion: example.com/v1, kind: Shop, metadata: {name: games, namespace: trial}, spec: {engine: mysql}}
- {apiVersion: example.com/v1, kind: Index, metadata: {name: late}}
files:
  new.yaml: [{apiVersion: example.com/v1, kind: Shop, metadata: {name: new}, spec: {engine: mysql}}]
steps:
- {at: 1s, kubectl: delete namespace trial}
- {at: 2s, kubectl: apply -f indices.yaml}
- {at: 20s, kubectl: delete crd shops.example.com}
- {at: 25s, kubectl: apply -f new.yaml, fails: custom resource definition is terminating}
- {at: 40s, kubectl: "patch shop books --type=merge -p '{metadata: {finalizers: null}}'"}
- {at: 50s, kubectl: apply -f new.yaml, fails: no matches for kind}
expect:
- {name: an object waits for its definition, at: 1s, that: '!("Index/late" in resource)'}
- {name: the namespace takes its objects along, at: 15s, that: 'resources.map(r, r.id) == ["Index/late", "Shop/books", "Shop/toys"]'}
- {name: a finalizer holds up the definition, at: 39s, that: 'resources.size() == 2 && resource["Shop/books"].terminating'}
- {name: the definition takes its objects along, finally: 'resources.map(r, r.id) == ["Index/late"]'}
- {name: a condition sees each change of a resource, eventually: 'resource["Shop/books"].terminating'}
