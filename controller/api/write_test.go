package api_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
	"statefulsim/controller/api/customresource"
	"statefulsim/controller/api/managed"
	"statefulsim/controller/garbagecollector"
	"statefulsim/controller/store"
)

// The paths and types of the requests below.
const (
	inCore  = "/api/v1/namespaces/default/"
	atSets  = "/apis/apps/v1/namespaces/default/statefulsets"
	atSet   = atSets + "/mysql"
	atShops = "/apis/example.com/v1/namespaces/default/shops"
	atRoles = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles"

	asYAML      = "application/yaml"
	asMerge     = "application/merge-patch+json"
	asStrategic = "application/strategic-merge-patch+json"
	asJSONPatch = "application/json-patch+json"
	asApply     = "application/apply-patch+yaml"
)

const scalableShops = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: shops.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: shops, kind: Shop}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.ready}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          status: {type: object, properties: {ready: {type: integer}}}
          spec:
            type: object
            properties:
              size: {type: integer, default: 1}
              users:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items: {type: object, required: [name], properties: {name: {type: string}}}
`

// writable is a store with the namespace default, the StatefulSet mysql, the pod p and the custom kind Shop.
type writable struct {
	testing.TB
	store   *store.Store
	now     time.Time
	changes []store.Change
}

func newWritable(t testing.TB) *writable {
	w := &writable{TB: t, store: store.New(), now: time.Date(2030, 1, 2, 3, 4, 5, 0, time.UTC)}
	w.store.Compile = customresource.Compile
	w.store.OnChange = func(c store.Change) { w.changes = append(w.changes, c) }
	w.store.Manage = func(old, obj store.Object, sub string) []metav1.ManagedFieldsEntry {
		return managed.ByComponent(w.store.View(), w.now, "controller", sub, old, obj)
	}
	definition := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(scalableShops), definition))
	require.NoError(t, w.store.Define(w.now, definition))
	w.must("POST", "/api/v1/namespaces", asYAML, "metadata: {name: default}")
	w.must("POST", atSets, asYAML, mysqlSet(t))
	w.must("POST", inCore+"pods", asYAML, "{metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}")
	return w
}

func mysqlSet(t testing.TB) string {
	text, err := os.ReadFile("../../scenarios/manifests/mysql.yaml")
	require.NoError(t, err)
	for document := range strings.SplitSeq(string(text), "\n---") {
		if strings.Contains(document, "\nkind: StatefulSet") {
			return document
		}
	}
	panic("no StatefulSet")
}

func (w *writable) client() *store.Client { return w.store.At(w.now, nil) }

func (w *writable) send(method, path, format, body string) api.Answer {
	if format != asYAML && format != asApply && !json.Valid([]byte(body)) { // the tests write JSON as YAML
		if text, err := yaml.YAMLToJSON([]byte(body)); err == nil && body != "" {
			body = string(text)
		}
	}
	return api.Do(w.client(), api.Request{Method: method, Path: path, Agent: "test/1.0", Type: format, Body: []byte(body)})
}

func (w *writable) must(method, path, format, body string) store.Object {
	w.Helper()
	answer := w.send(method, path, format, body)
	require.NoError(w, answer.Err())
	obj, _ := answer.Object.(store.Object)
	return obj
}

func (w *writable) set() *appsv1.StatefulSet {
	set, _ := store.Get[*appsv1.StatefulSet](w.store.View(), "default", "mysql")
	return set
}

// said returns an answer as one line.
func said(a api.Answer) string {
	text, _ := json.Marshal(a.Object)
	return fmt.Sprint(a.Code, " ", strings.ReplaceAll(strings.ReplaceAll(string(text), `\"`, "'"), `"`, ""), " ", a.Warnings)
}

func TestWriteAnswers(t *testing.T) {
	const shop = "{apiVersion: example.com/v1, kind: Shop, metadata: {name: s}, spec: {%s}}"
	const ingresses = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"
	w := newWritable(t)
	for _, c := range []struct {
		method, path, format, body string
		code                       int
		want                       string
	}{
		{"POST", inCore + "configmaps", "", "{metadata: {generateName: a-}, data: {k: v}}", 201, "manager:test,operation:Update,apiVersion:v1,time:2030-01-02T03:04:05Z"},
		{"POST", "/api/v1/namespaces/nowhere/configmaps", "", "metadata: {name: a}", 404, "namespaces 'nowhere' not found"},
		{"POST", inCore + "configmaps", "", "metadata: {name: a, namespace: other}", 400, "does not match the namespace"},
		{"POST", inCore + "configmaps", "text/plain", "a", 415, "accepted media types"},
		{"POST", inCore + "configmaps", "", "", 400, "unrecognized (must be of type ConfigMap)"},
		{"POST", inCore + "configmaps", "", "kind: Secret", 400, "cannot be handled as a ConfigMap"},
		{"POST", inCore + "configmaps?fieldValidation=Strict", "", "{metadata: {name: a}, dada: 1}", 400, "strict decoding error: unknown field 'dada'"},
		{"POST", inCore + "configmaps", "", "{metadata: {name: a}, dada: 1}", 201, `[unknown field "dada"]`},
		{"POST", inCore + "configmaps?dryRun=Some", "", "metadata: {name: b}", 422, "CreateOptions.meta.k8s.io"},
		{"PUT", inCore + "configmaps/a", "", "metadata: {name: b}", 400, "does not match the name on the URL"},
		{"PUT", inCore + "configmaps/a", "", "metadata: {name: a, resourceVersion: '1'}", 409, "has been modified"},
		{"PUT", inCore + "configmaps/b", "", "metadata: {name: b}", 404, "not found"},
		{"DELETE", inCore + "configmaps/a", "", "preconditions: {resourceVersion: '1'}", 409, "the ResourceVersion in the precondition (1)"},
		{"DELETE", inCore + "configmaps/a", "", "", 200, "status:Success,details:{name:a,kind:configmaps,uid:"},
		{"POST", inCore + "secrets", "", "{metadata: {name: s}, stringData: {k: v}}", 201, "data:{k:dg==},type:Opaque"},
		{"PATCH", inCore + "secrets/s?fieldManager=a", asApply, "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {k: v}}", 200, "data:{k:dg==}"},
		{"PATCH", inCore + "secrets/s?fieldManager=b", asApply, "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {k: v}}", 200, "manager:b"},
		{"PUT", "/apis/coordination.k8s.io/v1/namespaces/default/leases/l", "", "metadata: {name: l}", 201, "kind:Lease"},
		{"PUT", "/apis/coordination.k8s.io/v1/namespaces/default/leases/l", "", "metadata: {name: l}", 422, "must be specified for an update"},
		{"POST", inCore + "services", "", "{metadata: {name: s}, spec: {type: ExternalName, externalName: a.b, ports: [{port: 1}]}}", 201, "ExternalName"},
		{"PATCH", inCore + "services/s", asMerge, "spec: {type: ClusterIP, externalName: null}", 200, "clusterIP:10.96."},

		{"PATCH", atSet, asMerge, "spec: {replicas: 4}", 200, "spec:{replicas:4,"},
		{"PATCH", atSet, asJSONPatch, "[{op: test, path: /spec/replicas, value: 4}, {op: replace, path: /spec/replicas, value: 5}]", 200, "spec:{replicas:5,"},
		{"PATCH", atSet, asJSONPatch, "[{op: test, path: /spec/replicas, value: 4}]", 422, "rejected our request"},
		{"PATCH", atSet, asStrategic, "spec: {template: {spec: {containers: [{name: mysql, image: new}]}}}", 200, "name:mysql,image:new,"},
		{"PATCH", atSet + "?fieldValidation=Strict", asMerge, "spec: {replicaz: 3}", 422, "unknown field 'spec.replicaz'"},
		{"PATCH", atSet + "?fieldValidation=Strict", asStrategic, "spec: {replicaz: 3}", 422, "unknown field 'spec.replicaz'"},
		{"PATCH", atSet + "?fieldValidation=Ignore", asStrategic, "spec: {replicaz: 3}", 200, "} []"},
		{"PATCH", atSet, asMerge, "spec: {serviceName: other}", 422, "spec.serviceName"},
		{"PATCH", atSet, asMerge, "metadata: {uid: other}", 422, "field is immutable"},
		{"PATCH", atSet, asMerge, `{"spec":`, 400, "invalid JSON patch"},
		{"PATCH", atSet, asApply, "{}", 422, "is required for apply patch"},
		{"PATCH", atSet + "/status", asMerge, "{metadata: {annotations: {a: b}}, spec: {replicas: 9}, status: {replicas: 1}}", 200, "spec:{replicas:5,"},
		{"PATCH", atSet, asMerge, "status: {replicas: 2}", 200, "status:{replicas:1,"},
		{"PATCH", atSet + "/scale", asMerge, "spec: {replicas: 2}", 200, "spec:{replicas:2},status:{replicas:1,"},
		{"PUT", atSet + "/scale", "", "{metadata: {name: mysql}, spec: {replicas: -1}}", 422, "Scale.autoscaling"},
		{"PATCH", atSet + "/scale?fieldManager=a", asApply, "{apiVersion: autoscaling/v1, kind: Scale, metadata: {name: mysql}, spec: {replicas: 7}}", 409,
			"conflict with 'test' with subresource 'scale' using apps/v1: .spec.replicas"},

		{"POST", atShops, "", fmt.Sprintf(shop, "color: red"), 201, `spec:{size:1}} [unknown field "spec.color"]`},
		{"PATCH", atShops + "/s", asStrategic, "{}", 415, "accepted media types"},
		{"PUT", atShops + "/s", "", fmt.Sprintf(shop, ""), 422, "must be specified for an update"},
		{"PATCH", atShops + "/s?fieldManager=a", asApply, fmt.Sprintf(shop, "users: [{name: a}]"), 200, "users:[{name:a}]"},
		{"PATCH", atShops + "/s?fieldManager=b", asApply, fmt.Sprintf(shop, "users: [{name: b}]"), 200, "users:[{name:a},{name:b}]"},
		{"PATCH", atShops + "/s?fieldManager=a", asApply, fmt.Sprintf(shop, ""), 200, "users:[{name:b}]"},
		{"PATCH", atShops + "/s?fieldManager=a", asApply, fmt.Sprintf(shop, "color: red"), 500, ".spec.color: field not declared in schema"},
		{"PATCH", atShops + "/s/scale", asMerge, "spec: {replicas: 3}", 200, "spec:{replicas:3}"},
		{"PATCH", atShops + "/s/status", asMerge, "status: {ready: 2}", 200, "subresource:status"},
		{"DELETE", atShops, "", "", 200, "status:{ready:2}"},

		{"POST", atRoles, "", "{metadata: {name: 'a:b'}, rules: [{verbs: [get]}]}", 422, "rules[0].apiGroups: Required"},
		{"POST", atRoles, "", "{metadata: {name: 'a:b', finalizers: [a.b/c]}}", 201, "name:a:b"},
		{"DELETE", atRoles + "/a:b", "", "", 200, "deletionTimestamp:2030"},
		{"PATCH", atRoles + "/a:b", asStrategic, "metadata: {$deleteFromPrimitiveList/finalizers: [a.b/c]}", 200, "kind:Role"},
		{"DELETE", atRoles + "/a:b", "", "", 404, "not found"},
		{"POST", ingresses, "", "{metadata: {name: i}, status: {loadBalancer: {ingress: [{ip: 1.1.1.1}]}}}", 201, "status:{loadBalancer:{}}"},
		{"PATCH", ingresses + "/i/status", asMerge, "{spec: {ingressClassName: a}, status: {loadBalancer: {ingress: [{ip: 1.1.1.1}]}}}", 200, "spec:{},status:{loadBalancer:{ingress"},
		{"PATCH", ingresses + "/i", asMerge, "spec: {ingressClassName: a}", 200, "generation:2"},
		{"POST", "/apis/events.k8s.io/v1/namespaces/default/events", "", "{metadata: {name: e}, note: hello}", 422, "eventTime: Required value"},
		{"POST", "/apis/events.k8s.io/v1/namespaces/default/events", "", "{metadata: {name: e}, note: hello, type: Normal, action: a, reason: r, " +
			"eventTime: '2030-01-02T03:04:05.000000Z', reportingController: c, reportingInstance: i}", 201, "note:hello"},
		{"PATCH", inCore + "events/e", asStrategic, "count: 2", 200, "message:hello"},
		{"PATCH", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/shops.example.com?fieldManager=a", asApply, scalableShops, 200, "type:Established"},

		{"POST", inCore + "pods/p/binding", "", "{metadata: {name: p}, target: {name: n1}}", 201, "Success"},
		{"POST", inCore + "bindings", "", "{metadata: {name: p}, target: {name: n2}}", 409, "already assigned to node 'n1'"},
		{"PATCH", inCore + "pods/p/resize", asStrategic, "spec: {containers: [{name: c, resources: {requests: {cpu: 1}}}]}", 422, "QOS"},
		{"POST", "/apis/metrics.k8s.io/v1beta1/nodes", "", "", 404, "no metrics API"},
		{"POST", inCore + "pods/p/exec", "", "", 400, "no command can run"},
		{"POST", inCore + "pods/p/eviction", "", "metadata: {name: p}", 201, "Success"},
		{"DELETE", inCore + "pods/p?gracePeriodSeconds=0", "", "", 200, "deletionGracePeriodSeconds:0"},
		{"POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", "", "spec: {resourceAttributes: {verb: get}}", 201, "allowed:true"},
		{"POST", "/api/v1/namespaces", "", "metadata: {name: other}", 201, "phase:Active"},
		{"DELETE", "/api/v1/namespaces/other", "", "", 200, "phase:Terminating"},
		{"POST", "/api/v1/namespaces/other/configmaps", "", "metadata: {name: a}", 403, "being terminated"},
		{"PATCH", "/api/v1/namespaces/other", asMerge, "metadata: {labels: {a: b}}", 200, "finalizers:[kubernetes]"},
		{"PUT", "/api/v1/namespaces/other/finalize", "", "metadata: {name: other}", 200, "spec:{}"},
		{"DELETE", "/api/v1/namespaces/other", "", "", 404, "not found"},
	} {
		got := said(w.send(c.method, c.path, c.format, c.body))
		assert.True(t, strings.HasPrefix(got, fmt.Sprint(c.code)) && strings.Contains(got, c.want), "%v\ngot %.700s", c, got)
	}
}

func TestApplyConflictsWithWhatTheClusterChanged(t *testing.T) {
	w := newWritable(t)
	w.must("DELETE", atSet, "", "")
	apply := func(query string) api.Answer {
		return w.send("PATCH", atSet+"?fieldManager=helm"+query, asApply, mysqlSet(t))
	}
	require.Equal(t, 201, apply("").Code)
	w.now = w.now.Add(time.Hour)
	before := w.set()
	require.Equal(t, 200, apply("").Code)
	assert.Same(t, before, w.set(), "the same configuration changes nothing")

	scaled := w.set().DeepCopy()
	scaled.Spec.Replicas, scaled.ManagedFields = new(int32(9)), nil
	_, err := w.client().Update(scaled)
	require.NoError(t, err)
	assert.EqualError(t, apply("").Err(), `Apply failed with 1 conflict: conflict with "controller" using apps/v1: .spec.replicas`)
	require.NoError(t, apply("&force=true").Err())
	assert.Equal(t, before.Spec, w.set().Spec)
	require.Len(t, w.set().ManagedFields, 1)
	assert.Equal(t, w.now, w.set().ManagedFields[0].Time.Time)
}

func TestAManifestBelongsToKubectl(t *testing.T) {
	w := newWritable(t)
	const config = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c"},"data":{"k":"%s"}}`
	made, err := w.client().Create(&corev1.ConfigMap{Data: map[string]string{"k": "old"}, ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "c",
		Annotations: map[string]string{corev1.LastAppliedConfigAnnotation: fmt.Sprintf(config, "old")}}})
	require.NoError(t, err)
	assert.Equal(t, made.GetResourceVersion(), w.must("PATCH", inCore+"configmaps/c", asMerge, "data: {k: old}").GetResourceVersion())
	assert.ErrorContains(t, w.send("PATCH", inCore+"configmaps/c?fieldManager=a", asApply, fmt.Sprintf(config, "new")).Err(), "kubectl-client-side-apply")
	applied := w.must("PATCH", inCore+"configmaps/c?fieldManager=kubectl", asApply, fmt.Sprintf(config, "new"))
	assert.Contains(t, applied.GetAnnotations()[corev1.LastAppliedConfigAnnotation], `"new"`)
}

func TestOldUpdatersAreMerged(t *testing.T) {
	w := newWritable(t)
	for i := range 15 {
		w.now = w.now.Add(time.Second)
		w.must("PATCH", fmt.Sprint(atSet, "?fieldManager=m", i), asMerge, fmt.Sprintf("metadata: {labels: {l%d: a}}", i))
	}
	managers := w.set().ManagedFields
	require.Len(t, managers, 10)
	assert.Equal(t, "ancient-changes", managers[0].Manager)
	assert.Contains(t, managers[0].FieldsV1.String(), `"f:l0"`)
	assert.Empty(t, w.must("PATCH", atSet, asMerge, "metadata: {managedFields: [{}]}").GetManagedFields())
}

// A request that is not recorded must leave no mark, or the replay would differ.
func TestWhatChangesNothingLeavesTheStoreAlone(t *testing.T) {
	w := newWritable(t)
	for _, req := range []api.Request{
		{Method: "POST", Path: "/api/v1/namespaces?dryRun=All", Body: []byte(`{"metadata":{"name":"a"}}`)},
		{Method: "PATCH", Path: atSet + "?dryRun=All", Type: asMerge, Body: []byte(`{"spec":{"replicas":9}}`)},
		{Method: "DELETE", Path: atSets + "?dryRun=All"},
		{Method: "POST", Path: inCore + "serviceaccounts/default/token", Body: []byte(`{}`)},
		{Method: "POST", Path: "/apis/authentication.k8s.io/v1/selfsubjectreviews", Body: []byte(`{}`)},
	} {
		view, set := w.store.View(), w.set().DeepCopy()
		assert.False(t, api.Changes(req), req.Path)
		require.NoError(t, api.Do(w.client(), req).Err())
		assert.Same(t, view, w.store.View(), req.Path)
		assert.Equal(t, set, w.set())
	}
	assert.True(t, api.Changes(api.Request{Method: "DELETE", Path: atSet + "?dryRun=All", Body: []byte("{}")}), "options in the body hide the query")
}

func TestWritesDrawNoRandomNumber(t *testing.T) {
	//lint:ignore SA1019 raft draws from the global source
	seed := rand.Seed
	seed(1)
	want := rand.Int63()
	seed(1)
	newWritable(t).must("PATCH", atSet+"?fieldManager=a&force=true", asApply, mysqlSet(t))
	assert.Equal(t, want, rand.Int63())
}

func TestAPatchWithSeveralFaultsAlwaysReportsTheSame(t *testing.T) {
	w := newWritable(t)
	for range 20 {
		assert.ErrorContains(t, w.send("PATCH", atSet+"?fieldManager=a", asApply,
			"{apiVersion: apps/v1, kind: StatefulSet, spec: {template: {spec: {containers: [{name: c, a: 1, b: 1, c: 1}]}}}}").Err(), `[name="c"].a: field not`)
		assert.ErrorContains(t, w.send("PATCH", atSet, asStrategic,
			"spec: {template: {spec: {containers: [{image: a}], initContainers: [{image: b}], volumes: [{}]}}}").Err(), "map[image:a] does not contain")
	}
}

func TestATokenHoldsUntilItExpires(t *testing.T) {
	w := newWritable(t)
	document, err := runtime.DefaultUnstructuredConverter.ToUnstructured(w.must("POST", inCore+"serviceaccounts/default/token", "", "{}"))
	require.NoError(t, err)
	token, _, _ := unstructured.NestedString(document, "status", "token")
	review := func() string {
		return said(w.send("POST", "/apis/authentication.k8s.io/v1/tokenreviews", "", "spec: {token: "+token+"}"))
	}
	assert.Contains(t, review(), "authenticated:true,user:{username:system:serviceaccount:default:default")
	w.now = w.now.Add(time.Hour)
	assert.Contains(t, review(), "expired")
}

func TestProtobufIsRecordedAsJSON(t *testing.T) {
	raw, err := (&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "s"}, Data: map[string][]byte{"k": {0xff}}}).Marshal()
	require.NoError(t, err)
	body, err := (&runtime.Unknown{TypeMeta: runtime.TypeMeta{APIVersion: "v1", Kind: "Secret"}, Raw: raw}).Marshal()
	require.NoError(t, err)
	for code, body := range map[int]string{201: "k8s\x00" + string(body), 400: "k8s\x00\xff\xff"} {
		req := api.Request{Method: "POST", Path: inCore + "secrets", Type: runtime.ContentTypeProtobuf, Body: []byte(body)}
		direct, recorded := api.Do(newWritable(t).client(), req), api.Do(newWritable(t).client(), api.Recordable(req))
		assert.Equal(t, []int{code, code}, []int{direct.Code, recorded.Code})
		assert.NotContains(t, string(api.Recordable(req).Body), "\xff")
		if code == 201 {
			assert.Equal(t, direct, recorded)
		}
	}
}

func TestDependentsOfAnyKindGoWithTheirOwner(t *testing.T) {
	w := newWritable(t)
	const owned = "{apiVersion: %s, kind: %s, metadata: {name: a, ownerReferences: [{apiVersion: %s, kind: %s, name: a, uid: %s}]}}"
	shop := w.must("POST", atShops, "", "{apiVersion: example.com/v1, kind: Shop, metadata: {name: a}}")
	role := w.must("POST", atRoles, "", fmt.Sprintf(owned, "rbac.authorization.k8s.io/v1", "Role", "example.com/v1", "Shop", shop.GetUID()))
	w.must("POST", inCore+"secrets", "", fmt.Sprintf(owned, "v1", "Secret", "rbac.authorization.k8s.io/v1", "Role", role.GetUID()))
	w.changes = nil
	w.must("DELETE", atShops+"/a", "", "")
	var gone []string
	for collector := garbagecollector.New(); len(w.changes) > 0; w.changes = w.changes[1:] {
		gone = append(gone, w.changes[0].Key().String())
		for _, key := range collector.Keys(w.changes[0], w.store.View()) {
			_, err := collector.Reconcile(key, w.store.View(), w.client())
			require.NoError(t, err)
		}
	}
	assert.Equal(t, []string{"Shop default/a", "Role default/a", "Secret default/a"}, gone)
}

// A patch that names "kind" takes the slow way, through the whole object.
func TestAPatchOfAPartEqualsThatOfTheWhole(t *testing.T) {
	for _, patch := range []string{
		"spec: {replicas: null}", "spec: {updateStrategy: null}", "spec: {updateStrategy: {$retainKeys: [type], type: OnDelete}}",
		"metadata: {labels: {a: b}}", "spec: {template: {metadata: {annotations: {a: b}}}}", "spec: {template: {spec: {$patch: replace}}}",
		"spec: {template: {spec: {containers: [{name: more, image: i}]}}}", "spec: {template: {}}", "spec: null", "spec: {replicas: a}",
		"metadata: {labels: {a: c}}", "metadata: {labels: {a: null}}", "metadata: {labels: {none: null}}", "metadata: {labels: {}}", "metadata: {labels: {a: 1}}",
		"metadata: {labels: {$patch: replace, z: b}}", "metadata: {labels: {a: null, keep: null}}", "metadata: {annotations: {none: null, a: b}}",
	} {
		for _, format := range []string{asMerge, asStrategic} {
			w := newWritable(t)
			require.Equal(t, 200, w.send("PATCH", atSet, asMerge, "metadata: {labels: {a: old, keep: it}}").Code)
			before := w.set().DeepCopy()
			part, whole := w.send("PATCH", atSet+"?dryRun=All", format, patch), w.send("PATCH", atSet+"?dryRun=All", format, "kind: StatefulSet\n"+patch)
			if assert.Equal(t, whole.Code, part.Code, patch); whole.Code == 200 {
				assert.Equal(t, said(whole), said(part), patch)
			}
			assert.Equal(t, before, w.set(), patch)
		}
	}
}

func TestOperationsOnAMapKeepItsOtherKeys(t *testing.T) {
	w := newWritable(t)
	require.Equal(t, 200, w.send("PATCH", atSet, asMerge, "metadata: {labels: {a: old, keep: it, x/y: z}}").Code)
	want := maps.Clone(w.set().Labels)
	for _, operation := range []string{"{op: add, path: /metadata/labels/b, value: new}", "{op: remove, path: /metadata/labels/a}", "{op: remove, path: /metadata/labels/x~1y}"} {
		require.Equal(t, 200, w.send("PATCH", atSet, asJSONPatch, "["+operation+"]").Code, operation)
	}
	want["b"] = "new"
	delete(want, "a")
	delete(want, "x/y")
	assert.Equal(t, want, w.set().Labels)
}

func BenchmarkPatchOfASet(b *testing.B) {
	set, err := yaml.YAMLToJSON([]byte(mysqlSet(b)))
	require.NoError(b, err)
	for _, c := range []struct{ name, format, body string }{
		{"replicas", asMerge, `{"spec":{"replicas":%d}}`},
		{"annotation", asStrategic, `{"metadata":{"annotations":{"n":"%d"}}}`},
		{"operation", asJSONPatch, `[{"op":"replace","path":"/spec/replicas","value":%d}]`},
		{"image", asStrategic, `{"spec":{"template":{"spec":{"containers":[{"name":"mysql","image":"mysql:%d"}]}}}}`},
		{"apply", asApply, strings.Replace(strings.ReplaceAll(string(set), "%", "%%"), `"replicas":3`, `"replicas":%d`, 1)},
	} {
		b.Run(c.name, func(b *testing.B) {
			w, path := newWritable(b), atSet
			if w.store.OnChange = nil; c.format == asApply {
				path += "?fieldManager=a&force=true"
			}
			for i := 0; b.Loop(); i++ {
				require.NoError(b, api.Do(w.client(), api.Request{Method: "PATCH", Path: path, Type: c.format, Body: fmt.Appendf(nil, c.body, i)}).Err())
			}
		})
	}
}
