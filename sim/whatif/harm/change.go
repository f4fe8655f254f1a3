package harm

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif/fixes"
	"statefulsim/sim/whatif/workloads"
)

// ChangeKind is the kind of a change.
type ChangeKind string

// The kinds of changes.
const (
	AddNodes     ChangeKind = "add-nodes"
	AddReplicas  ChangeKind = "add-replicas"
	SpreadPods   ChangeKind = "spread-pods"
	MovePods     ChangeKind = "move-pods"
	HonorTaints  ChangeKind = "honor-taints"
	LoosenBudget ChangeKind = "loosen-budget"
	EvictUnready ChangeKind = "evict-unready"
	UndoRollout  ChangeKind = "undo-rollout"
	DeleteBudget ChangeKind = "delete-budget"
)

// Change is something to do before the failure.
type Change struct {
	Kind     ChangeKind `json:"kind"`
	Says     string     `json:"says"`     // "add a node like data-b1 in north-1b"
	Commands []string   `json:"commands"` // none if kubectl cannot do it

	fix fix.Fix
}

func (c Change) String() string { return c.Says }

// How long the cluster gets after a command. These are assumptions.
const (
	toNotice  = 5 * time.Second
	toJoin    = 2 * time.Minute
	toStart   = 5 * time.Minute
	toRollOut = 15 * time.Minute
)

func change(kind ChangeKind, says string, f fix.Fix) Change {
	return Change{Kind: kind, Says: says, fix: f}
}

// print fills in the commands for a context. A change that edits the dump needs more than kubectl can do, and has none.
func (c *Change) print(context string) {
	if c.fix.Edits == nil {
		c.Commands = c.fix.Shell().InDefault().In(context).Strings()
	}
}

// UnmarshalJSON reads stored results. Those of older versions have commands without a context.
func (c *Change) UnmarshalJSON(data []byte) error {
	type plain Change
	err := json.Unmarshal(data, (*plain)(c))
	for i, line := range c.Commands {
		c.Commands[i] = kubecmd.Written(lang.Kubectl{Line: line}).In(cmdline.UnknownContext).String()
	}
	return err
}

// joins returns the nodes that a change adds.
func (c *Change) joins() (all []lang.JoinNode) {
	for _, do := range c.fix.Actions() {
		if join, is := do.(lang.JoinNode); is {
			all = append(all, join)
		}
	}
	return all
}

// Apply adds changes to a trial, each only once. New nodes join first, so that new pods can go there. The other changes
// are made side by side.
func Apply(trial *try.Trial, changes []Change) {
	var nodes, others []fix.Fix
	seen := map[string]bool{}
	for _, c := range changes {
		for _, join := range c.joins() {
			if !seen[join.Name] {
				seen[join.Name], nodes = true, append(nodes, fix.ByHand("", join).Settling(toJoin))
			}
		}
		if c.Kind != AddNodes && !seen[c.Says] {
			seen[c.Says], others = true, append(others, c.fix)
		}
	}
	trial.Apply(nodes...).Apply(others...)
}

func nameOf(pdb *policyv1.PodDisruptionBudget) Subject {
	return Subject{Namespace: pdb.Namespace, Name: pdb.Name}
}

// allowOne is meant to stay, so it counts on all pods being healthy.
func allowOne(pdb *policyv1.PodDisruptionBudget) Change {
	l := fixes.Loosen(pdb, pdb.Status.ExpectedPods)
	says := fmt.Sprintf("set %s to %d in the budget %s", l.Field, l.Value, nameOf(pdb))
	return change(LoosenBudget, says, l.Settling(toNotice))
}

func evictUnready(pdb *policyv1.PodDisruptionBudget) Change {
	says := fmt.Sprintf("let the budget %s release pods that are not Ready", nameOf(pdb))
	return change(EvictUnready, says, fixes.EvictUnready(pdb).Settling(toNotice))
}

// oneBudget keeps the budget that covers the most pods, so that none of them loses its protection.
func oneBudget(all []*policyv1.PodDisruptionBudget) Change {
	kept := fixes.Widest(all)
	var others []string
	for _, pdb := range all {
		if pdb != kept {
			others = append(others, pdb.Name)
		}
	}
	says := fmt.Sprintf("keep the budget %s and delete %s", nameOf(kept), words.And(others))
	line := kubecmd.Named(store.PodDisruptionBudget, kept.Namespace, others...).Delete()
	return change(DeleteBudget, says, fix.Typed(line).Settling(toNotice))
}

// moreReplicas gives a workload a pod that can stand in, or returns why that may harm its data.
func (f *finder) moreReplicas(w *measure.Workload) ([]Change, *workloads.Doubt) {
	owner := fixes.ControllerOf(w.Ref, f.before)
	if owner == nil {
		return nil, nil
	}
	if doubt := workloads.DoubtAboutScaling(owner.Object, f.databases); doubt != nil {
		return nil, doubt
	}
	says := fmt.Sprintf("scale %s to 2", Subject(w.Ref))
	return []Change{change(AddReplicas, says, owner.SecondReplica().Settling(toStart))}, nil
}

// apart spreads the pods of a workload over the values of a node label. there are those that went.
func (f *finder) apart(w *measure.Workload, pods, there []*corev1.Pod, key string) []Change {
	if len(there) > 0 && len(tiedVolumes(there[0], f.before)) > 0 {
		return f.move(w, pods, there, key)
	}
	owner := fixes.ControllerOf(w.Ref, f.before)
	if owner == nil {
		return nil
	}
	rule := corev1.TopologySpreadConstraint{MaxSkew: 1, TopologyKey: key, WhenUnsatisfiable: corev1.DoNotSchedule,
		LabelSelector: owner.Selector, NodeTaintsPolicy: new(corev1.NodeInclusionPolicyHonor)}
	if w.Kind == "Deployment" {
		rule.MatchLabelKeys = []string{appsv1.DefaultDeploymentUniqueLabelKey} // the old pods of a rollout must not count
	}
	replaced := func(c corev1.TopologySpreadConstraint) bool { return c.TopologyKey == key }
	rules := slices.DeleteFunc(slices.Clone(owner.Pod.TopologySpreadConstraints), replaced)
	over := map[string]string{corev1.LabelTopologyZone: "zones", corev1.LabelHostname: "nodes"}[key]
	says := fmt.Sprintf("spread %s over the %s", Subject(w.Ref), over)
	return []Change{change(SpreadPods, says, owner.Spread(append(rules, rule)).Settling(toRollOut))}
}

// honorTaints makes the spread constraints of a workload leave out nodes that are cordoned or down.
func (f *finder) honorTaints(of measure.Ref) []Change {
	owner := fixes.ControllerOf(of, f.before)
	if owner == nil {
		return nil
	}
	rules, changed := slices.Clone(owner.Pod.TopologySpreadConstraints), false
	for i, c := range rules {
		honors := c.NodeTaintsPolicy != nil && *c.NodeTaintsPolicy == corev1.NodeInclusionPolicyHonor
		if c.WhenUnsatisfiable == corev1.DoNotSchedule && !honors {
			rules[i].NodeTaintsPolicy, changed = new(corev1.NodeInclusionPolicyHonor), true
		}
	}
	if !changed {
		return nil
	}
	says := fmt.Sprintf("set nodeTaintsPolicy: Honor in the spread constraint of %s", Subject(of))
	return []Change{change(HonorTaints, says, owner.Spread(rules).Settling(toRollOut))}
}

// move takes pods with their volumes to other zones or nodes, until the workload can do without any one of these. How the data gets there
// depends on the storage and the database. The trial ties each volume to its new node, and restarts its pod.
func (f *finder) move(w *measure.Workload, pods, there []*corev1.Pod, key string) []Change {
	trial, count, most := scheduler.NewTrial(f.before), map[string]int{}, w.Before.Ready-max(w.Majority, 1)
	for _, pod := range pods {
		if node, placed := store.Get[*corev1.Node](f.before, "", pod.Spec.NodeName); placed && serves(pod) {
			count[node.Labels[key]]++
		}
	}
	if most < 1 || most >= len(there) {
		return nil
	}
	var moves fix.Fix
	var parts []string
	for _, pod := range there[most:] {
		bare := *pod
		bare.Spec.NodeName, bare.Spec.Volumes = "", nil
		trial.Remove(pod)
		var best *corev1.Node
		for node := range store.All[*corev1.Node](f.before) {
			place := node.Labels[key]
			emptier := place != "" && count[place] < most && (best == nil || count[place] < count[best.Labels[key]])
			if emptier && !f.gone(node.Name) && condition.NodeReady(node) && trial.Refused(&bare, node.Name) == nil {
				best = node
			}
		}
		if best == nil {
			return nil
		}
		trial.Put(&bare, best.Name)
		count[best.Labels[key]]++
		for _, volume := range tiedVolumes(pod, f.before) {
			moves.Edits = append(moves.Edits, fix.Edit{Object: tiedTo(best, volume)})
		}
		moves = moves.Then(fix.Typed(kubecmd.On(pod).Delete()).Settling(toStart))
		parts = append(parts, pod.Name+" to "+best.Labels[key])
	}
	says := "move " + strings.TrimPrefix(w.Namespace+"/", "default/") + words.And(parts) +
		words.Plural(len(parts), " with its data", ", one by one with their data")
	return []Change{change(MovePods, says, moves)}
}

// tiedTo returns a volume that only this node can use.
func tiedTo(node *corev1.Node, volume *corev1.PersistentVolume) *corev1.PersistentVolume {
	volume = volume.DeepCopy()
	keys := map[string]bool{corev1.LabelHostname: true}
	for _, term := range volume.Spec.NodeAffinity.Required.NodeSelectorTerms {
		for _, e := range term.MatchExpressions {
			keys[e.Key] = true
		}
	}
	var term corev1.NodeSelectorTerm
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if value, labelled := node.Labels[key]; labelled {
			term.MatchExpressions = append(term.MatchExpressions,
				corev1.NodeSelectorRequirement{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{value}})
		}
	}
	delete(volume.Labels, corev1.LabelTopologyZone)
	delete(volume.Labels, corev1.LabelFailureDomainBetaZone)
	volume.Spec.NodeAffinity.Required.NodeSelectorTerms = []corev1.NodeSelectorTerm{term}
	return volume
}
