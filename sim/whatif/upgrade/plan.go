package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/fixes"
)

// Plan is an upgrade by hand. Where machines are replaced, new nodes join first and the old ones are cordoned, so each pod moves once.
type Plan struct {
	Works bool `json:"works"` // every run got through its waves, and no harm lasted

	First    []*Change `json:"first"`
	NewNodes []string  `json:"newNodesLike"`
	Cordon   []Command `json:"cordon"`
	Waves    []Wave    `json:"waves"`
	Wait     []Command `json:"wait"` // after each wave
	Left     []Left    `json:"leftOut"`
	Pinned   []string  `json:"pinnedToPool"` // the workloads that run only in a pool of this name

	Tried      Result   `json:"tried"`
	Limits     []string `json:"limits"`               // as in the Report, for the plan
	ByProvider *Result  `json:"providerAfterChanges"` // its own upgrade after First; nil if that cannot be enough
}

// Left is a node that the plan does not upgrade.
type Left struct {
	Node string `json:"node"`
	Why  string `json:"why"`
}

// planner improves a plan from what its runs show.
type planner struct {
	*rehearsal
	pods    map[measure.Ref][]*corev1.Pod // of the workloads that have one in the pool
	budgets map[measure.Ref][]*policyv1.PodDisruptionBudget
	on      map[string]map[measure.Ref]int // the pods that a drain evicts, by node

	width           int                  // the most nodes in a wave
	left            map[string]string    // nodes, with why
	extra           map[string]int       // how many more nodes like each are needed
	guarded, single map[measure.Ref]bool // the workloads that get a budget, and those for whose second pod there is no room
}

const (
	mostRounds = 16 // of improving a plan
	mostExtra  = 2  // nodes for the pods of one; pods that were Pending before may fill the first
)

// plan returns the best plan that it finds, after playing it with every seed.
func (r *rehearsal) plan(ctx context.Context) (*Plan, error) {
	p := r.planner()
	for round := 1; ; round++ {
		plan := p.draft()
		if len(plan.Waves) == 0 {
			return plan, nil
		}
		trial, waveAt := p.trial(plan)
		improved := false
		err := r.play(ctx, fmt.Sprintf("plan %d", round), trial, func(rec *sim.Recording, o *whatif.Outcome) bool {
			o.Lost = slices.DeleteFunc(o.Lost, p.refilled)
			var run Result
			run.add(rec, o, false)
			plan.Tried.add(rec, o, false)
			stuck := slices.IndexFunc(rec.Steps, func(s sim.StepResult) bool { return !s.Over || s.Err != nil })
			improved = round < mostRounds && p.improve(plan, &run, stuck, waveAt)
			return !improved
		})
		if err != nil {
			return nil, err
		}
		if !improved {
			plan.Limits = plan.Tried.limits.Sentences()
			return plan, p.conclude(ctx, plan)
		}
	}
}

func (r *rehearsal) planner() *planner {
	p := &planner{rehearsal: r, pods: map[measure.Ref][]*corev1.Pod{}, budgets: map[measure.Ref][]*policyv1.PodDisruptionBudget{},
		on: map[string]map[measure.Ref]int{}, width: cmp.Or(r.Wave, (len(r.Pool.Nodes)+2)/3), left: map[string]string{}, extra: map[string]int{},
		guarded: map[measure.Ref]bool{}, single: map[measure.Ref]bool{}}
	for _, node := range r.Pool.Nodes {
		if p.on[node.Name] = map[measure.Ref]int{}; !condition.NodeReady(node) {
			p.left[node.Name] = "it is not Ready, so its pods would never end; repair or delete it"
		}
	}
	for pod := range store.All[*corev1.Pod](r.before) {
		of := measure.OwnerOf(pod, r.before)
		if condition.PodTerminal(pod) || of.Kind == "DaemonSet" || static(of, r.before) {
			continue
		}
		if p.pods[of] = append(p.pods[of], pod); p.on[pod.Spec.NodeName] != nil {
			p.on[pod.Spec.NodeName][of]++
		}
	}
	for _, of := range p.moved() {
		p.budgets[of] = whatif.Covering(r.before, p.pods[of]...)
	}
	for _, v := range r.lost {
		if why := p.keeps(v); why != "" {
			p.left[v.Node] = why
		}
	}
	return p
}

// keeps returns why the plan must not give up a local volume, or "" if it may. No dump shows whether other pods have copies of its data.
func (p *planner) keeps(v LocalVolume) string {
	var of measure.Ref
	if pod := p.userOf(v); pod != nil {
		of = measure.OwnerOf(pod, p.before)
	}
	switch {
	case of.Kind != "StatefulSet" || p.workloads[of].Before.Ready < 2:
		return "the data of " + v.Claim + " is only there; copy it elsewhere first"
	case p.on[v.Node][of] > 1:
		return "it has the data of several pods of " + nameOf(of) + ", which may be all copies; move one first"
	case !slices.Contains(p.Refills, nameOf(of)):
		return fmt.Sprintf("it has the data of %s; if that set fills an empty volume from its other pods, add --refills %s", v.Claim, nameOf(of))
	}
	return ""
}

// refilled reports whether the user has said that a pod gets some data back from the other pods of its set.
func (p *planner) refilled(l whatif.Loss) bool {
	return l.Kind == measure.NotKept && slices.Contains(p.Refills, nameOf(l.Of)) && p.workloads[l.Of].Before.Ready > p.on[l.Node][l.Of]
}

// spare leaves out the nodes whose drain has lost data, and reports whether there are any.
func (p *planner) spare(run *Result) (found bool) {
	for _, l := range run.Lost {
		if p.on[l.Node] != nil && p.left[l.Node] == "" {
			p.left[l.Node], found = "if it is drained, "+l.String()+"; save that data first", true
		}
	}
	return found
}

// nodes returns the nodes that the plan upgrades.
func (p *planner) nodes() []*corev1.Node {
	return slices.DeleteFunc(slices.Clone(p.Pool.Nodes), func(n *corev1.Node) bool { return p.left[n.Name] != "" })
}

// moved returns the workloads with pods on these nodes.
func (p *planner) moved() []measure.Ref {
	all := map[measure.Ref]int{}
	for _, node := range p.nodes() {
		maps.Copy(all, p.on[node.Name])
	}
	return slices.SortedFunc(maps.Keys(all), func(a, b measure.Ref) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
}

func (p *planner) draft() *Plan {
	plan := &Plan{First: p.changes(), Waves: p.waves(), Wait: p.waits()}
	for _, node := range p.Pool.Nodes {
		if why := p.left[node.Name]; why != "" {
			plan.Left = append(plan.Left, Left{node.Name, why})
			continue
		}
		plan.NewNodes = append(plan.NewNodes, slices.Repeat([]string{node.Name}, p.extra[node.Name])...)
		if !p.Provider.inPlace() {
			plan.NewNodes = append(plan.NewNodes, node.Name)
		}
	}
	if p.Provider.inPlace() || len(plan.Waves) == 0 {
		return plan
	}
	plan.Cordon = p.commands(kubecmd.Nodes(namesOf(p.nodes())...).Cordon())
	for _, of := range p.moved() {
		if p.pinned(p.pods[of][0]) {
			plan.Pinned = append(plan.Pinned, nameOf(of))
		}
	}
	return plan
}

// pinned reports whether a pod would not run in a pool that is like this one but for the provider's label with its name.
func (p *planner) pinned(pod *corev1.Pod) bool {
	key, node := p.Provider.PoolLabel, p.Pool.Nodes[0]
	if a := pod.Spec.Affinity; a != nil && a.NodeAffinity != nil && a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		other, required := pv.Renamed(node, node.Name), a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution
		if delete(other.Labels, key); pv.MatchesNode(required, node) && !pv.MatchesNode(required, other) {
			return true
		}
	}
	return pod.Spec.NodeSelector[key] != ""
}

// improve changes what the next draft is made from, and reports whether it found something. stuck is the first step that failed, or -1.
func (p *planner) improve(plan *Plan, run *Result, stuck int, waveAt []int) (improved bool) {
	if p.spare(run) {
		return true
	}
	at := 0
	for _, c := range plan.First {
		if at += len(c.Commands); stuck >= 0 && stuck < at {
			p.single[c.doubles] = true
			return c.doubles != measure.Ref{}
		}
	}
	avoidable := false
	for _, o := range run.Outages {
		if of := o.of.Ref; o.Because == "" && !o.Lasts {
			if avoidable = true; !p.hasBudget(of) && fixes.ControllerOf(of, p.before) != nil {
				p.guarded[of], improved = true, true
			}
		}
	}
	waves := plan.Waves
	if begun, exact := slices.BinarySearch(waveAt, stuck); exact {
		waves = waves[:begun+1]
	} else if stuck >= 0 {
		waves = waves[:begun]
	}
	widest := len(slices.MaxFunc(plan.Waves, func(a, b Wave) int { return len(a.Nodes) - len(b.Nodes) }).Nodes)
	switch {
	case improved:
	case widest > 1 && (avoidable || p.Provider.inPlace() && !run.recovers()):
		p.width, improved = widest/2, true
	case len(waves) > 0:
		improved = p.giveWay(waves, run)
	}
	return improved
}

// giveWay adds a node for each pod that fits nowhere. If that was tried, or the trouble is another, it leaves the node out.
func (p *planner) giveWay(waves []Wave, run *Result) (improved bool) {
	seen := map[string]bool{}
	blame := func(node, why string, roomHelps bool) {
		if seen[node] || p.on[node] == nil {
			return
		}
		if seen[node], improved = true, true; roomHelps && p.extra[node] < mostExtra {
			p.extra[node]++
		} else {
			p.left[node] = why
		}
	}
	for _, pending := range run.Pending {
		blame(p.origin(waves, pending.of), "a pod of "+nameOf(pending.of)+" would find no other node: "+pending.Message, true)
	}
	if improved { // the rest may follow from that
		return true
	}
	for _, o := range run.Outages {
		if o.Lasts && o.Because == "" {
			blame(p.origin(waves, o.of.Ref), "a pod of "+o.Workload+" would not become Ready again"+p.hint(o.of.Ref), false)
		}
	}
	if improved {
		return true
	}
	for _, b := range run.Blocks {
		blame(b.Node, b.cause(), false)
	}
	return improved
}

// hint returns the words that point to what may keep a set's pod from coming back, or "".
func (p *planner) hint(of measure.Ref) string {
	switch set, there := store.Get[*appsv1.StatefulSet](p.before, of.Namespace, of.Name); {
	case !there || of.Kind != "StatefulSet":
	case slices.ContainsFunc(p.pods[of], func(pod *corev1.Pod) bool {
		return pod.Labels[appsv1.StatefulSetRevisionLabel] != set.Status.UpdateRevision
	}):
		return "; it may come back with the set's new revision, so finish or undo that rollout first"
	case set.Spec.PodManagementPolicy != appsv1.ParallelPodManagement && p.workloads[of].Before.Ready < p.workloads[of].Wants:
		return "; the set creates its pods in order, so repair those that are not Ready first"
	}
	return ""
}

// origin returns the node from which a workload's pod was last evicted. In place, it may have got there only during the upgrade.
func (p *planner) origin(waves []Wave, of measure.Ref) string {
	for _, w := range slices.Backward(waves) {
		if at := slices.IndexFunc(w.Nodes, func(node string) bool { return p.on[node][of] > 0 }); at >= 0 {
			return w.Nodes[at]
		}
	}
	return waves[len(waves)-1].Nodes[0]
}

// conclude judges the plan, and tries whether its changes alone let the provider get through.
func (p *planner) conclude(ctx context.Context, plan *Plan) error {
	if plan.Works = plan.Tried.recovers(); len(plan.First) == 0 || len(p.lost)+len(plan.Left) > 0 {
		return nil
	}
	plan.ByProvider = &Result{}
	return p.play(ctx, "the upgrade after the changes", p.byProvider(plan.First), func(rec *sim.Recording, o *whatif.Outcome) bool {
		plan.ByProvider.add(rec, o, p.step.Then == "delete")
		return plan.ByProvider.recovers()
	})
}
