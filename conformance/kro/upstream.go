package kro

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/kubernetes-sigs/kro/api/v1alpha1"
	krograph "github.com/kubernetes-sigs/kro/pkg/graph"
	kroruntime "github.com/kubernetes-sigs/kro/pkg/runtime"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/cel/openapi/resolver"
	"k8s.io/kube-openapi/pkg/validation/spec"

	"statefulsim/controller/addon/kro/graph"
)

var limits = krograph.Config{MaxCollectionSize: 1000, MaxCollectionDimensionSize: 10}

// Upstream is kro's compiler, with the schemas that Kubernetes publishes in place of an API server.
type Upstream struct {
	schemas map[string]*spec.Schema
	names   map[schema.GroupVersionKind]string
	mapper  *meta.DefaultRESTMapper
}

// NewUpstream reads the OpenAPI files of the module k8s.io/kubernetes.
func NewUpstream() (*Upstream, error) {
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/kubernetes").Output()
	if err != nil {
		return nil, fmt.Errorf("go list cannot find k8s.io/kubernetes: %w", err)
	}
	u := &Upstream{schemas: map[string]*spec.Schema{}, names: map[schema.GroupVersionKind]string{}, mapper: meta.NewDefaultRESTMapper(nil)}
	for _, group := range []string{"api__v1", "apis__apps__v1", "apis__batch__v1", "apis__policy__v1"} {
		var file struct {
			Components struct{ Schemas map[string]*spec.Schema }
		}
		text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), "api/openapi-spec/v3", group+"_openapi.json"))
		if err = errors.Join(err, json.Unmarshal(text, &file)); err != nil {
			return nil, err
		}
		maps.Copy(u.schemas, file.Components.Schemas)
	}
	for name, s := range u.schemas {
		var kinds []schema.GroupVersionKind
		if s.Extensions.GetObject("x-kubernetes-group-version-kind", &kinds) == nil && len(kinds) == 1 {
			u.serve(kinds[0], name)
		}
	}
	return u, nil
}

func (u *Upstream) serve(kind schema.GroupVersionKind, name string) {
	u.names[kind] = name
	if kind.Kind == "Namespace" {
		u.mapper.Add(kind, meta.RESTScopeRoot)
	} else {
		u.mapper.Add(kind, meta.RESTScopeNamespace)
	}
}

// ResolveSchema implements resolver.SchemaResolver.
func (u *Upstream) ResolveSchema(kind schema.GroupVersionKind) (*spec.Schema, error) {
	return resolver.PopulateRefs(func(ref string) (*spec.Schema, bool) {
		s, known := u.schemas[strings.TrimPrefix(ref, "#/components/schemas/")]
		return s, known
	}, u.names[kind])
}

// Compile compiles a definition. Later ones may refer to its kind.
func (u *Upstream) Compile(definition graph.Object) (*krograph.Graph, error) {
	builder, err := krograph.NewBuilder(nil, nil, krograph.WithSchemaResolver(u), krograph.WithRESTMapper(u.mapper))
	typed := &v1alpha1.ResourceGraphDefinition{}
	if err = errors.Join(err, convert(definition, typed)); err != nil {
		return nil, err
	}
	if typed.Spec.Schema.Group == "" {
		typed.Spec.Schema.Group = "kro.run" // the default of kro's own CRD
	}
	g, err := builder.NewResourceGraphDefinition(typed, limits)
	if err != nil {
		return nil, err
	}
	own := &spec.Schema{}
	if err := convert(g.CRD.Spec.Versions[0].Schema.OpenAPIV3Schema, own); err != nil {
		return nil, err
	}
	own.Properties["metadata"] = *spec.RefSchema("#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta")
	u.schemas[g.CRD.Name] = own
	u.serve(schema.GroupVersionKind{Group: g.CRD.Spec.Group, Version: g.CRD.Spec.Versions[0].Name, Kind: g.CRD.Spec.Names.Kind}, g.CRD.Name)
	return g, nil
}

// upstreamPass calls kro's runtime as its controller does (pkg/controller/instance/resources.go:processNodes).
func upstreamPass(g *krograph.Graph, instance graph.Object, w *world) (out outcome) {
	rt, err := kroruntime.FromGraph(g, limits, kroruntime.WithInstance(&unstructured.Unstructured{Object: instance}))
	if err != nil {
		return outcome{Fails: "instance"}
	}
	for _, n := range rt.Nodes() {
		found, err := upstreamNode(n, w)
		if err != nil && !kroruntime.IsDataPending(err) {
			return outcome{Fails: found.ID}
		}
		found.Layer, _ = rt.ApplyOrder(found.ID)
		out.Nodes = append(out.Nodes, found)
	}
	status, err := rt.Instance().GetDesired()
	if err != nil {
		return outcome{Fails: "status"}
	}
	out.Status = status[0].Object["status"]
	return out
}

func upstreamNode(n *kroruntime.Node, w *world) (node, error) {
	found := node{ID: n.Spec.Meta.ID, State: graph.Waiting}
	if ignored, err := n.IsIgnored(); err != nil {
		return found, err
	} else if ignored {
		return node{ID: found.ID, State: graph.Excluded, Ready: true}, nil
	}
	desired, err := n.GetDesired()
	if err != nil {
		return found, err
	}
	observed := []*unstructured.Unstructured{}
	for _, o := range desired {
		if n.Spec.Meta.Type == krograph.NodeTypeExternal {
			graph.WithoutNulls(o.Object) // kro's Go type for references adds "selector: null"
		}
		found.Desired = append(found.Desired, o.DeepCopy().Object)
		if live := w.find(o.Object); live != nil {
			observed = append(observed, &unstructured.Unstructured{Object: live})
		}
	}
	if len(observed) > 0 || n.Spec.Meta.Type == krograph.NodeTypeCollection {
		n.SetObserved(observed)
	}
	found.State, found.Ready = graph.Resolved, n.CheckReadiness() == nil
	return found, nil
}

func convert(from, into any) error {
	text, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, into)
}
