package nodes

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// EvictionRetry is how long a drain waits before it asks for an eviction again (k8s.io/kubectl pkg/drain/drain.go:evictPods).
const EvictionRetry = 5 * time.Second

// RefusedEvictions reports budgets that a drain is held up by: one that allows nothing, and that nobody asks, holds up nothing.
func RefusedEvictions(s *Snapshot, earlier Earlier) (found []Finding) {
	told := map[store.Key]bool{}
	for i := len(s.Events) - 1; i >= 0 && s.At-s.Events[i].At <= EvictionRetry; i-- {
		e := &s.Events[i]
		refusals, _ := e.Data.(store.Refusals)
		for _, r := range refusals {
			if r.Final || told[r.Pod] {
				continue
			}
			told[r.Pod] = true
			pod, ok := store.Get[*corev1.Pod](s.View, r.Pod.Namespace, r.Pod.Name)
			if !ok {
				continue
			}
			if d := drainOf(s, pod, e); d.moved() {
				found = append(found, vainDrain(s, d)...)
			} else {
				found = append(found, refused(s, earlier, d)...)
			}
		}
	}
	return found
}

// refused judges the budget of a pod that a drain cannot evict.
func refused(s *Snapshot, earlier Earlier, d *Drain) []Finding {
	pod, first, budgets := d.Pod, d.first, BudgetsOf(s, d.Pod)
	if len(budgets) == 0 || budgets[0].Status.DisruptionsAllowed > 0 || !s.Impatient(first.At) {
		return nil
	}
	pdb := budgets[0]
	status := &pdb.Status
	f := Finding{
		Goal: stuck.EvictedGoal{Pod: pod}, Related: []string{store.Node.String() + " " + d.Node},
		State: fmt.Sprintf("ALLOWED DISRUPTIONS %d, refuses evictions", status.DisruptionsAllowed), Since: first.At, Forever: true, From: []int{first.Seq},
		Source:  "pkg/registry/core/pod/storage/eviction.go:checkAndDecrement",
		Details: []string{fmt.Sprintf("healthy pods: %d of %d; the budget requires %d", status.CurrentHealthy, status.ExpectedPods, status.DesiredHealthy)},
		Links:   []string{"https://github.com/kubernetes/kubernetes/pull/105296", "https://github.com/kubernetes/enhancements/pull/3677"},
	}
	if first.Seq != 0 { // else a dump has only the cordon
		f.Details = append(f.Details, "the drain tries to evict "+snapshot.NameOf(pod)+" every 5 s"+timesOut(s, d,
			" and gives up"))
	}
	f.Rule = "A pod is evicted only if its PodDisruptionBudget allows another disruption. " + snapshot.NameOf(pdb) + " allows none."
	switch {
	case uncounted(s, d, pdb, &f):
	case status.DesiredHealthy >= status.ExpectedPods:
		needs := "all of its pods to be healthy, so"
		if at := pdb.Spec.MinAvailable; at != nil && at.Type == intstr.Int && s.SetOf(pod) == nil { // an autoscaler may add some
			needs = fmt.Sprintf("%d healthy %s, and with no more than that", at.IntVal, words.Plural(int(at.IntVal), "pod", "pods"))
		}
		f.Rule += " It requires " + needs + " it never allows one."
		f.Cure = []Cure{stuck.Typed(oneDown(s, pdb, pod), `one pod at a time may then be down`)}
		made := s.MadeFor(store.PodDisruptionBudget, pdb.Namespace, pdb.Name)
		if set := s.SetOf(pod); set != nil && (pdb.Labels[lang.MadeFor] == set.Name || made != nil) {
			f.Cure, f.Details = withoutBudgets(s, made), append(f.Details, "the operator of "+set.Name+" has created the budget, and sets back any change to it")
		}
		f.Cure = append(f.Cure, secondMember(s, pod)...)
	case s.OthersGone(pod):
		f.Rule += " Some of its other pods have lost their disks."
		f.Cure = []Cure{stuck.Manual("stop whatever is draining " + d.Node + " and run " + s.Command(kubecmd.Nodes(d.Node).Uncordon()) + ": " +
			snapshot.NameOf(pod) + " may be the only pod left that has the data")}
	case !condition.PodReady(pod):
		f.Rule += " The pod is not Ready, so evicting it would disrupt nothing. But the default policy, IfHealthyBudget, protects it while other pods are missing."
		f.Cure = []Cure{stuck.Typed(kubecmd.On(pdb).Merge(`{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}`), `pods that are not Ready may always be evicted`)}
	case slices.ContainsFunc(selected(s, pdb), func(other *corev1.Pod) bool { return !snapshot.Settled(other) }):
		f.Rule += " Some of its other pods are not Ready."
		f.Cure = []Cure{stuck.Manual("fix the pods that are not Ready first: the drain then continues")}
		if narrower := onlyFor(s, pdb, pod); narrower != nil {
			f.Cure = append(f.Cure, stuck.Typed(narrower, "the budget then counts only the pods of "+s.SetOf(pod).Name))
		}
	case len(selected(s, pdb)) < int(status.ExpectedPods):
		f.Rule += fmt.Sprintf(" It expects the %d replicas that the pods' owners specify but selects only %d.", status.ExpectedPods, len(selected(s, pdb)))
		f.Cure = []Cure{stuck.Manual("find out why the other pods are missing or do not match the budget's selector")}
		if widened(s, pdb, pod) != "" {
			f.Cure = []Cure{stuck.Typed(oneDown(s, pdb, pod), "the budget then selects all pods of the set")}
		}
	default:
		f.Cure = []Cure{stuck.Typed(kubecmd.On(pdb).Describe(), "shows what the disruption controller has counted")}
	}
	var others []Cure
	for other := range store.In[*corev1.Pod](s.View, pdb.Namespace) {
		b := earlier.Of(stuck.ObjectOf(other))
		if b == nil || !selects(pdb, other) {
			continue
		}
		f.From = append(f.From, b.From...)
		if status.DesiredHealthy < status.ExpectedPods {
			f.Cure = append(f.Cure, stuck.FixOf(stuck.ObjectOf(other), " ("+b.State+")"))
			others = append(others, f.BorrowCure(b)...)
		}
	}
	f.Cure = append(others[:min(len(others), 2)], f.Cure...)
	if expendable(s, pod) {
		f.Cure = append(f.Cure, d.again(kubecmd.On(pod).Delete(), "bypasses the budget and the protection it gives"))
	}
	return []Finding{stuck.Complete(s, stuck.ObjectOf(pdb), f)}
}

// withoutBudgets has the operator of a resource remove its budgets, if it can be asked to. d may be nil.
func withoutBudgets(s *Snapshot, d *operated.Database) []Cure {
	if d == nil {
		return nil
	}
	if at, has := d.BudgetSwitch(); has && stuck.SetField(s, at, "false") != nil {
		return []Cure{stuck.Typed(stuck.SetField(s, at, "false"), "each drain of its node is then an outage")}
	}
	return nil
}

// secondMember gives the only member of a database that replicates another one, which takes over when the first is evicted.
func secondMember(s *Snapshot, pod *corev1.Pod) []Cure {
	set := s.SetOf(pod)
	if set == nil || identity.Replicas(set) != 1 || s.Rec.Scenario.Runs.Of(set).Is().Family != lang.Primary {
		return nil
	}
	if s.HasOperator(set) {
		return []Cure{stuck.Typed(stuck.AskFor(s, set, 2), "the second member copies the data and takes over")}
	}
	more := stuck.Typed(kubecmd.On(set).Scale(2), "the second member copies the data and takes over; if an operator manages the set, change the replica count in the operator's resource")
	return []Cure{more.WithRemarks(stuck.Remark{Topic: stuck.NeedsReplication})}
}

// expendable reports whether somebody may delete a pod that runs: of a set that keeps data only while all others are Ready and have their disks, of any other set
// while another one is Ready.
func expendable(s *Snapshot, pod *corev1.Pod) bool {
	set, ready := s.SetOf(pod), 0
	if set == nil || identity.Replicas(set) < 2 {
		return true
	}
	for _, other := range s.PodsOf(set) {
		if other != pod && condition.PodReady(other) {
			ready++
		}
	}
	if len(set.Spec.VolumeClaimTemplates) > 0 {
		return ready >= identity.Replicas(set)-1 && !s.OthersGone(pod)
	}
	return ready > 0
}

// oneDown is the command with which a budget lets one pod be down. It changes the field that is there: with the other one beside it, the next kubectl apply of the manifest
// would be refused (pkg/apis/policy/validation/validation.go:ValidatePodDisruptionBudgetSpec, "minAvailable and maxUnavailable cannot be both set").
func oneDown(s *Snapshot, pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) kubecmd.Line {
	field, widened := `"maxUnavailable":1`, widened(s, pdb, pod)
	if pdb.Spec.MinAvailable != nil {
		pods := int(pdb.Status.ExpectedPods)
		if widened != "" {
			pods = identity.Replicas(s.SetOf(pod))
		}
		field = fmt.Sprintf(`"minAvailable":%d`, max(0, pods-1))
	}
	return kubecmd.On(pdb).Merge(`{"spec":{` + field + widened + "}}")
}

// widened is what else a patch has to change in a budget that selects only some of a set's pods, by a label that they get while they run: it is to
// select them all. What may be unavailable counts from the replicas of the whole set (pkg/controller/disruption/disruption.go:getExpectedPodCount),
// so that the few it selects would never be enough.
func widened(s *Snapshot, pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) string {
	set := s.SetOf(pod)
	if set == nil || pdb.Spec.Selector == nil {
		return ""
	}
	var gone []string
	for _, key := range slices.Sorted(maps.Keys(pdb.Spec.Selector.MatchLabels)) {
		if _, all := set.Spec.Template.Labels[key]; !all {
			gone = append(gone, strconv.Quote(key)+":null")
		}
	}
	if gone == nil {
		return ""
	}
	return `,"selector":{"matchLabels":{` + strings.Join(gone, ",") + `}}`
}

// firstRefusal is the first of the refusals in a row that ends with this one.
func firstRefusal(s *Snapshot, last *record.Event) *record.Event {
	first := last
	for i := s.Rec.Place(last.Seq); i >= 0; i-- {
		if e := &s.Events[i]; e.Kind == last.Kind && e.Name == last.Name && e.Detail == last.Detail {
			if first.At-e.At > 2*EvictionRetry {
				break
			}
			first = e
		}
	}
	return first
}

func selects(pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
	return err == nil && selector.Matches(labels.Set(pod.Labels))
}

// BudgetsOf are the budgets that select a pod.
func BudgetsOf(s *Snapshot, pod *corev1.Pod) (all []*policyv1.PodDisruptionBudget) {
	for pdb := range store.In[*policyv1.PodDisruptionBudget](s.View, pod.Namespace) {
		if selects(pdb, pod) {
			all = append(all, pdb)
		}
	}
	return all
}
