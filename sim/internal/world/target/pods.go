package target

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
)

// Pods returns the pods that a target means now.
func (r Resolver) Pods(t scenarios.Target) ([]*cluster.Sandbox, error) {
	m, err := r.Resolve(t)
	if err == nil && len(m.Pods) == 0 {
		err = fmt.Errorf("%s is not a pod", t.Text)
	}
	return m.Pods, err
}

// somePods returns the pods of a target that is neither a combination nor a place.
func (r Resolver) somePods(t scenarios.Target) (found []*cluster.Sandbox, err error) {
	switch t.Kind {
	case scenarios.TargetPod:
		return r.sandboxesWhere(func(pod *corev1.Pod) bool { return lang.Means(t.Name, pod.Namespace, pod.Name) }), nil
	case scenarios.TargetForgotten:
		return r.forgotten(t.Name), nil
	case scenarios.TargetLabelled:
		selector := labels.SelectorFromSet(t.Labels)
		return r.sandboxesWhere(func(pod *corev1.Pod) bool { return selector.Matches(labels.Set(pod.Labels)) }), nil
	case scenarios.TargetPodsOf:
		return r.podsOf(t.Set), nil
	case scenarios.TargetMajority:
		found, _, err = r.Majority(t.Set)
		return found, err
	case scenarios.TargetMinority:
		_, found, err = r.Majority(t.Set)
		return found, err
	case scenarios.TargetPrimary:
		if p := r.site.Failovers.PrimaryOf(r.SetNamed(t.Set)); p != nil {
			found = append(found, p.Sandbox)
		}
	case scenarios.TargetReplica:
		if found = r.replicasOf(r.SetNamed(t.Set)); len(found) > 0 {
			i := r.site.Dice.Choose("target", t.Text, len(found))
			found = found[i : i+1]
		}
	}
	return found, nil
}

// replicasOf returns the running members of a set's database that are not its primary. An arbiter counts only for the
// set that it is in.
func (r Resolver) replicasOf(set store.Key) (found []*cluster.Sandbox) {
	for _, p := range r.site.Membership.PeersOf(set) {
		if r.site.Failovers.PrimaryOf(set) != p && (p.Sandbox.Set == set || p.State().Role != "ARBITER") {
			found = append(found, p.Sandbox)
		}
	}
	return found
}

// forgotten lists the sandboxes of a name that still run although the API server no longer has their pods, in the order
// of the machines.
func (r Resolver) forgotten(name string) (found []*cluster.Sandbox) {
	for _, m := range r.site.Machines {
		for _, uid := range slices.Sorted(maps.Keys(m.Pods)) {
			s := m.Pods[uid]
			pod, there := store.Get[*corev1.Pod](r.site.Store.View(), s.Pod.Namespace, s.Pod.Name)
			if lang.Means(name, s.Pod.Namespace, s.Pod.Name) && len(s.Processes) > 0 && !(there && pod.UID == uid) {
				found = append(found, s)
			}
		}
	}
	return found
}

// podsOf lists the running pods of a set.
func (r Resolver) podsOf(set string) []*cluster.Sandbox {
	return r.sandboxesWhere(func(pod *corev1.Pod) bool {
		return lang.Means(set, pod.Namespace, cluster.OwnerOf(pod, store.StatefulSet))
	})
}

// SetNamed returns the key of the set of this name that had members last. The name may have a namespace.
func (r Resolver) SetNamed(name string) (key store.Key) {
	for _, p := range r.site.Members {
		if lang.Means(name, p.Sandbox.Set.Namespace, p.Sandbox.Set.Name) {
			key = p.Sandbox.Set
		}
	}
	return key
}

// sandboxesWhere returns the running pods that pass the test, sorted by name.
func (r Resolver) sandboxesWhere(test func(*corev1.Pod) bool) (found []*cluster.Sandbox) {
	for pod := range store.All[*corev1.Pod](r.site.Store.View()) {
		if !test(pod) {
			continue
		}
		for _, m := range r.site.Machines {
			if s := m.Pods[pod.UID]; s != nil {
				found = append(found, s)
			}
		}
	}
	return found
}

// Majority divides the running members of a set into a majority and a minority. The majority has just over half of the
// voters: the primary, if there is one, and others chosen by the seed. Calls at the same time return the same choice.
func (r Resolver) Majority(set string) (majority, minority []*cluster.Sandbox, err error) {
	members := r.site.Membership.PeersOf(r.SetNamed(set))
	voters, primary := 0, r.site.Failovers.PrimaryOf(r.SetNamed(set))
	drawn := map[*cluster.Process]uint64{}
	for _, p := range members {
		drawn[p] = r.site.Dice.At("side", p.Sandbox.Name(), uint64(r.site.Now()))
		voters = max(voters, len(p.State().Voters))
	}
	if primary != nil {
		drawn[primary] = 0
	}
	slices.SortStableFunc(members, func(a, b *cluster.Process) int { return cmp.Compare(drawn[a], drawn[b]) })
	if voters == 0 {
		voters = len(members)
	}
	half := voters/2 + 1
	if len(members) < half {
		return nil, nil, fmt.Errorf("only %d of the %d members of %s are running, which is not a majority",
			len(members), voters, set)
	}
	for i, p := range members {
		if i < half {
			majority = append(majority, p.Sandbox)
		} else {
			minority = append(minority, p.Sandbox)
		}
	}
	return majority, minority, nil
}
