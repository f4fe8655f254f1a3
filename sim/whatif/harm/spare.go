package harm

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/measure"
)

// spares are new nodes that hold the pods which fit nowhere.
type spares struct {
	joins []lang.JoinNode
	helps map[measure.Ref]bool
}

// spareNodes finds them for all workloads at once, since these compete for the room.
func (f *finder) spareNodes() *spares {
	if f.spares != nil {
		return f.spares
	}
	f.spares = &spares{helps: map[measure.Ref]bool{}}
	trial, models := scheduler.NewTrial(f.end), f.models()
	for _, p := range slices.Concat(f.outcome.AlreadyPending, f.outcome.Pending) {
		pod, there := store.Get[*corev1.Pod](f.end, p.Pod.Namespace, p.Pod.Name)
		if !there {
			continue
		}
		placed, volumes := len(f.spares.joins) > 0 && trial.Place(pod) != "", tiedVolumes(pod, f.end)
		for i := 0; !placed && i < len(models); i++ {
			node := like(models[i], f.freeName(models[i]))
			if !reaches(volumes, node) {
				continue
			}
			trial.AddNode(node)
			daemons := f.putDaemons(trial, node.Name, models[i].Name)
			if placed = trial.Refused(pod, node.Name) == nil; placed {
				trial.Put(pod, node.Name)
				f.spares.joins = append(f.spares.joins,
					lang.JoinNode{Name: node.Name, Like: models[i].Name, Zone: node.Labels[corev1.LabelTopologyZone], Ready: toJoin / 4})
			} else {
				for _, daemon := range daemons {
					trial.Remove(daemon)
				}
				trial.RemoveNode(node.Name)
			}
		}
		f.spares.helps[p.Of] = f.spares.helps[p.Of] || placed
	}
	return f.spares
}

// models returns one node of each sort outside a lost zone, beginning with those that went.
func (f *finder) models() (all []*corev1.Node) {
	seen := map[string]bool{}
	for _, gone := range []bool{true, false} {
		for node := range store.All[*corev1.Node](f.before) {
			if f.gone(node.Name) != gone || gone && f.Zone != "" || !condition.NodeReady(node) {
				continue
			}
			if sort := fmt.Sprint(like(node, "").Labels); !seen[sort] {
				seen[sort], all = true, append(all, node)
			}
		}
	}
	return all
}

// freeName returns a name for the next spare node. An earlier change may have added some.
func (f *finder) freeName(model *corev1.Node) string {
	for n := len(f.spares.joins) + 1; ; n++ {
		name := fmt.Sprintf("like-%.40s-%d", model.Name, n)
		_, taken := store.Get[*corev1.Node](f.end, "", name)
		if !taken && !slices.ContainsFunc(f.spares.joins, func(j lang.JoinNode) bool { return j.Name == name }) {
			return name
		}
	}
}

// like returns an empty node with the size, the labels and the own taints of another.
func like(model *corev1.Node, name string) *corev1.Node {
	node := pv.Renamed(model, name)
	node.UID = types.UID(name)
	ofState := func(t corev1.Taint) bool { return strings.HasPrefix(t.Key, "node.kubernetes.io/") }
	node.Spec = corev1.NodeSpec{Taints: slices.DeleteFunc(slices.Clone(model.Spec.Taints), ofState)}
	node.Status.Addresses, node.Status.VolumesAttached, node.Status.VolumesInUse = nil, nil, nil
	return node
}

// roomForWaiting returns the change that adds nodes, if a pod of the workload would go there.
func (f *finder) roomForWaiting(of measure.Ref) []Change {
	s := f.spareNodes()
	if !s.helps[of] {
		return nil
	}
	return []Change{adding(s.joins)}
}

func adding(joins []lang.JoinNode) Change {
	count := map[string]int{}
	var do []lang.Action
	for _, j := range joins {
		do = append(do, j)
		if j.Zone != "" {
			j.Like += " in " + j.Zone
		}
		count[j.Like]++
	}
	var parts []string
	for _, model := range slices.Sorted(maps.Keys(count)) {
		parts = append(parts, words.Plural(count[model], "a node", words.Count(count[model], "node"))+" like "+model)
	}
	return change(AddNodes, "add "+words.And(parts), fix.ByHand("", do...))
}

// putDaemons gives a new node of a trial the pods of the DaemonSets on its model.
func (f *finder) putDaemons(trial *scheduler.Trial, node, model string) (all []*corev1.Pod) {
	for pod := range store.PodsOn(f.before, model) {
		if measure.OwnerOf(pod, f.before).Kind == "DaemonSet" {
			daemon := *pod
			daemon.Name += "-" + node
			trial.Put(&daemon, node)
			all = append(all, &daemon)
		}
	}
	return all
}
