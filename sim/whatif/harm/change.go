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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif"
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

	line  kubecmd.Line
	joins []lang.JoinNode
	edit  func([]kinds.Object) []kinds.Object // makes the dump as if it had been done; it may reorder the list, but modifies no object
	takes time.Duration                       // at most, for each command
}

func (c Change) String() string { return c.Says }

// How long the cluster gets after a command. These are assumptions.
const (
	toNotice  = 5 * time.Second
	toJoin    = 2 * time.Minute
	toStart   = 5 * time.Minute
	toRollOut = 15 * time.Minute
)

func typed(kind ChangeKind, says string, line kubecmd.Line, takes time.Duration) Change {
	return Change{Kind: kind, Says: says, line: line, takes: takes}
}

// print fills in the commands for a context. A change that edits the dump needs more than kubectl can do, and has none.
func (c *Change) print(context string) {
	if c.edit == nil {
		c.Commands = c.line.InDefault().In(context).Strings()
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

// Apply returns a scenario with changes, the steps that make them, and the time at which they have taken effect. New nodes join first, so
// that new pods can go there; the other changes are made side by side.
func Apply(base *scenarios.Scenario, changes []Change) (s *scenarios.Scenario, steps []scenarios.Step, done time.Duration) {
	s, done = new(*base), whatif.Asked
	begin := whatif.Asked
	if slices.ContainsFunc(changes, func(c Change) bool { return c.joins != nil }) {
		begin += toJoin
	}
	for i, c := range changes {
		for _, join := range c.joins {
			if !slices.ContainsFunc(steps, func(s scenarios.Step) bool { return s.Name == join.Name }) {
				steps = append(steps, scenarios.Step{Name: join.Name, At: whatif.Asked, Do: join})
			}
		}
		if slices.ContainsFunc(changes[:i], func(o Change) bool { return o.Says == c.Says }) {
			continue
		}
		if c.edit != nil {
			d := *s.From
			d.Objects = c.edit(slices.Clone(d.Objects))
			s.BeginFrom(&d)
		}
		for n, do := range c.line.Actions() {
			at := begin + time.Duration(n)*c.takes
			steps = append(steps, scenarios.Step{Name: fmt.Sprintf("change-%d", len(steps)+1), At: at, Do: do})
		}
		done = max(done, begin+time.Duration(len(c.line))*c.takes)
	}
	return s, steps, done
}

// loosen lets one of a budget's pods be down. It changes the field that is there, since a budget may not have both.
func loosen(pdb *policyv1.PodDisruptionBudget, pods int) Change {
	field, value := "maxUnavailable", 1
	if pdb.Spec.MinAvailable != nil {
		field, value = "minAvailable", pods-1
	}
	says := fmt.Sprintf("set %s to %d in the budget %s", field, value, Subject{Namespace: pdb.Namespace, Name: pdb.Name})
	return typed(LoosenBudget, says, kubecmd.On(pdb).Merge(fmt.Sprintf(`{"spec":{%q:%d}}`, field, value)), toNotice)
}

func evictUnready(pdb *policyv1.PodDisruptionBudget) Change {
	says := fmt.Sprintf("let the budget %s release pods that are not Ready", Subject{Namespace: pdb.Namespace, Name: pdb.Name})
	return typed(EvictUnready, says, kubecmd.On(pdb).Merge(`{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}`), toNotice)
}

// oneBudget keeps the budget that covers the most pods, so that none of them loses its protection.
func oneBudget(all []*policyv1.PodDisruptionBudget) Change {
	kept := slices.MaxFunc(all, func(a, b *policyv1.PodDisruptionBudget) int {
		return int(a.Status.ExpectedPods - b.Status.ExpectedPods)
	})
	var others []string
	for _, pdb := range all {
		if pdb != kept {
			others = append(others, pdb.Name)
		}
	}
	says := fmt.Sprintf("keep the budget %s and delete %s", Subject{Namespace: kept.Namespace, Name: kept.Name}, words.And(others))
	return typed(DeleteBudget, says, kubecmd.Named(store.PodDisruptionBudget, kept.Namespace, others...).Delete(), toNotice)
}

// templateOf returns a workload whose controller is simulated, with its template and selector; nil for any other.
func (f *finder) templateOf(of measure.Ref) (store.Object, *corev1.PodSpec, *metav1.LabelSelector) {
	if set, there := store.Get[*appsv1.StatefulSet](f.before, of.Namespace, of.Name); there && of.Kind == "StatefulSet" {
		return set, &set.Spec.Template.Spec, set.Spec.Selector
	}
	if d, there := store.Get[*appsv1.Deployment](f.before, of.Namespace, of.Name); there && of.Kind == "Deployment" {
		return d, &d.Spec.Template.Spec, d.Spec.Selector
	}
	return nil, nil, nil
}

// moreReplicas gives a workload a pod that can stand in, or returns why that may harm its data.
func (f *finder) moreReplicas(w *measure.Workload) ([]Change, *workloads.Doubt) {
	obj, _, _ := f.templateOf(w.Ref)
	if obj == nil {
		return nil, nil
	}
	if doubt := workloads.DoubtAboutScaling(obj, f.databases); doubt != nil {
		return nil, doubt
	}
	return []Change{typed(AddReplicas, fmt.Sprintf("scale %s to 2", Subject(w.Ref)), kubecmd.On(obj).Scale(2), toStart)}, nil
}

// apart spreads the pods of a workload over the values of a node label. there are those that went.
func (f *finder) apart(w *measure.Workload, pods, there []*corev1.Pod, key string) []Change {
	if len(there) > 0 && len(tiedVolumes(there[0], f.before)) > 0 {
		return f.move(w, pods, there, key)
	}
	obj, spec, selector := f.templateOf(w.Ref)
	if obj == nil {
		return nil
	}
	rule := corev1.TopologySpreadConstraint{MaxSkew: 1, TopologyKey: key, WhenUnsatisfiable: corev1.DoNotSchedule, LabelSelector: selector,
		NodeTaintsPolicy: new(corev1.NodeInclusionPolicyHonor)}
	if w.Kind == "Deployment" {
		rule.MatchLabelKeys = []string{appsv1.DefaultDeploymentUniqueLabelKey} // the old pods of a rollout must not count
	}
	replaced := func(c corev1.TopologySpreadConstraint) bool { return c.TopologyKey == key }
	rules := slices.DeleteFunc(slices.Clone(spec.TopologySpreadConstraints), replaced)
	over := map[string]string{corev1.LabelTopologyZone: "zones", corev1.LabelHostname: "nodes"}[key]
	return []Change{typed(SpreadPods, fmt.Sprintf("spread %s over the %s", Subject(w.Ref), over), withRules(obj, append(rules, rule)), toRollOut)}
}

// honorTaints makes the spread constraints of a workload leave out nodes that are cordoned or down.
func (f *finder) honorTaints(of measure.Ref) []Change {
	obj, spec, _ := f.templateOf(of)
	if obj == nil {
		return nil
	}
	rules, changed := slices.Clone(spec.TopologySpreadConstraints), false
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
	return []Change{typed(HonorTaints, says, withRules(obj, rules), toRollOut)}
}

func withRules(obj store.Object, rules []corev1.TopologySpreadConstraint) kubecmd.Line {
	list, _ := json.Marshal(rules) // they are plain data
	return kubecmd.On(obj).Merge(`{"spec":{"template":{"spec":{"topologySpreadConstraints":` + string(list) + `}}}}`)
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
	change, moved := Change{Kind: MovePods, takes: toStart}, map[string]*corev1.PersistentVolume{}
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
			moved[volume.Name] = tiedTo(best, volume)
		}
		parts, change.line = append(parts, pod.Name+" to "+best.Labels[key]), change.line.Then(kubecmd.On(pod).Delete())
	}
	change.Says = "move " + strings.TrimPrefix(w.Namespace+"/", "default/") + words.And(parts) +
		words.Plural(len(parts), " with its data", ", one by one with their data")
	change.edit = func(objects []kinds.Object) []kinds.Object {
		for i, obj := range objects {
			if volume, is := obj.(*corev1.PersistentVolume); is && moved[volume.Name] != nil {
				objects[i] = moved[volume.Name]
			}
		}
		return objects
	}
	return []Change{change}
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
