package discovery_test

import (
	"encoding/json"
	"regexp"
	"testing"
	"time"

	openapiv2 "github.com/google/gnostic-models/openapiv2"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/proto"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
	"statefulsim/controller/api/discovery"
	"statefulsim/controller/store"
)

func withShops(t *testing.T) *store.View {
	s, definition := store.New(), &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: shops.example.com},
  spec: {group: example.com, scope: Namespaced, names: {kind: Shop, plural: shops, shortNames: [sh]}, versions: [
    {name: v1beta1, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}},
    {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, required: [spec], properties: {
      spec: {type: object, nullable: true, properties: {size: {type: integer}}}, odd: {type: 5, anyOf: [], items: 1}}}}}]}}`), definition))
	require.NoError(t, s.Define(time.Time{}, definition))
	return s.View()
}

// part returns a part of a document as JSON.
func part(t *testing.T, doc discovery.Document, keys ...string) string {
	var content map[string]any
	require.NoError(t, json.Unmarshal(doc.Body, &content))
	value, _, _ := unstructured.NestedFieldNoCopy(content, keys...)
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return string(text)
}

func getter(t *testing.T, d *discovery.Documents, view *store.View) func(path, accept string) discovery.Document {
	return func(path, accept string) discovery.Document {
		require.True(t, discovery.Owns(path), path)
		doc, err := d.Get(view, api.Request{Method: "GET", Path: path, Accept: accept})
		require.NoError(t, err, path)
		return doc
	}
}

func TestDiscoveryFollowsDefinitionsAndVersion(t *testing.T) {
	const aggregated = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
	d := discovery.New(35)
	before, get := getter(t, d, store.New().View())("/apis", aggregated), getter(t, d, withShops(t))
	after := get("/apis?timeout=32s", aggregated+";profile=nopeer,application/json")
	require.Equal(t, aggregated, after.ContentType)
	require.NotEqual(t, before.ETag, after.ETag)
	require.NotContains(t, string(before.Body), "shops")
	require.Contains(t, string(after.Body), `"shortNames":["sh"]`)
	require.NotContains(t, string(after.Body), "MutatingAdmissionPolicy")
	require.Equal(t, `"v1.35.0"`, part(t, get("/version/", ""), "gitVersion"))
	require.Equal(t, `"v1"`, part(t, get("/apis/example.com", "*/*"), "preferredVersion", "version"))
	require.Contains(t, string(get("/apis/apps/v1", "").Body), `"name":"statefulsets/scale","singularName":"","namespaced":true,"group":"autoscaling"`)
	require.False(t, discovery.Owns("/api/v1/pods"))
	_, err := d.Get(store.New().View(), api.Request{Method: "GET", Path: "/apis/example.com/v1"})
	require.Equal(t, api.ErrNoPath, err)
}

func TestOpenAPI(t *testing.T) {
	get := getter(t, discovery.New(37), withShops(t))
	apps, shops, v2 := get("/openapi/v3/apis/apps/v1", ""), get("/openapi/v3/apis/example.com/v1", ""), get("/openapi/v2", "")
	require.Contains(t, part(t, get("/openapi/v3", ""), "paths", "api/v1"), "/openapi/v3/api/v1")
	require.Contains(t, part(t, apps, "components", "schemas", "io.k8s.api.core.v1.Container", "properties", "ports"),
		`"x-kubernetes-list-map-keys":["containerPort","protocol"],"x-kubernetes-list-type":"map","x-kubernetes-patch-merge-key":"containerPort"`)
	require.Equal(t, `["selector","template"]`, part(t, apps, "components", "schemas", "io.k8s.api.apps.v1.StatefulSetSpec", "required"))
	patch := part(t, shops, "paths", "/apis/example.com/v1/namespaces/{namespace}/shops/{name}", "patch")
	require.Contains(t, patch, `"name":"fieldValidation"`)
	require.NotContains(t, patch, "strategic")
	require.Equal(t, `{"size":{"type":"integer"}}`, part(t, shops, "components", "schemas", "com.example.v1.Shop", "properties", "spec", "properties"))
	require.Equal(t, `{}`, part(t, v2, "definitions", "com.example.v1.Shop", "properties", "spec"), "v2 cannot say nullable")
	require.Equal(t, `null`, part(t, v2, "definitions", "com.example.v1.Shop", "required"))

	var binary openapiv2.Document
	require.NoError(t, proto.Unmarshal(get("/openapi/v2", "application/com.github.proto-openapi.spec.v2@v1.0+protobuf").Body, &binary))
	defined := map[string]bool{}
	for _, schema := range binary.Definitions.AdditionalProperties {
		defined[schema.Name] = true
	}
	references := regexp.MustCompile(`"#/definitions/([^"]+)"`).FindAllSubmatch(v2.Body, -1)
	require.NotEmpty(t, references)
	for _, reference := range references {
		require.True(t, defined[string(reference[1])], "%s", reference[1])
	}
}
