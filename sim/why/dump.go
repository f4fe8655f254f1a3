package why

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// A copy is looked at as soon as its controllers have seen all objects. It runs on for long enough to show what was only on its way.
const (
	DumpSeen  = time.Second
	DumpLasts = DumpSeen + stuck.UsualPatience + 5*time.Second
)

// InDump finds what is stuck in the dump from which a run without steps begins. What has only just begun counts if the copy does not get
// over it.
func (d Finder) InDump(rec *record.Recording) []Finding {
	later := d.At(rec, rec.Virtual)
	found := slices.DeleteFunc(d.findAll(rec, DumpSeen, 0, nil), func(f Finding) bool {
		return DumpSeen-f.Since < stuck.UsualPatience && !slices.ContainsFunc(later, func(still Finding) bool { return still.About(f.Object) })
	})
	return Together(found)
}

// goesWithItsNode reports whether a pod of a real cluster is one of the many that each silent node has, and that belong nowhere else.
func goesWithItsNode(s *stuck.Snapshot, pod *corev1.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	bound := owner != nil && (owner.Kind == store.DaemonSet.String() || owner.Kind == store.Node.String())
	return s.Rec.Scenario.From != nil && bound && pod.Spec.NodeName != "" && !s.NodeReports(pod)
}

// dateBack lets a finding begin when its pod stopped being Ready in a real cluster, if the rule knows only when the copy met the trouble again.
func dateBack(s *stuck.Snapshot, pod *corev1.Pod, f *Finding) {
	if _, dated := s.Rec.Clock.Date(0); !dated || f.Since < 0 || condition.PodReady(pod) {
		return
	}
	if e := s.Unready(pod); e != nil && e.Seq < 0 {
		f.Since, f.From = e.At, append(f.From, e.Seq)
	}
}

// undoDeployment offers to go back if a pod is of the newest ReplicaSet of a Deployment, has never been Ready there, and an older one still
// has Ready pods.
func undoDeployment(s *stuck.Snapshot, pod *corev1.Pod, f *Finding) {
	owner := metav1.GetControllerOfNoCopy(pod)
	if s.Rec.Scenario.From == nil || owner == nil || pod.DeletionTimestamp != nil {
		return
	}
	own, _ := store.Get[*appsv1.ReplicaSet](s.View, pod.Namespace, owner.Name)
	if own == nil || own.UID != owner.UID || own.Status.ReadyReplicas > 0 || metav1.GetControllerOfNoCopy(own) == nil {
		return
	}
	d, there := store.Get[*appsv1.Deployment](s.View, pod.Namespace, metav1.GetControllerOfNoCopy(own).Name)
	const revision = "deployment.kubernetes.io/revision"
	if !there || d.Annotations[revision] != own.Annotations[revision] {
		return
	}
	for older := range store.ControlledBy[*appsv1.ReplicaSet](s.View, d.UID) {
		if older.Status.ReadyReplicas > 0 {
			f.Details = append(f.Details, "it has the newest template of the Deployment "+d.Name+"; only pods of an older one are Ready")
			f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(d).Undo(0), "or correct the template"))
			return
		}
	}
}

// Assumed returns what the trials of fixes for some findings assume, because a dump does not show it.
func Assumed(rec *record.Recording, findings []Finding) (notes []string) {
	s := stuck.At(rec, DumpSeen)
	var silent, failing []string
	for pod := range store.All[*corev1.Pod](s.View) {
		about := func(f Finding) bool { return f.About(stuck.ObjectOf(pod)) && len(f.Tried) > 0 }
		switch {
		case pod.Spec.NodeName == "" || pods.StaysReady(s, pod) && s.NodeReports(pod) ||
			!slices.ContainsFunc(findings, about):
		case !s.NodeReports(pod):
			silent = append(silent, pod.Spec.NodeName)
		case pod.DeletionTimestamp == nil && len(pod.Status.ContainerStatuses) > 0:
			failing = append(failing, snapshot.NameOf(pod))
		}
	}
	if slices.Sort(silent); len(silent) > 0 {
		silent = slices.Compact(silent)
		notes = append(notes, "the fixes were tried as if "+words.And(silent)+words.Plural(len(silent), " were", " were all")+
			" off. A machine that is only cut off still runs its pods: check that first")
	}
	if len(failing) > 0 {
		notes = append(notes, "the copy does not run the programs of "+words.And(failing)+
			": it assumes that a new pod does what the other pods of its revision do")
	}
	return notes
}

// NeverAllow returns a note about the budgets that allow no eviction although all their pods are healthy, unless a finding is about them.
func NeverAllow(rec *record.Recording, findings []Finding, about *About) (notes []string) {
	var names []string
	for pdb := range store.All[*policyv1.PodDisruptionBudget](stuck.At(rec, DumpSeen).View) {
		status, object := &pdb.Status, stuck.ObjectOf(pdb)
		never := status.DisruptionsAllowed == 0 && status.ExpectedPods > 0 && status.DesiredHealthy >= status.ExpectedPods
		if never && about.covers(object) && !slices.ContainsFunc(findings, func(f Finding) bool { return f.About(object) }) {
			names = append(names, snapshot.NameOf(pdb))
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []string{words.Plural(len(names), "the budget ", "the budgets ") + words.And(names) + words.Plural(len(names), " allows", " allow") +
		" no eviction even if all pods are Ready, which will block the next drain"}
}

// Unmanaged returns a note about each pod on a cordoned node that kubectl refuses to drain because it has no controller.
func Unmanaged(rec *record.Recording, about *About) (notes []string) {
	view := stuck.At(rec, DumpSeen).View
	for node := range store.All[*corev1.Node](view) {
		if !node.Spec.Unschedulable {
			continue
		}
		for pod := range store.PodsOn(view, node.Name) {
			asked := about.covers(stuck.ObjectOf(pod)) || about.covers(stuck.ObjectOf(node))
			if _, mirror := pod.Annotations[corev1.MirrorPodAnnotationKey]; asked && !mirror && metav1.GetControllerOfNoCopy(pod) == nil && !condition.PodTerminal(pod) {
				notes = append(notes, node.Name+" is cordoned and still has "+snapshot.NameOf(pod)+
					", which has no controller: a drain needs --force, and nothing recreates the pod")
			}
		}
	}
	return notes
}
