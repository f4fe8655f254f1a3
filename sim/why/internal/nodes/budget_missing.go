package nodes

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/identity"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// OfferBudget offers a budget for a database of which an upgrade of the nodes may take another member while one is away.
func OfferBudget(s *Snapshot, pod *corev1.Pod, f *Finding) {
	set, upgrade := s.SetOf(pod), upgrade(s)
	if upgrade == nil || set == nil || !s.Rec.Scenario.Runs.Of(set).Stores() || identity.Replicas(set) < 2 ||
		len(BudgetsOf(s, pod)) > 0 {
		return
	}
	budget := &policyv1.PodDisruptionBudget{TypeMeta: metav1.TypeMeta{APIVersion: "policy/v1", Kind: store.PodDisruptionBudget.String()}}
	budget.Name, budget.Namespace = set.Name, set.Namespace
	budget.Spec = policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt32(1)), Selector: set.Spec.Selector.DeepCopy()}
	file := stuck.AddFile(f, set.Name+"-budget", budget)
	f.Details = append(f.Details, fmt.Sprintf("no PodDisruptionBudget selects the pods of %s: %s may evict another one before %s is Ready", set.Name, snapshot.TheStep(upgrade.Name), pod.Name))
	f.Cure = slices.Insert(f.Cure, 0, stuck.Applying(kubecmd.Apply(file), file, "a PodDisruptionBudget with maxUnavailable: 1: a drain then waits until all pods of "+set.Name+" are Ready"))
}

// upgrade returns the begin of the step that replaces nodes at present, or nil.
func upgrade(s *Snapshot) (begun *record.Event) {
	const pause = 5 * time.Minute // at least one machine has been ordered or deleted in this time
	last := time.Duration(0)
	for i := range s.Events {
		e := &s.Events[i]
		if step := s.Step(e.Name); e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && step != nil {
			if _, is := step.Do.(lang.ReplaceNodes); is {
				begun, last = e, e.At
			}
		}
		if e.Kind == trace.KindMachine && (e.Verb == trace.VerbJoin || e.Verb == trace.VerbTerminate) {
			last = e.At
		}
	}
	if begun == nil || s.At-last > pause {
		return nil
	}
	for node := range store.All[*corev1.Node](s.View) {
		if s.Since(node.CreationTimestamp.Time) < begun.At {
			return begun
		}
	}
	return nil
}

// DrainBehind names the drain that deleted a pod; "" if none did.
func DrainBehind(rec *record.Recording, deleted *record.Event) string {
	namespace, name := trace.SplitName(deleted.Name)
	evicting := ""
	for i := range slices.Backward(rec.Events[:rec.Place(deleted.Seq)+1]) {
		e := &rec.Events[i]
		if evicting == "" && e.At != deleted.At {
			return ""
		}
		if e.Kind != trace.KindTerminal {
			continue
		}
		if e.Detail == "evicting pod "+namespace+"/"+name {
			evicting = e.Name
		}
		command, _ := e.Data.(lang.Kubectl)
		if drain, is := command.Do.(cmdline.Drain); is && e.Name == evicting {
			if len(drain.Names) == 0 {
				return "the drain of the nodes " + drain.Selector
			}
			return "the drain of " + drain.Names[0].Name
		}
	}
	return ""
}

// LeavesNoMajority returns the members of a quorum that are not Ready, if the deletion of another one leaves no majority although there was one; else nil.
func LeavesNoMajority(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod) (away []string) {
	ready := 0
	for _, other := range s.PodsOf(set) {
		if snapshot.Settled(other) {
			ready++
		} else if other != pod {
			away = append(away, other.Name)
		}
	}
	away = slices.Concat(away, s.Absent(set))
	if most := identity.Replicas(set)/2 + 1; !snapshot.Settled(pod) || ready != most {
		return nil
	}
	return away
}
