package federation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kinds"
)

// The sources in this file are paths of kubernetes-retired/kubefed.
const (
	federatedPrefix    = "Federated"
	federatedNamespace = federatedPrefix + "Namespace"
	orphanAnnotation   = "kubefed.io/orphan" // pkg/controller/util/orphaninganotation.go
)

// federated is the spec of a Federated kind.
type federated struct {
	Template  map[string]any `json:"template"`
	Placement struct {
		Clusters []struct {
			Name string `json:"name"`
		} `json:"clusters"`
		ClusterSelector *metav1.LabelSelector `json:"clusterSelector"`
	} `json:"placement"`
	Overrides []struct {
		ClusterName      string `json:"clusterName"`
		ClusterOverrides []struct {
			Op    string `json:"op"`
			Path  string `json:"path"`
			Value any    `json:"value"`
		} `json:"clusterOverrides"`
	} `json:"overrides"`
	RetainReplicas bool `json:"retainReplicas"`
}

// Target returns the apiVersion of the kind that a Federated kind stands for, or "" if manifests cannot have that kind. Every such kind counts
// as enabled; in a real cluster a StatefulSet needs `kubefedctl enable`.
func Target(federatedKind string) (apiVersion string) {
	name, is := strings.CutPrefix(federatedKind, federatedPrefix)
	if is && name == kinds.ServiceExports.Kind {
		return kinds.ClusterSetGroup + "/v1alpha1"
	}
	if kind, known := kinds.Named(name); is && known && kind.InManifests() && !kind.Custom() {
		return kind.GroupVersion().String()
	}
	return ""
}

// federate returns the plan for a Federated object. Each chosen cluster gets the whole template.
func (h Hub) federate(o *Object) Plan {
	var spec federated
	p := Plan{By: KubeFed, Source: o, Adopts: true, Orphans: o.GetAnnotations()[orphanAnnotation] == "true"}
	if p.Err = readSpec(o, &spec); p.Err != nil {
		return p
	}
	p.KeepsReplicas = spec.RetainReplicas
	chosen, err := spec.choose(o, h.Clusters)
	if err == nil {
		chosen, err = h.withinNamespace(&p, chosen)
	}
	if p.Err = cmp.Or(err, spec.checkOverrides(o)); p.Err != nil {
		return p
	}
	for _, c := range chosen {
		p.Copies = append(p.Copies, spec.copyFor(o, p.Name(), c.Name))
	}
	return p
}

// choose returns the clusters of the placement. A list of clusters beats the selector, even an empty one, and with neither no cluster is chosen
// (pkg/controller/util/placement.go:selectedClusterNames).
func (f *federated) choose(o *Object, among []Cluster) ([]Cluster, *Error) {
	if f.Placement.Clusters != nil {
		return only(among, func(c Cluster) bool { return slices.Contains(f.named(), c.Name) }), nil
	}
	selector, err := metav1.LabelSelectorAsSelector(f.Placement.ClusterSelector)
	if err != nil {
		return nil, &Error{In: o, Path: "spec.placement.clusterSelector", What: err.Error()}
	}
	return only(among, func(c Cluster) bool { return selector.Matches(labels.Set(c.Labels)) }), nil
}

func (f *federated) named() (names []string) {
	for _, c := range f.Placement.Clusters {
		names = append(names, c.Name)
	}
	return names
}

func only(all []Cluster, keep func(Cluster) bool) []Cluster {
	return slices.DeleteFunc(slices.Clone(all), func(c Cluster) bool { return !keep(c) })
}

// withinNamespace keeps the clusters that the FederatedNamespace of an object chooses, too. Without one KubeFed places nothing
// (placement.go:ComputeNamespacedPlacement). But people's files often leave it to `kubefedctl federate`, so a namespace that never had one is
// assumed to be in all clusters.
func (h Hub) withinNamespace(p *Plan, chosen []Cluster) ([]Cluster, *Error) {
	name := p.Source.GetNamespace()
	namespace := h.find(federatedNamespace, name, name)
	if p.inFederatedNamespace = namespace != nil || h.before(p.Source).inFederatedNamespace; !p.inFederatedNamespace {
		return chosen, nil
	}
	if namespace == nil {
		return nil, nil
	}
	var spec federated
	if err := readSpec(namespace, &spec); err != nil {
		return nil, err
	}
	return spec.choose(namespace, chosen)
}

// checkOverrides follows pkg/controller/util/overrides.go:GetOverrides.
func (f *federated) checkOverrides(o *Object) *Error {
	var clusters []string
	for i, of := range f.Overrides {
		if slices.Contains(clusters, of.ClusterName) {
			return &Error{o, fmt.Sprintf("spec.overrides[%d].clusterName", i), fmt.Sprintf("cluster %q appears more than once", of.ClusterName), "join its clusterOverrides"}
		}
		clusters = append(clusters, of.ClusterName)
		var paths []string
		for j, one := range of.ClusterOverrides {
			at := fmt.Sprintf("spec.overrides[%d].clusterOverrides[%d].path", i, j)
			if slices.Contains([]string{"/metadata/namespace", "/metadata/name", "/metadata/generateName", "/kind"}, one.Path) {
				return &Error{o, at, "KubeFed lets no override change " + one.Path, "use a " + o.GetKind() + " for each cluster"}
			}
			if slices.Contains(paths, one.Path) {
				return &Error{o, at, fmt.Sprintf("path %q appears more than once for cluster %q", one.Path, of.ClusterName), "keep one of them"}
			}
			paths = append(paths, one.Path)
		}
	}
	return nil
}

// copyFor returns the template with the overrides of a cluster. The template's name, namespace, annotations and finalizers do not count
// (pkg/controller/sync/resource.go:ObjectForCluster).
func (f *federated) copyFor(o, name *Object, cluster string) Copy {
	plain := &Object{Object: map[string]any{}}
	if template, _, _ := unstructured.NestedMap(o.Object, "spec", "template"); template != nil {
		plain.Object = template
	}
	if _, is := plain.Object["metadata"].(map[string]any); !is {
		delete(plain.Object, "metadata")
	}
	plain.SetGroupVersionKind(name.GroupVersionKind())
	plain.SetName(name.GetName())
	plain.SetNamespace(name.GetNamespace())
	plain.SetAnnotations(nil)
	plain.SetFinalizers(nil)
	changed, err := f.overridden(o, plain, cluster)
	if err != nil {
		return Copy{Cluster: cluster, Object: plain, Err: err}
	}
	label(changed, KubeFed.Managed(), "true")
	return Copy{Cluster: cluster, Object: changed}
}

// overridden applies the overrides of a cluster. The default operation is replace (overrides.go:ApplyJSONPatch).
func (f *federated) overridden(o, to *Object, cluster string) (*Object, *Error) {
	for i, of := range f.Overrides {
		if of.ClusterName != cluster {
			continue
		}
		for j, one := range of.ClusterOverrides {
			op, err := cmp.Or(one.Op, "replace"), error(nil)
			if to, err = patched(to, op, one.Path, one.Value); err != nil {
				return nil, &Error{o, fmt.Sprintf("spec.overrides[%d].clusterOverrides[%d].path", i, j),
					fmt.Sprintf("KubeFed cannot apply this override for cluster %s: %v", cluster, err), patchCure("op", op, one.Path)}
			}
		}
	}
	return to, nil
}

// patchCure returns the likely fix for an operation that fails. key is the field that names the operation.
func patchCure(key, op, path string) string {
	if op == "replace" && strings.HasSuffix(path, "/-") {
		return "write " + key + ": add to append to a list"
	}
	return "use add, remove or replace, and a path whose parent exists, such as /spec/replicas"
}
