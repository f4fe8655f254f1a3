package judge

import (
	"iter"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/statefulset"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// problem is something that is not healthy.
type problem struct {
	what, name string
	state      record.Timed
}

// some reports whether there are any problems.
func some(problems iter.Seq[problem]) bool {
	for range problems {
		return true
	}
	return false
}

// allPresent reports whether absent would return nothing. It checks the sets' status first, which is cheaper.
func allPresent(c *site.Site) bool {
	for set := range store.All[*appsv1.StatefulSet](c.Store.View()) {
		if set.DeletionTimestamp == nil && int(set.Status.ReadyReplicas) != identity.Replicas(set) {
			return false
		}
	}
	return !some(absent(c))
}

// absent returns the problems of pods and primaries.
func absent(c *site.Site) iter.Seq[problem] {
	return func(yield func(problem) bool) {
		view := c.Store.View()
		for set := range store.All[*appsv1.StatefulSet](view) {
			if set.DeletionTimestamp != nil || identity.Replicas(set) == 0 || c.Scenario.KeepsTemplates() {
				continue
			}
			name := trace.Name(set.Namespace, set.Name)
			for i := range identity.Replicas(set) {
				pod := statefulset.PodName(set.Name, identity.Start(set)+i)
				state := podLacks(view, set, i, updatedFrom(c, set), pod)
				if state == "" {
					state = memberLacks(c, store.Key{Kind: store.Pod, Namespace: set.Namespace, Name: pod})
				}
				if state != "" && !yield(problem{"pod", trace.Name(set.Namespace, pod), record.Text(state)}) {
					return
				}
			}
			if set.Status.ObservedGeneration < set.Generation &&
				!yield(problem{"set", name, record.Text("has a spec that its controller has not seen")}) {
				return
			}
			if state := primaryLacks(c, set); state != "" && !yield(problem{"set", name, record.Text(state)}) {
				return
			}
		}
	}
}

// podLacks returns the problem of the i-th pod of a set, or "". Those from the updated-th on should have the newest
// template.
func podLacks(view *store.View, set *appsv1.StatefulSet, i, updated int, name string) string {
	pod, ok := store.Get[*corev1.Pod](view, set.Namespace, name)
	switch {
	case !ok:
		return "does not exist"
	case pod.DeletionTimestamp != nil:
		return "is terminating"
	case pod.Status.Phase != corev1.PodRunning:
		return "is " + string(pod.Status.Phase)
	case !condition.PodReady(pod):
		return "is not Ready"
	case i >= updated && pod.Labels[appsv1.StatefulSetRevisionLabel] != set.Status.UpdateRevision:
		return "is not updated"
	}
	return ""
}

// memberLacks returns the problem of a member of a database whose pod is Ready, or "".
func memberLacks(c *site.Site, key store.Key) string {
	pod, ok := store.Get[*corev1.Pod](c.Store.View(), key.Namespace, key.Name)
	if !ok {
		return ""
	}
	s := c.Sandboxes[c.AddressOf(pod)]
	if s == nil || s.Pod.UID != pod.UID {
		return ""
	}
	p := s.Processes[s.Main]
	if p == nil {
		return ""
	}
	if member, is := p.Program.(workload.Member); is {
		return member.Lacks()
	}
	return ""
}

// updatedFrom returns the lowest ordinal that an update changes to the update revision.
func updatedFrom(c *site.Site, set *appsv1.StatefulSet) int {
	strategy := &set.Spec.UpdateStrategy
	switch {
	case strategy.Type == appsv1.OnDeleteStatefulSetStrategyType && c.Scenario.Runs.Of(set).Operator.Unattended():
		return 0
	case strategy.Type == appsv1.OnDeleteStatefulSetStrategyType:
		return identity.Replicas(set)
	case strategy.RollingUpdate != nil && strategy.RollingUpdate.Partition != nil:
		return int(*strategy.RollingUpdate.Partition)
	}
	return 0
}

// primaryLacks returns the problem of a set's primary, if the set needs one.
func primaryLacks(c *site.Site, set *appsv1.StatefulSet) string {
	if problem, follows := c.Standbys.Problem(store.KeyOf(set)); follows {
		return problem
	}
	if c.Scenario.Runs.Of(set).Is().Divides {
		return partsLack(c, store.KeyOf(set))
	}
	if runs := c.Scenario.Runs.Of(set); !runs.Leads() || runs.Watches() {
		return ""
	}
	switch n := len(c.Writers.Of(c.Membership.WholeOf(store.KeyOf(set)))); n {
	case 0:
		return "has no primary"
	case 1:
		return ""
	default:
		return "has " + trace.Number(uint64(n)) + " primaries"
	}
}

// partsLack returns the problem of a set whose database has a part that takes no writes, or "".
func partsLack(c *site.Site, set store.Key) string {
	for _, part := range c.Survey(set) {
		if part.Health >= record.Unwritable {
			return "has a part that is " + part.Health.String() + ": " + part.Name
		}
	}
	return ""
}

// lacking describes what is not healthy.
func (l *Liveness) lacking() (text record.Timed) {
	const most = 5 // enough to understand the problem
	count, joint := 0, ""
	var lists []iter.Seq[problem]
	var where []string
	for _, c := range l.sites {
		if !c.Powerless() {
			lists, where = append(lists, absent(c)), append(where, c.ClusterName)
		}
	}
	for i, all := range append(lists, l.unserved()) {
		for p := range all {
			if i < len(where) {
				p.name = record.InCluster(p.name, where[i])
			}
			if count++; count > most {
				return text.Text("; and more")
			}
			text, joint = text.Text(joint+p.what+" "+p.name+" ").And(p.state), "; "
		}
	}
	if count == 0 {
		return record.Text("the cluster had not been healthy for " + trace.Seconds(l.trial()))
	}
	return text
}

// unserved returns the active clients that have not succeeded since pods and primaries became healthy or, if they are
// not, since the last fault was over.
func (l *Liveness) unserved() iter.Seq[problem] {
	return func(yield func(problem) bool) {
		for _, c := range l.clients.All() {
			switch {
			case !c.Active() || c.Stranded() || c.LastServed() >= max(l.whole, l.calm) && c.Result().Acknowledged > 0:
			case c.Result().Acknowledged == 0 &&
				!yield(problem{"client", c.Spec.Name, record.Text("has never succeeded")}):
				return
			case c.Result().Acknowledged > 0 &&
				!yield(problem{"client", c.Spec.Name, record.Text("has not succeeded since ").At(c.LastServed())}):
				return
			}
		}
	}
}
