package apiserver

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/conformance/apiserver/upstream"
	"statefulsim/controller/api"
	"statefulsim/controller/api/discovery"
	"statefulsim/controller/store"
)

// unserved are the resources of upstream's stable versions that the simulator lacks.
var unserved = []string{
	"/apis/certificates.k8s.io/v1/podcertificaterequests", "/apis/certificates.k8s.io/v1/podcertificaterequests/status",
	"/apis/resource.k8s.io/v1/devicetaintrules", "/apis/resource.k8s.io/v1/devicetaintrules/status",
	"/apis/storagemigration.k8s.io/v1/storageversionmigrations", "/apis/storagemigration.k8s.io/v1/storageversionmigrations/status",
}

// TestDiscovery compares with the documents that upstream records from a running server, in api/discovery of its source.
func TestDiscovery(t *testing.T) {
	var missing []string
	compared := 0
	for _, file := range must(filepath.Glob(filepath.Join(upstream.ModuleDir("k8s.io/kubernetes"), "api", "discovery", "api*__v?.json"))) {
		path := "/" + strings.ReplaceAll(strings.TrimSuffix(filepath.Base(file), ".json"), "__", "/")
		ours := map[string]metav1.APIResource{}
		if doc, err := discovery.New(37).Get(store.New().View(), api.Request{Method: http.MethodGet, Path: path}); err == nil {
			ours = resourcesIn(doc.Body)
		}
		for name, theirs := range resourcesIn(must(os.ReadFile(file))) {
			if r, served := ours[name]; !served {
				missing = append(missing, path+"/"+name)
			} else if compared++; string(text(r)) != string(text(theirs)) {
				t.Errorf("%s/%s\nours:     %s\nupstream: %s", path, name, text(r), text(theirs))
			}
			delete(ours, name)
		}
		for name := range ours {
			t.Errorf("upstream does not serve %s/%s", path, name)
		}
	}
	if slices.Sort(missing); !slices.Equal(missing, unserved) {
		t.Errorf("not served: %q\nwant %q", missing, unserved)
	}
	t.Logf("%d resources and subresources compared, %d not served", compared, len(missing))
}

// resourcesIn returns the resources of a document by name, without the hash of a storage that the simulator does not have.
func resourcesIn(document []byte) map[string]metav1.APIResource {
	var list metav1.APIResourceList
	check(json.Unmarshal(document, &list))
	all := map[string]metav1.APIResource{}
	for _, r := range list.APIResources {
		r.StorageVersionHash = ""
		all[r.Name] = r
	}
	return all
}

// TestAddonNames compares the custom kinds that have Go types with their definitions.
func TestAddonNames(t *testing.T) {
	defined := map[string]apiextensionsv1.CustomResourceDefinitionNames{}
	for _, file := range addonDefinitions() {
		var d apiextensionsv1.CustomResourceDefinition
		check(yaml.Unmarshal(must(os.ReadFile(file)), &d))
		defined[d.Name] = d.Spec.Names
	}
	for _, r := range api.Resources(store.New().View()) {
		names := defined[r.GroupResource().String()]
		if r.Custom && (r.Singular != names.Singular || !slices.Equal(r.Short, names.ShortNames) || !slices.Equal(r.Categories, names.Categories)) {
			t.Errorf("%s is %s %v %v, want %+v", r.Plural, r.Singular, r.Short, r.Categories, names)
		}
	}
}
