package network

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/identity"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// viewOf returns the objects of a cluster at the instant of the snapshot.
func viewOf(s *Snapshot, cluster string) *store.View {
	if now := snapshot.At(s.Rec.Of(cluster), s.At); now != nil {
		return now.View
	}
	return &store.View{}
}

// Division is a database whose replicas Karmada has divided among clusters.
type Division struct {
	Set      *appsv1.StatefulSet // the part in the cluster of the recording
	Whole    int                 // the replicas at the hub
	Clusters []string            // those with a part
	Shares   []string            // like "3 in east"
}

// Divisions lists the databases of this cluster that are only a part of a set at Karmada's hub.
func Divisions(s *Snapshot) (all []Division) {
	scenario := s.Rec.Scenario
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if scenario.Hub.Tool != federation.Karmada || set.Labels[federation.Karmada.Managed()] == "" || !scenario.Runs.Of(set).Stores() {
			continue
		}
		d, sum := Division{Set: set}, 0
		for _, name := range scenario.ClusterNames() {
			switch part, there := store.Get[*appsv1.StatefulSet](viewOf(s, name), set.Namespace, set.Name); {
			case there && name == scenario.Hub.Cluster:
				d.Whole = identity.Replicas(part)
			case there && identity.Replicas(part) > 0:
				sum += identity.Replicas(part)
				d.Clusters, d.Shares = append(d.Clusters, name), append(d.Shares, fmt.Sprintf("%d in %s", identity.Replicas(part), name))
			}
		}
		if len(d.Clusters) > 1 && sum == d.Whole {
			all = append(all, d)
		}
	}
	return all
}

// SplitByKarmada reports a database that Karmada has cut into several.
func SplitByKarmada(s *Snapshot) (found []Finding) {
	for _, d := range Divisions(s) {
		created := s.LastAbout("StatefulSet", snapshot.NameOf(d.Set), trace.VerbCreate, "")
		if created == nil {
			continue
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(d.Set), Finding{State: "one of " + words.Count(len(d.Clusters), "database"), Since: created.At, Forever: true,
			Goal: stuck.OnePrimaryGoal{}, From: []int{created.Seq},
			Rule: fmt.Sprintf("Karmada has divided the %d replicas of %s: %s. Each part founds a database of its own, and none gets the writes of another.",
				d.Whole, d.Set.Name, words.And(d.Shares)),
			Source: "karmada-io/karmada: pkg/resourceinterpreter/default/native", Links: []string{"https://github.com/karmada-io/karmada/issues/4581"},
			Cure: []Cure{stuck.Manual("name one cluster in the PropagationPolicy, and export the Service to the others", "first save what was written in the other clusters")}}))
	}
	return found
}

// NotInAllClusters reports Federated objects that a cluster does not have as the hub describes them.
func NotInAllClusters(s *Snapshot) (found []Finding) {
	if hub := s.Rec.Scenario.Hub; hub.Tool != federation.KubeFed || hub.Cluster != s.Rec.Scenario.Here {
		return nil
	}
	for d := range s.View.Definitions() {
		for o := range s.View.Resources(d.Of()) {
			if d.Group == kinds.KubeFedGroup {
				found = append(found, notPropagated(s, o)...)
			}
		}
	}
	return found
}

// unanswered reports whether the status of a Federated object says that a cluster does not answer.
func unanswered(o *unstructured.Unstructured, cluster string) bool {
	clusters, _, _ := unstructured.NestedSlice(o.Object, "status", "clusters")
	return slices.ContainsFunc(clusters, func(c any) bool {
		fields, _ := c.(map[string]any)
		return fields["name"] == cluster && fields["status"] == trace.ReasonClusterNotReady
	})
}

// Unpropagated reports whether the status of a Federated object says that a cluster lacks it.
func Unpropagated(o *unstructured.Unstructured) bool {
	conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
	return slices.ContainsFunc(conditions, func(c any) bool { fields, _ := c.(map[string]any); return fields["status"] == "False" })
}

func notPropagated(s *Snapshot, o *unstructured.Unstructured) []Finding {
	told := s.Last(o.GetKind(), snapshot.NameOf(o), func(e *record.Event) bool { return e.Verb == trace.VerbEvent })
	if !Unpropagated(o) || told == nil {
		return nil
	}
	f := Finding{State: told.Reason, Since: told.At, Forever: true, Goal: stuck.PropagatedGoal{},
		From: []int{told.Seq}, Source: "kubernetes-retired/kubefed: docs/userguide.md",
		Rule: "KubeFed cannot bring it to every cluster of its placement. A cluster keeps what it has until that succeeds.", Details: []string{told.Detail},
		Cure: []Cure{stuck.Manual("fix what the message names; KubeFed tries again by itself")}}
	for _, other := range s.Rec.Scenario.ClusterNames() {
		apart := f
		apart.From, apart.Cure = nil, nil // the hub notices by a timer, whose own causes say nothing
		if told.Reason == trace.ReasonClusterNotReady && unanswered(o, other) &&
			stuck.BlameOtherCluster(s, other, &apart) {
			f = apart
		}
	}
	return []Finding{stuck.Complete(s, stuck.ObjectOf(o), f)}
}

// imported explains a container that waits for a name in clusterset.local, and reports whether it is one.
func (h *held) imported() bool {
	name, is := h.address.Imported()
	if !is {
		return false
	}
	h.f.Source = "KEP-1645, Multi-Cluster Services API: DNS"
	imported, there := h.View.Resource(store.Key{Kind: kinds.ServiceImports.Of(), Namespace: name.Namespace, Name: name.Name})
	if !there {
		h.forever(fmt.Sprintf("This cluster imports no Service %s in namespace %s.", name.Name, name.Namespace),
			stuck.Manual("create a ServiceExport "+name.Name+" beside the Service", "this cluster needs the namespace "+name.Namespace+", too"))
		return true
	}
	of, _, _ := unstructured.NestedString(imported.Object, "spec", "type")
	pod, cluster, _ := strings.Cut(name.Pod, ".")
	switch exporters := exportersOf(imported); {
	case pod != "" && of != "Headless":
		h.forever("Only the pods of a headless Service have names in clusterset.local, and the oldest export of "+name.Name+" is not headless.",
			stuck.Manual("export the headless Service of the set, and use its name"))
	case pod != "" && !slices.Contains(exporters, cluster):
		var names []string
		for _, exporter := range exporters {
			names = append(names, pod+"."+exporter+strings.TrimPrefix(h.address.Host, name.Pod))
		}
		h.forever("In clusterset.local the name of a pod has its cluster after the hostname, since several clusters can have a "+pod+". "+name.Name+" is exported by "+words.And(exporters)+".",
			stuck.Manual("wait for "+strings.Join(names, " or ")+" in "+h.name))
	default:
		h.f.Hoped, h.f.Until = true, "a pod behind the exported Service "+name.Name+" is Ready and can be reached"
		h.f.Cure = []Cure{stuck.Manual("check the pods of " + name.Name + " in " + words.And(exporters) + ", and the links between the clusters")}
	}
	return true
}

func exportersOf(imported *unstructured.Unstructured) (names []string) {
	clusters, _, _ := unstructured.NestedSlice(imported.Object, "status", "clusters")
	for _, c := range clusters {
		fields, _ := c.(map[string]any)
		names = append(names, fmt.Sprint(fields["cluster"]))
	}
	return names
}
