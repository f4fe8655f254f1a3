package federation

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
)

// The sources in the files about Karmada are paths of karmada-io/karmada.
const (
	propagationPolicy = "PropagationPolicy"
	overridePolicy    = "OverridePolicy"
)

// Policies are Karmada's kinds. Those whose names begin with Cluster have no namespace.
var Policies = []string{propagationPolicy, "Cluster" + propagationPolicy, overridePolicy, "Cluster" + overridePolicy}

// propagation is the spec of a PropagationPolicy (pkg/apis/policy/v1alpha1/propagation_types.go).
type propagation struct {
	ResourceSelectors           []resourceSelector `json:"resourceSelectors"`
	Placement                   placement          `json:"placement"`
	PropagateDeps               bool               `json:"propagateDeps"`
	Priority                    int32              `json:"priority"`
	ConflictResolution          string             `json:"conflictResolution"`
	PreserveResourcesOnDeletion bool               `json:"preserveResourcesOnDeletion"`
	Suspension                  struct {
		Dispatching           bool `json:"dispatching"`
		DispatchingOnClusters struct {
			ClusterNames []string `json:"clusterNames"`
		} `json:"dispatchingOnClusters"`
	} `json:"suspension"`
	Failover struct {
		Application map[string]any `json:"application"`
		Cluster     map[string]any `json:"cluster"` // no effect: the gate Failover is off by default (pkg/features/features.go)
	} `json:"failover"`
	ActivationPreference string `json:"activationPreference"`

	// These make no difference here. Preemption needs a feature gate, and the others matter only while Karmada is busy or has other schedulers.
	Preemption         string         `json:"preemption"`
	Association        bool           `json:"association"`
	DependentOverrides []string       `json:"dependentOverrides"`
	SchedulerName      string         `json:"schedulerName"`
	SchedulePriority   map[string]any `json:"schedulePriority"`
}

type resourceSelector struct {
	APIVersion    string                `json:"apiVersion"`
	Kind          string                `json:"kind"`
	Namespace     string                `json:"namespace"`
	Name          string                `json:"name"`
	LabelSelector *metav1.LabelSelector `json:"labelSelector"`
}

// How exactly a selector names an object (pkg/util/selector.go:ResourceSelectorPriority).
const (
	notAtAll = iota
	byKind
	byLabels
	byName
)

func (s resourceSelector) match(o *Object) int {
	switch {
	case s.Kind != o.GetKind() || s.APIVersion != o.GetAPIVersion() || s.Namespace != "" && s.Namespace != o.GetNamespace():
	case s.Name == o.GetName():
		return byName
	case s.Name != "":
	case s.LabelSelector == nil:
		return byKind
	case selects(s.LabelSelector, o.GetLabels()):
		return byLabels
	}
	return notAtAll
}

func selects(s *metav1.LabelSelector, has map[string]string) bool {
	selector, err := metav1.LabelSelectorAsSelector(s)
	return err == nil && selector.Matches(labels.Set(has))
}

// policy is a policy of either sort, with its spec.
type policy struct {
	*Object
	propagation *propagation // one of the two is nil
	override    *override
	err         *Error
}

// policies returns the policies of the hub, sorted by name.
func (h Hub) policies() (all []policy) {
	for _, o := range h.Objects {
		if ToolOf(o.GetAPIVersion(), o.GetKind()) != Karmada {
			continue
		}
		p := policy{Object: o}
		if strings.HasSuffix(o.GetKind(), propagationPolicy) {
			p.propagation = &propagation{}
			p.err = cmp.Or(readSpec(o, p.propagation), p.propagation.check(o))
		} else {
			p.override = &override{}
			p.err = readSpec(o, p.override)
		}
		all = append(all, p)
	}
	slices.SortStableFunc(all, func(a, b policy) int { return strings.Compare(a.GetName(), b.GetName()) })
	return all
}

// local is 1 for a policy of a namespace, and 0 for one of the whole hub.
func (p policy) local() int {
	if strings.HasPrefix(p.GetKind(), "Cluster") {
		return 0
	}
	return 1
}

// match returns how exactly a policy names an object. An OverridePolicy without selectors names all.
func (p policy) match(o *Object) (best int) {
	var selectors []resourceSelector
	switch {
	case p.local() == 1 && p.GetNamespace() != o.GetNamespace():
	case p.propagation != nil:
		selectors = p.propagation.ResourceSelectors
	case len(p.override.ResourceSelectors) == 0:
		return byKind
	default:
		selectors = p.override.ResourceSelectors
	}
	for _, s := range selectors {
		best = max(best, s.match(o))
	}
	return best
}

// claimant returns the PropagationPolicy for an object. The one that has it keeps it. Otherwise one of its namespace comes first, then the higher
// priority, the more exact selector and the first name (pkg/detector/policy.go:propagateResource, compare.go).
func claimant(o, has *Object, policies []policy) (best policy) {
	for _, p := range policies {
		switch {
		case p.propagation == nil || p.match(o) == notAtAll:
		case has != nil && Same(has, p.Object):
			return p
		case best.Object == nil || cmp.Or(p.local()-best.local(), cmp.Compare(p.propagation.Priority, best.propagation.Priority), p.match(o)-best.match(o)) > 0:
			best = p
		}
	}
	return best
}

// propagate returns the plan for an object that a policy selects. When its policy goes, the copies stay as they are, since the binding remains
// (pkg/detector/detector.go:handlePolicyDeletion).
func (h Hub) propagate(o *Object, policies []policy) (p Plan, selected bool) {
	before := h.before(o)
	by := claimant(o, before.Policy, policies)
	if by.Object == nil {
		return before, before.Policy != nil
	}
	spec := by.propagation
	p = Plan{By: Karmada, Source: o, Policy: by.Object, Err: by.err, Adopts: spec.ConflictResolution == "Overwrite", Orphans: spec.PreserveResourcesOnDeletion}
	if p.Err != nil {
		return p, true
	}
	chosen, err := spec.Placement.choose(by.Object, h.Clusters)
	replicas, counts := Replicas(o)
	p.Err, p.Divided = err, counts && spec.Placement.ReplicaScheduling.divides()
	var shares []int64
	if p.Divided {
		shares = spec.Placement.ReplicaScheduling.divide(replicas, chosen)
	}
	for i, c := range chosen {
		template := templateOf(o)
		if p.Divided && (shares[i] == 0 && replicas > 0 || unstructured.SetNestedField(template.Object, shares[i], "spec", "replicas") != nil) {
			continue // pkg/scheduler/core/util.go:removeZeroReplicasCluster
		}
		one := copyOf(template, c, policies)
		one.Held = spec.Suspension.Dispatching || slices.Contains(spec.Suspension.DispatchingOnClusters.ClusterNames, c.Name)
		p.Copies = append(p.Copies, one)
	}
	return p, true
}

// templateOf returns an object without what the hub's API server has added (pkg/resourceinterpreter/default/native/prune).
func templateOf(o *Object) *Object {
	t := o.DeepCopy()
	delete(t.Object, "status")
	for _, field := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "finalizers", "ownerReferences"} {
		unstructured.RemoveNestedField(t.Object, "metadata", field)
	}
	if ip, _, _ := unstructured.NestedString(t.Object, "spec", "clusterIP"); t.GetKind() == "Service" && ip != "None" {
		unstructured.RemoveNestedField(t.Object, "spec", "clusterIP")
		unstructured.RemoveNestedField(t.Object, "spec", "clusterIPs")
	}
	return t
}

// check refuses what is not modelled.
func (p *propagation) check(o *Object) *Error {
	switch {
	case len(p.ResourceSelectors) == 0:
		return &Error{o, "spec.resourceSelectors", "the policy selects nothing", "resourceSelectors: [{apiVersion: apps/v1, kind: StatefulSet, name: NAME}]"}
	case p.Failover.Application != nil:
		return notModelled(o, "spec.failover.application", "remove it, and change the placement in a step")
	case p.ActivationPreference != "":
		return notModelled(o, "spec.activationPreference", "remove it")
	}
	return p.Placement.check(o)
}

func notModelled(o *Object, path, cure string) *Error {
	return &Error{o, path, "Karmada's " + strings.TrimPrefix(path, "spec.") + " is not simulated", cure}
}
