package databases

import (
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// ledOnce reports whether a member of a set that runs raft has ever been its leader.
func ledOnce(s *Snapshot, set *appsv1.StatefulSet) bool {
	g := membership.GroupOf(s, set)
	return g != nil && (g.Leader != "" || g.Seq != 0)
}

// NeverLed reports sets whose members run, and have never had a leader. Their pods may all be Ready, if their probes ask only for a port.
func NeverLed(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		pods := s.PodsOf(set)
		unsettled := func(pod *corev1.Pod) bool { return !snapshot.Settled(pod) || earlier.Of(stuck.ObjectOf(pod)) != nil }
		if !s.RunsRaft(set) || len(pods) == 0 || len(pods) < identity.Replicas(set) ||
			slices.ContainsFunc(pods, unsettled) || ledOnce(s, set) {
			continue
		}
		f := Finding{State: "no leader", Symptom: stuck.NoLeader, Goal: stuck.QuorumGoal{},
			Forever: true}
		for _, pod := range pods {
			if e := s.LastStart(pod); e != nil && e.At >= f.Since {
				f.Since, f.From = e.At, []int{e.Seq}
			}
		}
		if s.Impatient(f.Since + s.Patience()) {
			f.Rule = "The pods of " + set.Name + " are Ready, but its members have never had a leader."
			apartAtFirst(s, set, &f)
			found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
		}
	}
	return found
}

// AwaitsBootstrap explains a member that is Ready only with a leader, in a set that has never had one.
func AwaitsBootstrap(s *Snapshot, pod *corev1.Pod) *Finding {
	set := s.SetOf(pod)
	f, says := stuck.NotReadyDraft(s, pod)
	if f == nil || set == nil || !s.RunsRaft(set) || !needsLeader(s, pod) || ledOnce(s, set) || says.Err == nil || says.Late() || errors.Is(says.Err, trace.ErrStarting) || len(s.FaultsOf(pods.SlowFaults...)) > 0 {
		return nil
	}
	f.Rule = "A member is Ready when it has a leader. The members of " + set.Name + " have never had one."
	apartAtFirst(s, set, f)
	return f
}

// apartAtFirst adds what keeps the members of a set from founding their group, as far as the run shows it.
func apartAtFirst(s *Snapshot, set *appsv1.StatefulSet, f *Finding) {
	expects, faults := s.Rec.Scenario.Runs.Of(set).BootstrapExpect, s.NetworkFaults()
	names, named := store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
	f.Source = quorumSource
	switch wants := fmt.Sprintf(" They bootstrap their group only when %d of them see each other (bootstrapExpect)", expects); {
	case expects > len(s.PodsOf(set)) && !stuck.Parallel(set) && s.LowestUnready(set) != nil:
		f.Rule += wants + ", but under OrderedReady the set creates the next pod only when this one is Ready."
		again, files := stuck.AllAtOnce(s, set, max(expects, identity.Replicas(set)), names)
		f.Cure, f.Files = []Cure{again}, files
	case expects > identity.Replicas(set):
		f.Rule += wants + fmt.Sprintf(", but the set has replicas: %d.", identity.Replicas(set))
		f.Cure = []Cure{stuck.Typed(kubecmd.On(set).Scale(expects), "or lower the number of members they expect")}
	case !named && set.Spec.ServiceName != "":
		f.Rule += " They find each other through the DNS names of Service " + set.Spec.ServiceName + " (serviceName), which does not exist."
		file := set.Spec.ServiceName + "-service.yaml"
		f.Cure, f.Files = []Cure{stuck.Applying(kubecmd.Apply(file), file, "a headless Service with the pods' selector")}, map[string][]lang.Manifest{file: {{Object: headless(set)}}}
	case named && !lang.LeadsTo(names, set.Spec.Template.Labels):
		unselected(s, names, set, f)
	case len(faults) > 0:
		f.Rule += " For that they must resolve and reach each other, but " + stuck.StillLast(faults) + "."
		f.From, f.Cure = append(f.From, stuck.FaultStarts(faults)...), []Cure{stuck.Repair("repair the network or DNS between the members: they then elect a leader")}
	default:
		f.Cure = []Cure{stuck.Manual("check the members' logs to see what they are waiting for")}
	}
}

// UnselectedPeer explains a member of a database that does not find the others, because the Service of their names does not select them.
func UnselectedPeer(s *Snapshot, pod *corev1.Pod) *Finding {
	set := s.SetOf(pod)
	f, says := stuck.NotReadyDraft(s, pod)
	if f == nil || set == nil || !s.Rec.Scenario.Runs.Of(set).Stores() || says.Late() || errors.Is(says.Err, trace.ErrStarting) {
		return nil
	}
	names, named := store.Get[*corev1.Service](s.View, set.Namespace, set.Spec.ServiceName)
	if !named || len(names.Spec.Selector) == 0 || lang.LeadsTo(names, set.Spec.Template.Labels) {
		return nil
	}
	f.Rule = "The members of " + set.Name + " have no DNS names."
	unselected(s, names, set, f)
	return f
}

// unselected says that the Service which is to give the pods of a set their names does not select them.
func unselected(s *Snapshot, names *corev1.Service, set *appsv1.StatefulSet, f *Finding) {
	if stuck.WithoutSelector(names, f) {
		return
	}
	f.Rule += " They find each other through the DNS names of Service " + names.Name + " (serviceName), whose selector does not match them."
	f.Details = append(f.Details, "the selector of Service "+names.Name+" is "+labels.Set(names.Spec.Selector).String())
	f.Related = append(f.Related, stuck.ObjectOf(names))
	f.Source = "kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id"
	if OtherLabels(s, names, set, f); f.Cure == nil {
		f.Cure = []Cure{stuck.Manual("correct the selector of Service " + names.Name)}
	}
}

// headless is the Service that gives a set's pods their names, whether they are Ready or not.
func headless(set *appsv1.StatefulSet) *corev1.Service {
	service := &corev1.Service{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Service"}}
	service.Name, service.Namespace = set.Spec.ServiceName, set.Namespace
	service.Spec = corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone, PublishNotReadyAddresses: true, Selector: set.Spec.Selector.MatchLabels,
		Ports: []corev1.ServicePort{{Port: pods.Port(&set.Spec.Template.Spec.Containers[0])}}}
	return service
}
