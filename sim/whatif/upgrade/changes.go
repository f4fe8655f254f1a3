package upgrade

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif/harm"
	"statefulsim/sim/whatif/workloads"
)

// Change is something to do before the upgrade, and to undo after it.
type Change struct {
	Why      string    `json:"why"`
	Commands []Command `json:"commands"`
	Undo     []Command `json:"undo"`

	doubles measure.Ref // the Deployment that it scales, if it does
}

// mostDoubled is how many single pods get a second one although no budget says that they matter. With more, nobody would type the plan.
const mostDoubled = 5

// changes returns what to change first for the nodes that the plan takes.
func (p *planner) changes() (all []*Change) {
	loosened, paused := map[*policyv1.PodDisruptionBudget]bool{}, map[*policyv1.PodDisruptionBudget]bool{}
	singles := slices.DeleteFunc(p.moved(), func(of measure.Ref) bool { return !p.mayDouble(of) })
	for _, of := range p.moved() {
		doubled := slices.Contains(singles, of) && (len(singles) <= mostDoubled || len(p.budgets[of]) > 0)
		if doubled {
			all = append(all, p.double(of))
		}
		budgets := slices.DeleteFunc(slices.Clone(p.budgets[of]), func(pdb *policyv1.PodDisruptionBudget) bool { return paused[pdb] })
		for _, pdb := range budgets {
			switch widest := p.widestWith(pdb, of); {
			case widest != pdb:
				paused[pdb], all = true, append(all, p.pause(pdb, widest))
			case doubled && pdb.Spec.MinAvailable != nil && *pdb.Spec.MinAvailable == intstr.FromInt32(1):
			case pdb.Status.DisruptionsAllowed == 0 && !loosened[pdb]:
				loosened[pdb], all = true, append(all, p.loosen(pdb))
			}
		}
		if len(budgets) == 0 && (doubled || p.guarded[of]) {
			all = append(all, p.guard(of, p.selectorOf(of)))
		}
	}
	return all
}

// covering returns the budgets that select one of some pods of a namespace.
func covering(pods []*corev1.Pod, view *store.View) (all []*policyv1.PodDisruptionBudget) {
	for pdb := range store.In[*policyv1.PodDisruptionBudget](view, pods[0].Namespace) {
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return covers(pdb, pod) }) {
			all = append(all, pdb)
		}
	}
	return all
}

func covers(pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
	return err == nil && selector.Matches(labels.Set(pod.Labels))
}

// widestWith returns the budget with the most pods among those that share a pod of a workload with one; the first of several.
func (p *planner) widestWith(pdb *policyv1.PodDisruptionBudget, of measure.Ref) (widest *policyv1.PodDisruptionBudget) {
	for _, other := range p.budgets[of] {
		shares := slices.ContainsFunc(p.pods[of], func(pod *corev1.Pod) bool { return covers(pdb, pod) && covers(other, pod) })
		if shares && (widest == nil || other.Status.ExpectedPods > widest.Status.ExpectedPods) {
			widest = other
		}
	}
	return widest
}

// mayDouble reports whether a workload is a single pod that can have a second one beside it, as it has in each of its rolling updates.
func (p *planner) mayDouble(of measure.Ref) bool {
	d, there := store.Get[*appsv1.Deployment](p.before, of.Namespace, of.Name)
	if w := p.workloads[of]; !there || of.Kind != "Deployment" || w.Wants != 1 || w.Before.Ready != 1 || p.single[of] {
		return false
	}
	rolling := d.Spec.Strategy.RollingUpdate
	if rolling == nil || rolling.MaxSurge == nil {
		return false
	}
	surge, _ := intstr.GetScaledValueFromIntOrPercent(rolling.MaxSurge, 1, true)
	return surge > 0 && workloads.DoubtAboutScaling(d, nil) == nil
}

func hasClaims(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil })
}

func (p *planner) double(of measure.Ref) *Change {
	d := kubecmd.Named(store.Deployment, of.Namespace, of.Name)
	return &Change{Why: nameOf(of) + " has one pod; give it a second, as in its rolling updates", doubles: of,
		Commands: p.commands(d.Scale(2).Then(d.Wait(patience, readyReplicas(2)))), Undo: p.commands(d.Scale(1))}
}

func readyReplicas(n int) cmdline.Condition {
	return kubecmd.Has(strconv.Itoa(n), "status", "readyReplicas")
}

// loosen lets a budget that allows nothing release one healthy pod at a time, and those that are not healthy.
func (p *planner) loosen(pdb *policyv1.PodDisruptionBudget) *Change {
	spec, status := pdb.Spec, pdb.Status
	was := map[string]any{"minAvailable": spec.MinAvailable, "maxUnavailable": spec.MaxUnavailable}
	is := map[string]any{"minAvailable": nil, "maxUnavailable": 1}
	why := fmt.Sprintf("the budget %s/%s never allows an eviction", pdb.Namespace, pdb.Name)
	if !harm.AllowsNothing(pdb) || status.CurrentHealthy < status.ExpectedPods {
		why = fmt.Sprintf("the budget %s/%s is used up, with %d of %d pods healthy; better repair the others, and ask again", pdb.Namespace, pdb.Name,
			status.CurrentHealthy, status.ExpectedPods)
		is["minAvailable"], is["maxUnavailable"] = max(status.CurrentHealthy-1, 0), nil
		is["unhealthyPodEvictionPolicy"], was["unhealthyPodEvictionPolicy"] = policyv1.AlwaysAllow, spec.UnhealthyPodEvictionPolicy
	} else if spec.MinAvailable != nil {
		is["minAvailable"], is["maxUnavailable"] = status.ExpectedPods-1, nil
	}
	if is["minAvailable"] == nil && spec.MinAvailable == nil {
		delete(is, "minAvailable")
		delete(was, "minAvailable")
	} else if is["maxUnavailable"] == nil && spec.MaxUnavailable == nil {
		delete(is, "maxUnavailable")
		delete(was, "maxUnavailable")
	}
	return p.patch(pdb, why, is, was)
}

// pause makes a budget select no pod, which is easier to undo than deleting it.
func (p *planner) pause(pdb, other *policyv1.PodDisruptionBudget) *Change {
	with := func(value any) map[string]any {
		return map[string]any{"selector": map[string]any{"matchLabels": map[string]any{"paused-for": value}}}
	}
	return p.patch(pdb, fmt.Sprintf("the budget %s/%s shares pods with %s, and a pod with two is never evicted", pdb.Namespace, pdb.Name, other.Name),
		with("upgrade"), with(nil))
}

func (p *planner) patch(pdb *policyv1.PodDisruptionBudget, why string, is, was map[string]any) *Change {
	merge := func(spec map[string]any) []Command {
		document, _ := json.Marshal(map[string]any{"spec": spec}) // it has only numbers and strings
		return p.commands(kubecmd.On(pdb).Merge(string(document)))
	}
	if owner := metav1.GetControllerOfNoCopy(pdb); owner != nil {
		why += fmt.Sprintf(" (its %s %s may put it back: then change it there)", owner.Kind, owner.Name)
	}
	return &Change{Why: why, Commands: merge(is), Undo: merge(was)}
}

// selectorOf returns the selector of a StatefulSet or a Deployment, or else nil.
func (p *planner) selectorOf(of measure.Ref) *metav1.LabelSelector {
	if set, there := store.Get[*appsv1.StatefulSet](p.before, of.Namespace, of.Name); there && of.Kind == "StatefulSet" {
		return set.Spec.Selector
	}
	if d, there := store.Get[*appsv1.Deployment](p.before, of.Namespace, of.Name); there && of.Kind == "Deployment" {
		return d.Spec.Selector
	}
	return nil
}

// guard gives a workload a budget. The copy's kubectl creates budgets only from files, so it gets the same one in that way.
func (p *planner) guard(of measure.Ref, selector *metav1.LabelSelector) *Change {
	pdb := &policyv1.PodDisruptionBudget{TypeMeta: metav1.TypeMeta{APIVersion: "policy/v1", Kind: "PodDisruptionBudget"},
		ObjectMeta: metav1.ObjectMeta{Namespace: of.Namespace, Name: of.Name + "-upgrade"},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: selector, MaxUnavailable: new(intstr.FromInt32(1))}}
	line := cmdline.Line([]string{"create", "pdb", pdb.Name, "-n", pdb.Namespace, "--max-unavailable=1",
		"--selector=" + metav1.FormatLabelSelector(selector)})
	create := lang.Kubectl{Line: line, Do: cmdline.Apply{Verb: "create", Namespace: pdb.Namespace, Files: []string{pdb.Name}},
		Files: map[string][]lang.Manifest{pdb.Name: {{Object: pdb}}}}
	shown := kubecmd.Written(create).For(p.dump.CommandContext()).String()
	return &Change{Why: nameOf(of) + " has no budget, so a drain takes all its pods on a node at once", Commands: []Command{{shown, create}},
		Undo: p.commands(kubecmd.On(pdb).Delete())}
}
