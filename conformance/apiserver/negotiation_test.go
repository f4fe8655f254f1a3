package apiserver

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"testing/fstest"

	"statefulsim/conformance/apiserver/upstream"
	"statefulsim/controller/api"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/serve"
)

// negotiations returns reads and dry runs in every format that clients ask for, and in some that do not exist.
func negotiations() []api.Request {
	const maps = "/api/v1/namespaces/n/configmaps"
	all := []api.Request{
		{Method: http.MethodPost, Path: "/api/v1/namespaces", Type: jsonType, Body: []byte(`{"metadata": {"name": "n"}}`)},
		{Method: http.MethodPost, Path: maps, Type: jsonType, Body: []byte(`{"metadata": {"name": "a"}}`)},
	}
	for _, e := range examples() {
		if e.gvk().Kind == "CustomResourceDefinition" { // the answer to a write has another Go type than the stored definition
			all = append(all, api.Request{Method: http.MethodPost, Path: "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All",
				Type: jsonType, Accept: tableType, Body: text(e.Object)})
		}
	}
	for _, accept := range []string{"", "*/*", jsonType, yamlType, protobufType, "text/html", "text/html," + yamlType, yamlType + ";q=0.5," + jsonType, tableType,
		protobufType + ";as=Table;v=v1;g=meta.k8s.io," + jsonType, jsonType + ";as=PartialObjectMetadata;v=v1;g=meta.k8s.io",
		jsonType + ";as=PartialObjectMetadataList;v=v1;g=meta.k8s.io", jsonType + ";as=Table;v=v9;g=meta.k8s.io"} {
		for _, req := range []api.Request{
			{Method: http.MethodGet, Path: maps}, {Method: http.MethodGet, Path: maps + "/a"}, {Method: http.MethodGet, Path: maps + "/missing"},
			{Method: http.MethodPost, Path: maps + "?dryRun=All", Type: yamlType, Body: []byte("{metadata: {name: b}, colour: blue}")},
			{Method: http.MethodPatch, Path: maps + "/a?dryRun=All", Type: "application/merge-patch+json", Body: []byte(`{"data": {"a": "1"}}`)},
		} {
			req.Accept = accept
			all = append(all, req)
		}
	}
	return all
}

// TestNegotiation sends requests through the handler of a running world. It compares what HTTP adds: codes, media types, kinds and warnings.
func TestNegotiation(t *testing.T) {
	var ours []*reply
	world := must(scenarios.Parse("served.yaml", []byte("for: 1m\nserved: true\n"), fstest.MapFS{}))
	must(sim.Hold(context.Background(), world, sim.LiveOptions{Seed: 1}, func(live *sim.Live) {
		server := serve.Transport(serve.New(live, serve.Options{}))
		for _, req := range negotiations() {
			ours = append(ours, ask(server, serve.InProcess, req))
		}
	}))
	theirs := &pair{theirs: upstream.New()}
	theirs.theirs.Load(1, nil)
	for i, req := range negotiations() {
		if got, want := outline(ours[i]), outline(theirs.askTheirs(req)); got != want {
			t.Errorf("%s %s for %q: %s, upstream %s", req.Method, req.Path, req.Accept, got, want)
		}
	}
	t.Logf("%d requests", len(ours))
}

func outline(r *reply) string {
	if r.Code >= http.StatusBadRequest { // see the known difference "routing"
		return fmt.Sprint(r.Code)
	}
	return fmt.Sprint(r.Code, " ", r.Type, " ", at(r.Body, "kind"), r.Warnings)
}
