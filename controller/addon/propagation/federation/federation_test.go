package federation

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

var three = []Cluster{
	{Name: "east", Region: "us", Labels: map[string]string{"tier": "prod"}, Nodes: 3},
	{Name: "west", Region: "us", Labels: map[string]string{"tier": "prod"}, Nodes: 6},
	{Name: "lab", Region: "eu", Zones: []string{"eu-1"}, Nodes: 1},
}

func object(t *testing.T, apiVersion, kind, name, spec string) *Object {
	text, err := yaml.YAMLToJSON(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: db, labels: {app: mysql}}, spec: %s}", apiVersion, kind, name, spec))
	require.NoError(t, err)
	o := &Object{}
	require.NoError(t, o.UnmarshalJSON(text))
	return o
}

func federatedSet(t *testing.T, rest string) *Object {
	return object(t, "types.kubefed.io/v1beta1", "FederatedStatefulSet", "mysql", "{template: {metadata: {name: other, annotations: {a: b}}, spec: {replicas: 3, list: [1]}}, "+rest+"}")
}

func set(t *testing.T, replicas int) *Object {
	return object(t, "apps/v1", "StatefulSet", "mysql", fmt.Sprintf(`{replicas: %d, template: {spec: {volumes: [{name: v, configMap: {name: cnf}}],
		containers: [{name: db, image: "mysql:8.0", args: [a, b], envFrom: [{secretRef: {name: root}}]}]}}}`, replicas))
}

func policyOf(t *testing.T, kind, name, rest string) *Object {
	if !strings.Contains(rest, "resourceSelectors") {
		rest += ", resourceSelectors: [{apiVersion: apps/v1, kind: StatefulSet}]"
	}
	return object(t, "policy.karmada.io/v1alpha1", kind, name, "{"+rest+"}")
}

// shares returns "east=3 west=2", or the first error.
func shares(p Plan) string {
	if p.Err != nil {
		return p.Err.Error()
	}
	var all []string
	for _, c := range p.Copies {
		if c.Err != nil {
			return c.Err.Error() + "; " + c.Err.Cure
		}
		n, _ := Replicas(c.Object)
		all = append(all, fmt.Sprintf("%s=%d", c.Cluster, n))
	}
	return strings.Join(all, " ")
}

func TestKubeFedPlacesAndOverrides(t *testing.T) {
	const west = "placement: {clusterSelector: {}}, overrides: [{clusterName: west, clusterOverrides: "
	for spec, want := range map[string]string{
		"placement: {clusters: [{name: west}, {name: east}, {name: gone}]}": "east=3 west=3",
		"placement: {clusterSelector: {}}":                                  "east=3 west=3 lab=3",
		"placement: {clusterSelector: {matchLabels: {tier: prod}}}":         "east=3 west=3",
		"placement: {clusters: [{name: lab}], clusterSelector: {}}":         "lab=3",
		"placement: {clusters: [], clusterSelector: {}}":                    "",
		"placement: {}":               "",
		"placement: {clusters: east}": "spec.placement.clusters: this field cannot be of type string",

		west + "[{path: /spec/replicas, value: 5}]}]":               "east=3 west=5 lab=3",
		west + "[{path: /spec/replicas, op: remove}]}]":             "east=3 west=1 lab=3",
		west + "[{path: /spec/list/-, value: 2}]}]":                 "write op: add to append to a list",
		west + "[{path: /spec/list/-7, op: add}]}]":                 "cannot apply this override for cluster west",
		west + "[{path: /spec}, {path: /spec/replicas}]}]":          "clusterOverrides[1].path: KubeFed cannot apply",
		west + "[{path: spec.replicas, value: 2}]}]":                "the path does not begin with /",
		west + "[{path: /metadata/name, value: x}]}]":               "lets no override change /metadata/name",
		west + "[{path: /metadata, value: {name: x}}]}]":            "changes the kind, the namespace or the name",
		west + "[{path: /spec/replicas}, {path: /spec/replicas}]}]": "appears more than once for cluster",
		west + "[]}, {clusterName: west}]":                          `spec.overrides[1].clusterName: cluster "west" appears more than once`,
	} {
		got := shares(Hub{Objects: []*Object{federatedSet(t, spec)}, Clusters: three}.Plans()[0])
		if want == "" || strings.Contains(want, "=") {
			assert.Equal(t, want, got, spec)
		}
		assert.Contains(t, got, want, spec)
	}
}

func TestKubeFedNamesItsCopy(t *testing.T) {
	text, err := json.Marshal(Hub{Objects: []*Object{federatedSet(t, "placement: {clusterSelector: {}}")}, Clusters: three}.Plans()[0].Copies[0].Object.Object)
	require.NoError(t, err)
	assert.JSONEq(t, `{"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"replicas": 3, "list": [1]},
		"metadata": {"name": "mysql", "namespace": "db", "labels": {"kubefed.io/managed": "true"}}}`, string(text))
}

func TestFederatedNamespaceLimitsThePlacement(t *testing.T) {
	namespace := object(t, "types.kubefed.io/v1beta1", "FederatedNamespace", "db", "{placement: {clusters: [{name: west}, {name: lab}]}}")
	hub := Hub{Objects: []*Object{federatedSet(t, "placement: {clusterSelector: {matchLabels: {tier: prod}}}"), namespace}, Clusters: three}
	hub.Before = hub.Plans()
	assert.Equal(t, "west=3", shares(hub.Before[0]))
	assert.Empty(t, hub.Before[1].Copies[0].Object.GetNamespace())
	hub.Objects = hub.Objects[:1]
	assert.Empty(t, hub.Plans()[0].Copies, "after the FederatedNamespace is deleted")
}

func TestKarmadaPlaces(t *testing.T) {
	const two = "clusterAffinity: {clusterNames: [east, west]}, "
	const weights = two + "replicaScheduling: {weightPreference: {staticWeightList: [{targetCluster: {clusterNames: [east]}, weight: 1}, {targetCluster: {clusterNames: [west]}, weight: %d}]}}"
	for placement, want := range map[string]string{
		"": "east=9 west=9 lab=9",
		two + "replicaScheduling: {replicaSchedulingType: Duplicated}":                                         "east=9 west=9",
		two + "replicaScheduling: {}":                                                                          "east=5 west=4",
		fmt.Sprintf(weights, 2):                                                                                "east=3 west=6", // these two are in pkg/scheduler/core/assignment.go
		fmt.Sprintf(weights, 3):                                                                                "east=2 west=7",
		fmt.Sprintf(weights, 100):                                                                              "west=9",
		"replicaScheduling: {replicaDivisionPreference: Aggregated}":                                           "west=9",
		"replicaScheduling: {weightPreference: {dynamicWeight: AvailableReplicas}}":                            "east=3 west=5 lab=1",
		"clusterAffinity: {labelSelector: {matchLabels: {tier: prod}}, exclude: [east]}":                       "west=9",
		"clusterAffinity: {fieldSelector: {matchExpressions: [{key: zone, operator: In, values: [eu-1]}]}}":    "lab=9",
		"clusterAffinity: {fieldSelector: {matchExpressions: [{key: region, operator: NotIn, values: [eu]}]}}": "east=9 west=9",
		"clusterAffinities: [{clusterNames: [gone]}, {clusterNames: [lab]}, {clusterNames: [east]}]":           "lab=9",
		"spreadConstraints: [{maxGroups: 2}]":                                                                  "east=9 west=9",
		"spreadConstraints: [{minGroups: 4}]":                                                                  "spec.placement: 3/3 clusters are available, and the placement needs 4",
		"spreadConstraints: [{spreadByField: region}]":                                                         "spec.placement.spreadConstraints[0]: Karmada's spreading is simulated only by cluster",
	} {
		hub := Hub{Objects: []*Object{set(t, 9), policyOf(t, "PropagationPolicy", "p", "placement: {"+placement+"}")}, Clusters: three}
		assert.Equal(t, want, shares(hub.Plans()[0]), placement)
	}
}

func TestKarmadaChoosesAPolicyAndKeepsIt(t *testing.T) {
	to := func(kind, name, cluster, rest string) *Object {
		return policyOf(t, kind, name, "placement: {clusterAffinity: {clusterNames: ["+cluster+"]}}"+rest)
	}
	wide, local := to("ClusterPropagationPolicy", "a", "east", ", priority: 9"), to("PropagationPolicy", "b", "west", "")
	exact := to("PropagationPolicy", "c", "lab", ", resourceSelectors: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql}]")
	plans := func(before []Plan, policies ...*Object) []Plan {
		return Hub{Objects: append(policies, set(t, 1)), Clusters: three, Before: before}.Plans()
	}
	assert.Empty(t, plans(nil))
	assert.Equal(t, "west=1", shares(plans(nil, wide, local)[0]))
	assert.Equal(t, "lab=1", shares(plans(nil, wide, local, exact)[0]))
	assert.Equal(t, "east=1", shares(plans(nil, exact, to("PropagationPolicy", "d", "east", ", priority: 1"))[0]))
	assert.Equal(t, "east=1", shares(plans(plans(nil, wide), wide, exact)[0]), "no preemption")
	assert.Equal(t, "east=1", shares(plans(plans(nil, wide))[0]), "the copies outlive their policy")
}

func TestKarmadaOverrides(t *testing.T) {
	replicas := func(kind, name string, n int, rest string) *Object {
		return policyOf(t, kind, name, fmt.Sprintf("overrideRules: [{targetCluster: {clusterNames: [west]}, overriders: {plaintext: [{path: /spec/replicas, operator: replace, value: %d}]}}]%s", n, rest))
	}
	p := Hub{Clusters: three[:2], Objects: []*Object{set(t, 3), policyOf(t, "PropagationPolicy", "p", "placement: {}"),
		replicas("OverridePolicy", "a", 7, ", resourceSelectors: [{apiVersion: apps/v1, kind: StatefulSet, name: mysql}]"), replicas("OverridePolicy", "b", 6, ""),
		replicas("ClusterOverridePolicy", "c", 5, ""),
		policyOf(t, "OverridePolicy", "d", `overriders: {imageOverrider: [{component: Registry, operator: replace, value: r.example}, {component: Tag, operator: add, value: ".1"}],
			argsOverrider: [{containerName: db, operator: remove, value: [a]}, {containerName: db, operator: add, value: [c]}],
			labelsOverrider: [{operator: replace, value: {app: db, absent: x}}]}`),
	}}.Plans()[0]
	assert.Equal(t, "east=3 west=7", shares(p))
	db := containers(p.Copies[0].Object, "containers")[0]
	assert.Equal(t, "r.example/mysql:8.0.1", db["image"])
	assert.Equal(t, []any{"b", "c"}, db["args"])
	assert.Equal(t, map[string]string{"app": "db", "karmada.io/managed": "true"}, p.Copies[0].Object.GetLabels())
	assert.Equal(t, set(t, 3), p.Source)
}

func TestKarmadaTakesDependenciesAlong(t *testing.T) {
	objects := []*Object{set(t, 3), policyOf(t, "PropagationPolicy", "p", "propagateDeps: true, placement: {clusterAffinity: {clusterNames: [lab]}}"),
		object(t, "v1", "ConfigMap", "cnf", "{}"), object(t, "v1", "Secret", "root", "{}"), object(t, "v1", "Secret", "unused", "{}"), object(t, "v1", "Service", "mysql", "{}")}
	var got []string
	for _, p := range (Hub{Objects: objects, Clusters: three}).Plans() {
		require.Len(t, p.Copies, 1)
		got = append(got, p.Source.GetName()+" in "+p.Copies[0].Cluster)
	}
	assert.Equal(t, []string{"mysql in lab", "cnf in lab", "root in lab"}, got)
	require.NoError(t, unstructured.SetNestedField(objects[1].Object, false, "spec", "propagateDeps"))
	assert.Len(t, Hub{Objects: objects, Clusters: three}.Plans(), 1)
}

func TestImaginedClusters(t *testing.T) {
	assert.Equal(t, "any=3", shares(Imagined([]*Object{federatedSet(t, "placement: {clusterSelector: {matchLabels: {a: b}}}")}).Plans()[0]))
	assert.Equal(t, "b=3 a=3", shares(Imagined([]*Object{federatedSet(t, "placement: {clusters: [{name: b}, {name: a}]}, overrides: [{clusterName: c}]")}).Plans()[0]))
}
