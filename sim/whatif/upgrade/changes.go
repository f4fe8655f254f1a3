package upgrade

import (
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/fixes"
	"statefulsim/sim/whatif/workloads"
)

// Change is something to do before the upgrade, and to undo after it.
type Change struct {
	Why      string    `json:"why"`
	Commands []Command `json:"commands"`
	Undo     []Command `json:"undo"`

	fix     fix.Fix
	doubles measure.Ref // the Deployment that it scales, if it does
}

func (p *planner) change(why string, f fix.Fix) *Change {
	return &Change{Why: why, Commands: p.commands(f.Shell()), Undo: p.commands(f.Undoing().Shell()), fix: f}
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
				loosened[pdb], all = true, append(all, p.allowOne(pdb))
			}
		}
		if len(budgets) == 0 && (doubled || p.guarded[of]) {
			all = append(all, p.guard(of))
		}
	}
	return all
}

// widestWith returns which PDB to keep, of those that share a pod of a workload with the given one.
func (p *planner) widestWith(pdb *policyv1.PodDisruptionBudget, of measure.Ref) *policyv1.PodDisruptionBudget {
	covered := record.Only(p.pods[of], func(pod *corev1.Pod) bool { return whatif.Covers(pdb, pod) })
	return fixes.Widest(whatif.Covering(p.before, covered...))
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
	owner := fixes.ControllerOf(of, p.before)
	wait := fix.Typed(kubecmd.On(owner.Object).Wait(patience, readyReplicas(2)))
	why := nameOf(of) + " has one pod; give it a second, as in its rolling updates"
	c := p.change(why, owner.SecondReplica().Then(wait))
	c.doubles = of
	return c
}

func readyReplicas(n int) cmdline.Condition {
	return kubecmd.Has(strconv.Itoa(n), "status", "readyReplicas")
}

// allowOne is undone after the upgrade, so it counts only on the pods that are healthy now.
func (p *planner) allowOne(pdb *policyv1.PodDisruptionBudget) *Change {
	l, problem := fixes.Loosen(pdb, pdb.Status.CurrentHealthy), "never allows an eviction"
	if l.UsedUp {
		problem = fmt.Sprintf("is used up, with %d of %d pods healthy; better repair the others, and ask again",
			pdb.Status.CurrentHealthy, pdb.Status.ExpectedPods)
	}
	return p.changePDB(pdb, problem, l.Fix)
}

func (p *planner) pause(pdb, other *policyv1.PodDisruptionBudget) *Change {
	problem := "shares pods with " + other.Name + ", and a pod with two is never evicted"
	return p.changePDB(pdb, problem, fixes.Pause(pdb, "upgrade"))
}

func (p *planner) changePDB(pdb *policyv1.PodDisruptionBudget, problem string, f fix.Fix) *Change {
	why := fmt.Sprintf("the budget %s/%s %s", pdb.Namespace, pdb.Name, problem)
	if owner := metav1.GetControllerOfNoCopy(pdb); owner != nil {
		why += fmt.Sprintf(" (its %s %s may put it back: then change it there)", owner.Kind, owner.Name)
	}
	return p.change(why, f)
}

func (p *planner) guard(of measure.Ref) *Change {
	why := nameOf(of) + " has no budget, so a drain takes all its pods on a node at once"
	return p.change(why, fixes.ControllerOf(of, p.before).Protect(of.Name+"-upgrade"))
}
