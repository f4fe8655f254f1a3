# What the controller of ResourceGraphDefinitions does beyond the catalogue's scenarios.
for: 3m
manifests:
  - apiVersion: kro.run/v1alpha1
    kind: ResourceGraphDefinition
    metadata: {name: site}
    spec:
      schema:
        apiVersion: v1
        kind: Site
        shortNames: [st]
        spec: {pages: '[]string | default=["a", "b"]', front: string | default=""}
        status: {pages: "${size(pages)}"}
      resources:
        - id: pages
          forEach: [{page: "${schema.spec.pages}"}]
          template: {apiVersion: v1, kind: Service, metadata: {name: "${schema.metadata.name}-${page}"}, spec: {ports: [{port: 80}]}}
        - id: front
          template:
            apiVersion: v1
            kind: Service
            metadata:
              name: '${schema.spec.front == "" ? schema.metadata.name : schema.spec.front}'
              annotations: {first: "${pages[0].spec.clusterIP}"}
            spec: {ports: [{port: 80}]}
  - {apiVersion: kro.run/v1, kind: Site, metadata: {name: one}}
files:
  rival.yaml: [{apiVersion: kro.run/v1, kind: Site, metadata: {name: two}, spec: {pages: [a], front: one}}]
steps:
  - {at: 10s, kubectl: annotate st one kro.run/reconcile=suspended}
  - {at: 11s, kubectl: 'patch site one --type=merge -p ''{"spec": {"pages": ["a", "c"]}}'''}
  - {at: 20s, kubectl: annotate st one kro.run/reconcile-}
  - {at: 30s, for: 10s, stop: kro}
  - {at: 31s, kubectl: 'patch site one --type=merge -p ''{"spec": {"pages": ["a"]}}'''}
  - {at: 50s, kubectl: apply -f rival.yaml}
  - {at: 60s, kubectl: delete -f rival.yaml}
  - {at: 70s, kubectl: 'patch rgd site --type=json -p ''[{"op": "replace", "path": "/spec/resources/0/id", "value": "spec"}]'''}
  - {at: 71s, kubectl: 'patch site one --type=merge -p ''{"spec": {"pages": ["a", "d"]}}'''}
  - {at: 80s, kubectl: 'patch service one -p ''{"metadata": {"finalizers": ["example.com/keep"]}}'''}
  - {at: 81s, kubectl: delete service one --wait=false}
  - {at: 82s, kubectl: 'patch site one --type=merge -p ''{"spec": {"pages": ["a"]}}'''}
  - {at: 90s, kubectl: delete site one --wait=false}
  - {at: 170s, kubectl: 'patch service one --type=merge -p ''{"metadata": {"finalizers": null}}'''}
expect:
  - {name: all is made, at: 5s, that: 'services.map(s, s.name) == ["one", "one-a", "one-b"] && resource["Site/one"].status.pages == 2'}
  - {name: a paused instance stays, at: 19s, that: 'services.map(s, s.name) == ["one", "one-a", "one-b"]'}
  - {name: then it follows, at: 21s, that: 'services.map(s, s.name) == ["one", "one-a", "one-c"]'}
  - {name: a stopped controller does nothing, at: 39s, that: services.size() == 3}
  - {name: it prunes after a restart, at: 45s, that: 'services.map(s, s.name) == ["one", "one-a"]'}
  - {name: an object of another instance is an error, at: 55s, that: 'resource["Site/two"].status.state == "ERROR" && resource["Site/one"].status.state == "ACTIVE"'}
  - {name: and is not deleted with the rival, at: 65s, that: 'services.map(s, s.name) == ["one", "one-a"]'}
  - {name: the last valid definition goes on, at: 75s, that: 'resource["ResourceGraphDefinition/site"].status.state == "Inactive" && services.size() == 3'}
  - {name: a terminating object stops the pass, at: 89s, that: 'services.map(s, s.name) == ["one", "one-a", "one-d"]'}
  - {name: the next layer waits, at: 169s, that: 'services.size() == 3 && resource["Site/one"].status.state == "DELETING"'}
  - {name: then all goes, finally: 'services.size() == 0 && !resources.exists(r, r.kind == "Site")'}
