package world

import (
	"context"
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// asExpected runs a scenario, whose steps and expectations say what must hold.
func asExpected(t *testing.T, text string) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("hub.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := Run(context.Background(), s, Options{Seed: 2})
	require.NoError(t, err)
	assert.Empty(t, rec.Violations)
	for _, e := range rec.Expectations {
		assert.True(t, e.Passed, "%s: %s", e.Name, e.Message)
	}
	require.True(t, rec.Passed(), "%+v", rec.Steps)
	return rec
}

const (
	dbSpec = `{replicas: 2, serviceName: db, podManagementPolicy: Parallel, selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 2, containers: [{name: db, image: "db:1"}]}}}`
	headlessSpec = `{clusterIP: None, selector: {app: db}, ports: [{port: 7000}]}`
)

func TestExportedNames(t *testing.T) {
	waiter := func(name, address string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {containers: [{name: a, image: "a:1"}],
      initContainers: [{name: w, image: "a:1", command: [sh, -c, "until nc -z %s.default.svc.clusterset.local 7000; do sleep 2; done"]}]}}`, name, address)
	}
	asExpected(t, `for: 3m
files:
  export.yaml: [{apiVersion: multicluster.x-k8s.io/v1alpha1, kind: ServiceExport, metadata: {name: db}}]
clusters:
  east:
    manifests:
    - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: `+headlessSpec+`}
    - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: `+dbSpec+`}
    - {apiVersion: multicluster.x-k8s.io/v1alpha1, kind: ServiceExport, metadata: {name: absent}}
  west:
    manifests:
    - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 7000}]}}
    - `+waiter("all", "db")+"\n    - "+waiter("one", "db-1.east.db")+"\n    - "+waiter("no-cluster", "db-1.db")+"\n    - "+waiter("no-pod", "east.db")+"\n    - "+waiter("wrong", "db-1.west.db")+`
clients: [{name: user, in: west, reads: db, domain: clusterset.local, from: 60s, until: 158s, rate: 1}]
steps:
- {at: 20s, kubectl: apply -f export.yaml}
- {at: 70s, kubectl: --context west apply -f export.yaml}
- {at: 80s, for: 60s, partition: {from: cluster east, to: cluster west}}
- {at: 160s, kubectl: delete serviceexport db}
- {at: 170s, kubectl: --context west delete svcex db}
expect:
- {at: 19s, in: west, that: 'pods.all(p, !p.ready) && services.all(s, !s.name.startsWith("derived"))'}
- {at: 69s, in: west, that: 'pods.filter(p, p.ready).map(p, p.name) == ["all", "one"]'}
- {at: 69s, that: 'resource["ServiceExport/db"].conditions.Conflict == "False" && resource["ServiceExport/absent"].conditions.Valid == "False"'}
- {at: 79s, that: 'clusters.all(c, c.resource["ServiceExport/db"].conditions.Conflict == "True" && c.resource["ServiceImport/db"].spec.type == "Headless")'}
- {name: its requests cross the link, at: 158s, that: client.user.maxOutageSeconds > 59.0 && client.user.acknowledged > 15}
- {at: 109s, in: west, that: 'services.exists(s, s.endpoints.size() == 2)'}
- {at: 121s, in: west, that: 'services.all(s, s.endpoints.size() == 0)'}
- {at: 151s, in: west, that: 'services.exists(s, s.endpoints.size() == 2)'}
- {at: 169s, that: 'resource["ServiceImport/db"].spec.type == "ClusterSetIP" && resource["ServiceImport/db"].spec.ips.size() == 1'}
- {finally: 'clusters.all(c, c.resources.all(r, r.kind != "ServiceImport") && c.services.all(s, !s.name.startsWith("derived")))'}
`)
}

func TestKubeFedFollowsTheHub(t *testing.T) {
	asExpected(t, `for: 4m
clusters: {hub: {joined: false}, east: {labels: {tier: prod}}, west: {}}
manifests:
- {apiVersion: types.kubefed.io/v1beta1, kind: FederatedNamespace, metadata: {name: shop, namespace: shop}, spec: {placement: {clusterSelector: {}}}}
- {apiVersion: types.kubefed.io/v1beta1, kind: FederatedService, metadata: {name: db, namespace: shop}, spec: {placement: {clusterSelector: {}}, template: {spec: `+headlessSpec+`}}}
- {apiVersion: types.kubefed.io/v1beta1, kind: FederatedServiceExport, metadata: {name: db, namespace: shop}, spec: {placement: {clusterSelector: {}}}}
- apiVersion: types.kubefed.io/v1beta1
  kind: FederatedStatefulSet
  metadata: {name: db, namespace: shop}
  spec: {placement: {clusterSelector: {matchLabels: {tier: prod}}}, overrides: [{clusterName: west, clusterOverrides: [{path: /spec/replicas, value: 3}]}], template: {spec: `+dbSpec+`}}
clients: [{name: user, in: west, reads: db, namespace: shop, domain: clusterset.local, from: 20s, until: 29s}]
steps:
- {at: 30s, kubectl: --context east scale -n shop sts db --replicas=5}
- {at: 40s, kubectl: "patch -n shop fsts db --type merge -p '{spec: {placement: {clusters: [{name: east}, {name: west}]}}}'"}
- {at: 60s, in: west, kill: db-2}
- {at: 70s, kubectl: "patch -n shop fsts db --type merge -p '{spec: {template: {spec: {serviceName: other}}}}'"}
- {at: 80s, kubectl: "patch -n shop fsts db --type merge -p '{spec: {retainReplicas: true, template: {spec: {serviceName: db}}}}'"}
- {at: 85s, kubectl: --context east scale -n shop sts db --replicas=1}
- {at: 100s, kubectl: annotate -n shop fsvc db kubefed.io/orphan=true}
- {at: 101s, kubectl: delete -n shop fsvc db}
- {at: 110s, for: 60s, partition: {from: cluster west}}
- {at: 111s, kubectl: delete -n shop fsts db}
expect:
- {at: 29s, that: client.user.acknowledged > 0 && client.user.failed == 0 && cluster.west.sets.size() == 0}
- {name: a change to a copy is undone, at: 31s, in: east, that: set.db.replicas == 2}
- {at: 59s, that: 'cluster.west.set.db.readyReplicas == 3 && resource["FederatedStatefulSet/db"].conditions.Propagation == "True"'}
- {at: 79s, that: 'resource["FederatedStatefulSet/db"].status.clusters.all(c, c.status == "UpdateFailed")'}
- {at: 99s, that: 'cluster.east.set.db.replicas == 1 && resource["FederatedStatefulSet/db"].conditions.Propagation == "True"'}
- {at: 169s, that: 'cluster.east.sets.size() == 0 && cluster.west.set.db.readyReplicas == 3 && resource["FederatedStatefulSet/db"].terminating'}
- {finally: 'cluster.west.pods.size() == 0 && resources.all(r, r.kind != "FederatedStatefulSet") && cluster.west.services.exists(s, s.name == "db")'}
- {never: pods.size() > 0}
`)
}

func TestKarmadaFollowsTheHub(t *testing.T) {
	asExpected(t, `for: 10m
recovers: 9m
clusters:
  karmada:
    manifests:
    - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: `+headlessSpec+`}
    - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: `+dbSpec+`}
  east: {}
  west: {}
  old: {manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: `+dbSpec+`}]}
files:
  policy.yaml:
  - {apiVersion: policy.karmada.io/v1alpha1, kind: ClusterPropagationPolicy, metadata: {name: all},
     spec: {resourceSelectors: [{apiVersion: apps/v1, kind: StatefulSet}, {apiVersion: v1, kind: Service, name: db}], placement: {replicaScheduling: {}}}}
  - {apiVersion: policy.karmada.io/v1alpha1, kind: OverridePolicy, metadata: {name: west},
     spec: {overrideRules: [{targetCluster: {clusterNames: [west]}, overriders: {imageOverrider: [{component: Tag, operator: replace, value: "2"}]}}]}}
steps:
- {at: 10s, kubectl: apply -f policy.yaml}
- {at: 11s, kubectl: scale sts db --replicas=9}
- {at: 40s, in: east, kill: db-2}
- {at: 50s, crash: cluster west}
- {at: 8m, kubectl: delete cpp all}
- {at: 9m, kubectl: delete sts db}
expect:
- {at: 9s, that: cluster.east.sets.size() == 0}
- {at: 39s, that: 'set.db.readyReplicas == 6 && cluster.west.pods.all(p, p.image == "db:2") && cluster.east.pods.all(p, p.image == "db:1")'}
- {name: nothing fails over and the copies outlive their policy, always: cluster.east.set.db.replicas == 3, from: 12s, until: 9m}
- {name: an object that was there is left alone, always: cluster.old.set.db.replicas == 2, from: 1s}
- {eventually: 'events.exists(e, e.reason == "AlreadyExists")'}
- {never: pods.size() > 0}
- {finally: cluster.east.sets.size() == 0}
`)
}

func TestMoveByOrdinals(t *testing.T) {
	steps := ""
	for k := 5; k >= 0; k-- {
		steps += fmt.Sprintf(`- {at: %ds, sequence: [{kubectl: scale sts db --replicas=%[2]d}, {kubectl: wait --for=delete pod/db-%[2]d}, {copyClaim: {claim: data-db-%[2]d, to: west, retain: true}},
   {kubectl: "--context west patch sts db -p '{spec: {ordinals: {start: %[2]d}, replicas: %d}}'"}, {kubectl: delete pvc data-db-%[2]d}]}`+"\n", 360-k*60, k, 6-k)
	}
	asExpected(t, `for: 8m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: `+headlessSpec+`}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: `+dbSpec+`}
clusters:
  east: {manifests: [&with {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 6,
    template: {spec: {containers: [{name: db, volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}]}
  west: {region: east, manifests: [*with, {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 0}}]}
runs: {db: redis-cluster}
clients: [{name: writer, writes: db, from: 45s, until: 59s, rate: 2}, {name: reader, in: west, reads: db, from: 7m, rate: 2}]
steps:
`+steps+`expect:
- {name: both clusters see the whole database, at: 239s, that: 'clusters.all(c, c.set.db.readyReplicas == 3 && c.set.db.parts == 3 && c.set.db.degradedParts == 0)'}
- {finally: claims.size() == 0 && cluster.west.set.db.readyReplicas == 6 && cluster.west.set.db.degradedParts == 0}
- {finally: client.writer.acknowledged > 20 && client.writer.lost == 0 && client.reader.found > 0}
`)
}
