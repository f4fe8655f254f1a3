package api_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/store"
)

const shopDefinition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: shops.example.com},
  spec: {group: example.com, scope: Namespaced, names: {kind: Shop, plural: shops}, versions: [
    {name: v1, served: true, storage: true, schema: &any {openAPIV3Schema: {type: object}}, selectableFields: [{jsonPath: .spec.color}],
      subresources: {scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}},
      additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}, {name: Owner, type: string, jsonPath: .spec.owner, priority: 1}]},
    {name: v1beta1, served: true, storage: false, schema: *any, deprecated: true}, {name: v1alpha1, served: false, storage: false, schema: *any}]}}`

// readable is a store with some objects, and with all its changes.
type readable struct {
	testing.TB
	*store.Client
	changes []store.Change
}

func newReadable(t testing.TB) *readable {
	s := store.New()
	r := &readable{TB: t, Client: s.At(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), nil)}
	s.OnChange = func(c store.Change) { r.changes = append(r.changes, c) }
	require.NoError(t, s.Define(r.Now, r.parse(shopDefinition)))
	r.addPod("a", "web-0", "primary")
	r.addPod("a", "web-1", "replica")
	r.addPod("a-b", "db-0", "replica")
	r.add(`{apiVersion: example.com/v1, kind: Shop, metadata: {name: red, namespace: a}, spec: {color: red, size: 2}}`)
	r.add(`{apiVersion: example.com/v1, kind: Shop, metadata: {name: blue, namespace: a}, spec: {color: blue}}`)
	r.add(`{apiVersion: v1, kind: Event, metadata: {name: e, namespace: a}, involvedObject: {kind: Pod, name: web-0}, message: hello, count: 2}`)
	r.add(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web, namespace: a}, spec: {replicas: 3, selector: {matchLabels: {app: web}},
		template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}}}`)
	return r
}

func (r *readable) parse(manifest string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	require.NoError(r, yaml.Unmarshal([]byte(manifest), u))
	return u
}

func (r *readable) add(manifest string) {
	_, err := r.Create(r.parse(manifest))
	require.NoError(r, err)
}

func (r *readable) addPod(namespace, name, role string) {
	r.add(fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: %s, labels: {role: %s}}, spec: {containers: [{name: c, image: i}]}}`, name, namespace, role))
}

func (r *readable) state() api.State {
	return api.State{View: r.View(), Revision: r.Revision(), Now: r.Now.Add(time.Minute), Past: func(revision int64) (*store.View, bool) {
		for _, c := range r.changes {
			if c.Revision == revision {
				return c.After, true
			}
		}
		return nil, false
	}}
}

func (r *readable) raw(path, accept string) (int, []byte) {
	var format api.Format
	target, err := api.Parse(r.View(), path)
	if err == nil {
		format, err = api.Negotiate(target, api.Request{Accept: accept})
	}
	if err != nil {
		return format.Render(api.Failure(err), r.Now)
	}
	return format.Render(api.Read(r.state(), target), r.state().Now)
}

// get returns the code of an answer and its values at some JSONPaths.
func (r *readable) get(path, accept, fields string) string {
	code, body := r.raw(path, accept)
	return fmt.Sprint(code, " ", r.valuesIn(body, fields))
}

func (r *readable) valuesIn(body []byte, fields string) string {
	var document any
	require.NoError(r, yaml.Unmarshal(body, &document), "%s", body)
	var values []string
	for field := range strings.FieldsSeq(fields) {
		steps, _ := jsonpath.Steps(field)
		for _, value := range jsonpath.All(document, steps...) {
			text, isText := value.(string)
			if !isText {
				written, _ := json.Marshal(value)
				text = string(written)
			}
			values = append(values, text)
		}
	}
	return strings.Join(values, " ")
}

const (
	itemNames   = ".items[*].metadata.name"
	acceptTable = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"
	podsOfA     = "/api/v1/namespaces/a/pods"
	shopsOfA    = "/apis/example.com/v1/namespaces/a/shops"
)

func TestRead(t *testing.T) {
	r := newReadable(t)
	for _, c := range []struct{ path, accept, fields, want string }{
		{podsOfA + "/web-0", "", ".apiVersion .kind .metadata.name", "200 v1 Pod web-0"},
		{podsOfA + "/web-0/status", "application/yaml", ".kind .status.phase", "200 Pod Pending"},
		{podsOfA + "/web-9", "", ".kind .message", `404 Status pods "web-9" not found`},
		{podsOfA + "/web-0/scale", "", ".message", "404 the server could not find the requested resource"},
		{podsOfA + "/web-0/eviction", "", ".reason", "405 MethodNotAllowed"},
		{"/api/v1/pods/web-0", "", ".reason", "404 NotFound"},
		{"/api/v1/namespaces/a/nodes", "", ".reason", "404 NotFound"},
		{"/api/v1/pods", "", ".kind .items[*].kind " + itemNames, "200 PodList web-0 web-1 db-0"},
		{"/api/v1/nodes", "", ".items", "200 []"},
		{podsOfA + "?labelSelector=role%3Dreplica", "", itemNames, "200 web-1"},
		{podsOfA + "?labelSelector=%3D%3D%3D", "", ".reason", "400 BadRequest"},
		{"/api/v1/pods?fieldSelector=metadata.namespace!%3Da,status.phase%3DPending,spec.host%3D", "", itemNames, "200 db-0"},
		{podsOfA + "?fieldSelector=metadata.name%3Dnone", "", ".items", "200 []"},
		{podsOfA + "?fieldSelector=spec.priority%3D1", "", ".message", "400 field label not supported: spec.priority"},
		{"/apis/apps/v1/statefulsets?fieldSelector=a%3Db", "", ".message", `400 "a" is not a known field selector: only "metadata.name", "metadata.namespace"`},
		{podsOfA + "?resourceVersion=1&resourceVersionMatch=Exact", "", ".metadata.resourceVersion " + itemNames, "200 1 web-0"},
		{podsOfA + "?resourceVersion=1", "", itemNames, "200 web-0 web-1"},
		{podsOfA + "?resourceVersion=0&limit=1", "", itemNames, "200 web-0 web-1"},
		{podsOfA + "?resourceVersion=99", "", ".details.causes[0].reason", "504 ResourceVersionTooLarge"},
		{podsOfA + "?resourceVersionMatch=Exact", "", ".details.kind", "422 ListOptions"},
		{podsOfA + "?continue=e30", "", ".reason", "400 BadRequest"},
		{podsOfA, "text/html", ".reason", "406 NotAcceptable"},
		{podsOfA, acceptTable, ".columnDefinitions[7].name .columnDefinitions[7].priority .rows[0].cells[4] .rows[0].object.kind", "200 Nominated Node 1 60s PartialObjectMetadata"},
		{podsOfA + "/web-0?includeObject=Object", acceptTable, ".rows[*].object.kind", "200 Pod"},
		{podsOfA + "?includeObject=All", acceptTable, ".reason", "400 BadRequest"},
		{podsOfA, "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io", ".kind .items[*].spec " + itemNames, "200 PartialObjectMetadataList web-0 web-1"},
		{"/apis/apps/v1/namespaces/a/statefulsets/web/scale", "", ".apiVersion .spec.replicas .status.selector", "200 autoscaling/v1 3 app=web"},
		{"/apis/apps/v1/namespaces/a/statefulsets/web/scale", acceptTable, ".rows[0].cells", `200 ["web",3,0,"60s"]`},
		{"/apis/events.k8s.io/v1/events?fieldSelector=regarding.name%3Dweb-0", "", ".items[*].note .items[*].deprecatedCount", "200 hello 2"},
		{"/apis/events.k8s.io/v1/events", acceptTable, ".rows[0].cells[3] .rows[0].cells[6]", "200 pod/web-0 hello"},
		{"/api/v1/events?fieldSelector=involvedObject.name%3Dweb-1", "", ".items", "200 []"},
		{shopsOfA + "?fieldSelector=spec.color%3Dred", "", ".kind .items[*].kind " + itemNames, "200 ShopList Shop red"},
		{shopsOfA + "?fieldSelector=spec.size%3D2", "", ".message", "400 field label not supported: spec.size"},
		{shopsOfA, acceptTable, ".rows[*].cells", `200 ["blue",null,null] ["red",2,null]`},
		{shopsOfA, runtime.ContentTypeProtobuf + ",application/json", ".kind", "200 ShopList"},
		{shopsOfA + "/red/scale", "", ".spec.replicas", "200 2"},
		{shopsOfA + "/blue/scale", "", ".message", `500 Internal error occurred: the spec replicas field ".spec.size" does not exist`},
		{"/apis/example.com/v1beta1/namespaces/a/shops/red", "", ".apiVersion", "200 example.com/v1beta1"},
		{shopsOfA + "/red", "", ".apiVersion", "200 example.com/v1"},
		{"/apis/example.com/v1alpha1/shops", "", ".reason", "404 NotFound"},
	} {
		require.Equal(t, c.want, r.get(c.path, c.accept, c.fields), "%s as %s", c.path, c.accept)
	}
	pod, _ := store.Get[*corev1.Pod](r.View(), "a", "web-0")
	before := pod.DeepCopy()
	r.raw(podsOfA+"/web-0", runtime.ContentTypeProtobuf)
	require.Equal(t, before, pod, "views share their objects")
}

func TestDeprecatedVersionWarns(t *testing.T) {
	view := newReadable(t).View()
	require.Equal(t, []string{"example.com/v1beta1 Shop is deprecated; use example.com/v1 Shop"}, api.Find(view, "example.com", "v1beta1", "shops").Warnings())
	require.Empty(t, api.Find(view, "example.com", "v1", "shops").Warnings())
}

func TestPagesShowOneInstant(t *testing.T) {
	r := newReadable(t)
	next := func(path string) string {
		return "/api/v1/pods?limit=2&continue=" + url.QueryEscape(r.get(path, "", ".metadata.continue")[len("200 "):])
	}
	require.Equal(t, "200 web-0 web-1 1", r.get("/api/v1/pods?limit=2", "", itemNames+" .metadata.remainingItemCount"))
	second := next("/api/v1/pods?limit=2")
	r.addPod("a", "web-2", "replica")
	require.Equal(t, "200 db-0", r.get(second, "", itemNames+" .metadata.continue"))
	r.changes = nil
	require.Equal(t, "410 Expired", r.get(second, "", ".reason"))
	require.Equal(t, "200 web-2 db-0", r.get(next(second), "", itemNames))
}

// Each kind that nothing simulates is stored unchecked, so its list must survive fields of the wrong type.
func TestEveryResourceHasEveryFormat(t *testing.T) {
	r := newReadable(t)
	for _, resource := range api.Resources(r.View()) {
		path := strings.Replace("/apis/"+resource.GVK.GroupVersion().String(), "/apis/v1", "/api/v1", 1) + "/" + resource.Plural
		target, err := api.Parse(r.View(), path)
		require.NoError(t, err, path)
		if _, err := target.Verb("GET"); err != nil {
			continue
		}
		state := r.state()
		if !resource.Kind.Registered() {
			state.View = state.View.With(r.parse(fmt.Sprintf(`{apiVersion: %s, kind: %s, metadata: {name: odd}, spec: 1, rules: x, subsets: [{}]}`,
				resource.Kind.GroupResource().WithVersion("v1").GroupVersion(), resource.GVK.Kind)))
		}
		for _, accept := range []string{"", acceptTable, runtime.ContentTypeProtobuf + ",application/json"} {
			format, err := api.Negotiate(target, api.Request{Accept: accept})
			require.NoError(t, err)
			code, body := format.Render(api.Read(state, target), r.Now)
			require.Equal(t, 200, code, "%s: %s", path, body)
			require.Equal(t, !resource.Kind.Registered(), strings.Contains(string(body), "odd"), path)
		}
	}
}

func decodeProtobuf(t *testing.T, body []byte) runtime.Object {
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	obj, _, err := protobuf.NewSerializer(scheme, scheme).Decode(body, nil, nil)
	require.NoError(t, err)
	return obj
}

func TestProtobufSaysWhatJSONSays(t *testing.T) {
	r := newReadable(t)
	for _, path := range []string{podsOfA + "?limit=1", podsOfA + "/web-0", podsOfA + "/none", "/api/v1/events"} {
		_, binary := r.raw(path, runtime.ContentTypeProtobuf)
		_, want := r.raw(path, "")
		obj := decodeProtobuf(t, binary)
		var kind metav1.TypeMeta
		require.NoError(t, json.Unmarshal(want, &kind))
		obj.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind())
		have, err := json.Marshal(obj)
		require.NoError(t, err)
		require.JSONEq(t, string(want), string(have), path)
	}
}

func BenchmarkListOfOnePod(b *testing.B) {
	r := newReadable(b)
	for b.Loop() {
		r.raw("/api/v1/namespaces/a-b/pods?limit=500", "application/json, */*")
	}
}
