package schedule

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine"
)

// The bounds of random schedules. A healed world must recover within Patience, which is longer than the slowest timers of Kubernetes: six
// minutes until a volume is force-detached, and five for evictions and back-offs.
const (
	mostSteps   = 6
	longestGap  = 20 * time.Second
	longestLast = time.Minute
	Patience    = 15 * time.Minute
	horizon     = 45 * time.Minute
)

// Generator draws schedules of faults for a scenario. It has the possible targets.
type Generator struct {
	base    *scenarios.Scenario
	settled *scenarios.Expr
	kinds   []scenarios.ActionKind
	targets map[string][]string // by type of field
	choices []command           // the possible kubectl commands
	left    []string            // expectations that speak of the scenario's own steps: see Leave

	clusters []*Generator // in a scenario with several: of those with pods
	whole    *Generator   // … and of whole clusters and links; nil if no such fault is wanted
}

// settled is the condition that starts a schedule of faults: all pods are ready.
const settled = "sets.all(s, s.readyReplicas == s.replicas)"

func newGenerator(base *scenarios.Scenario, faults []string, pods ...string) (*Generator, error) {
	several, text := len(base.Clusters) > 1, settled
	if several {
		text = settledEverywhere
	}
	condition, err := condition.New(text)
	if err != nil {
		return nil, err
	}
	g := clusterGenerator(base, condition, faults, pods...)
	if several {
		g.addClusters(faults)
	}
	return g, nil
}

// clusterGenerator returns the generator for the cluster that a scenario shows. pods are targets besides those of its StatefulSets.
func clusterGenerator(base *scenarios.Scenario, settled *scenarios.Expr, faults []string, pods ...string) *Generator {
	g := &Generator{base: base, settled: settled, targets: map[string][]string{}}
	for _, kind := range scenarios.Actions() {
		if slices.Contains(faults, kind.Key) && (kind.Key != "timers" || len(g.groups()) > 0) {
			g.kinds = append(g.kinds, kind)
		}
	}
	g.collectTargets(slices.Clone(pods))
	if slices.Contains(faults, kubectlSteps) {
		g.choices = commands(base, g.named())
	}
	return g
}

// collectTargets collects the valid targets for the fields of faults in this scenario.
func (g *Generator) collectTargets(pods []string) {
	var machines, places []string
	for set := range lang.Initial[*appsv1.StatefulSet](g.base) {
		name := within(g.base, set) + set.Name
		for i := range identity.Replicas(set) {
			pods = append(pods, within(g.base, set)+identity.PodName(set, identity.Start(set)+i))
		}
		if runs := g.base.Runs.Of(set); runs.Leads() {
			pods = append(pods, "the primary of "+name, "a replica of "+name, "the pods of "+name)
			machines = append(machines, "the node of the primary of "+name, "the nodes of "+name)
			places = append(places, "the primary of "+name)
		} else if runs.Stores() {
			pods, machines = append(pods, "the pods of "+name), append(machines, "the nodes of "+name)
		}
	}
	zones := map[string]bool{}
	for _, n := range g.base.Cluster.Nodes {
		machines = append(machines, "node "+n.Name)
		if n.Zone != "" && !zones[n.Zone] {
			zones[n.Zone] = true
			machines = append(machines, "zone "+n.Zone)
		}
	}
	for _, c := range g.base.Clients {
		places = append(places, "client "+c.Name)
	}
	g.targets["pods"], g.targets["machines"] = pods, machines
	g.targets["places"] = slices.Concat(places, machines, pods, []string{"the control plane"})
}

// within returns what goes before the name of a set or of its pod. A real cluster may have the same name in other namespaces.
func within(s *scenarios.Scenario, set *appsv1.StatefulSet) string {
	if s.From == nil {
		return ""
	}
	return set.Namespace + "/"
}

// zones returns the zones of the cluster.
func (g *Generator) zones() (names []string) {
	for _, n := range g.base.Cluster.Nodes {
		if !slices.Contains(names, n.Zone) {
			names = append(names, n.Zone)
		}
	}
	return names
}

// groups returns the sets whose pods run raft.
func (g *Generator) groups() (sets []string) {
	for set := range lang.Initial[*appsv1.StatefulSet](g.base) {
		if g.base.Runs.Of(set).Kind == scenarios.Raft {
			sets = append(sets, within(g.base, set)+set.Name)
		}
	}
	return sets
}

// Draw returns the scenario of a seed: the base without its steps and the expectations on them, plus a schedule of faults that are all
// healed, after which the world must recover.
func (g *Generator) Draw(seed uint64) *scenarios.Scenario {
	dice := &drawer{engine.NewDice(seed)}
	drawn := g.Calm()
	after, taken := time.Duration(0), false
	for i := range 1 + dice.below("steps", mostSteps) {
		if taken && !g.harmsOtherwise() {
			break
		}
		after += dice.duration("gap", time.Millisecond, longestGap)
		step := g.anywhere(dice, taken)
		step.Name, step.After = fmt.Sprintf("f%d", i+1), after
		taken = taken || takesPods(step.Do)
		drawn.Steps = append(drawn.Steps, step)
	}
	drawn.Steps = append(drawn.Steps, g.undoing(drawn.Steps)...)
	return drawn
}

// steady returns the clients for a search: they run all the time, with a low rate to make runs faster.
func steady(clients []scenarios.Client) []scenarios.Client {
	const pace = 1 // operations per second
	clients = slices.Clone(clients)
	for i := range clients {
		clients[i].From, clients[i].Until, clients[i].Rate = 0, 0, min(clients[i].Rate, pace)
	}
	return clients
}

// unhurried returns the processes for a search.
func unhurried(runs map[string]scenarios.Process) map[string]scenarios.Process {
	runs = maps.Clone(runs)
	for set, is := range runs {
		runs[set] = is.Unhurried()
	}
	return runs
}

// step draws a fault, or a command unless earlier steps already remove pods. A step without a target at run time is skipped.
//
// If the pods of a database are Ready only with a majority, and its set is OrderedReady, it may not recover after it loses several pods at
// once: the first pod does not become Ready without the others, and those are not created before it is. This is a well-known mistake in the
// manifest, not a bug to find.
func (g *Generator) step(dice *drawer, taken bool) scenarios.Step {
	step := scenarios.Step{When: g.settled, Optional: true}
	possible := slices.DeleteFunc(slices.Clone(forms), func(form string) bool {
		return !slices.ContainsFunc(g.choices, func(c command) bool { return c.form == form })
	})
	known := len(g.kinds) + len(possible)
	for {
		kind := dice.below("kind", known)
		if kind >= len(g.kinds) {
			step.Do, step.For = kubectlLine(g.command(dice, possible[kind-len(g.kinds)]).line), 0
		} else {
			step.Do, step.For = g.action(dice, g.kinds[kind]), 0
			if g.kinds[kind].Lasts {
				step.For = dice.duration("for", 500*time.Millisecond, longestLast)
			}
		}
		if !taken || !takesPods(step.Do) {
			return step
		}
	}
}

// harmsOtherwise reports whether any fault can be drawn that removes no pods.
func (g *Generator) harmsOtherwise() bool {
	return slices.ContainsFunc(g.kinds, func(k scenarios.ActionKind) bool { return k.Key != "evict" }) &&
		!slices.ContainsFunc(g.clusters, func(own *Generator) bool { return !own.harmsOtherwise() })
}

// takesPods reports whether an action removes pods, so that they must be recreated.
func takesPods(do scenarios.Action) bool {
	_, command := do.(scenarios.Kubectl)
	_, evicts := do.(scenarios.Evict)
	return command || evicts
}

// named returns the pods that a command can name.
func (g *Generator) named() []string {
	return slices.DeleteFunc(slices.Clone(g.targets["pods"]), func(t string) bool { return strings.Contains(t, " ") })
}

// action draws the fields of an action: all required ones, and each optional one with a probability of one half.
func (g *Generator) action(dice *drawer, kind scenarios.ActionKind) scenarios.Action {
	for {
		values := map[string]string{}
		for _, f := range kind.Fields {
			if f.Required || f.Type == "places" && f.Key == "to" || f.Type != "container" && f.Key != "except" && dice.below("has "+f.Key, 2) == 0 {
				values[f.Key] = g.field(dice, kind.Key, f)
			}
		}
		if a, err := kind.Make(values); err == nil {
			return a
		}
	}
}

// field draws the value of a field as text.
func (g *Generator) field(dice *drawer, key string, f scenarios.Field) string {
	switch f.Type {
	case "pods", "machines", "places":
		return dice.oneOf("target", g.targets[f.Type])
	case "set":
		return dice.oneOf("set", g.groups())
	case "component":
		return dice.oneOf("component", slices.DeleteFunc(scenarios.Components(), func(name string) bool { return name == scenarios.SnapshotController }))
	case "duration":
		return dice.duration("by", 10*time.Millisecond, longestLast/2).String()
	case "probability":
		return dice.oneOf("probability", []string{"0.01", "0.1", "0.5"})
	case "bytes":
		return dice.oneOf("bytes", []string{"2000", "20000", "200000"})
	case "number":
		return strconv.Itoa(1 + dice.below("number", 4))
	case "boolean":
		return strconv.FormatBool(dice.below("boolean", 2) == 0)
	}
	switch {
	case key == "joinNode":
		return map[string]string{"name": dice.oneOf("new node", []string{"extra-1", "extra-2", "extra-3"}), "zone": dice.oneOf("zone", g.zones()),
			"labels": "extra=true", "taints": "extra=true:NoSchedule"}[f.Key]
	case key == "disk" && f.Key == "fault":
		return dice.oneOf("fault", []string{"full", "readOnly", "slow"}) // the others violate raft's assumptions
	case key == "storage" && f.Key == "operation":
		return dice.oneOf("word", []string{"attach", "detach", "provision"}) // a drawn scenario takes no snapshots, and another word would change what each seed draws
	case len(f.OneOf) > 0:
		return dice.oneOf("word", f.OneOf)
	}
	return "*"
}

// drawer draws from the dice of a seed.
type drawer struct{ dice *engine.Dice }

// below draws a number from 0 to n-1.
func (d *drawer) below(purpose string, n int) int { return d.dice.Choose("explore", purpose, n) }

func (d *drawer) oneOf(purpose string, of []string) string { return of[d.below(purpose, len(of))] }

// duration draws from a range in whole milliseconds. All orders of magnitude have the same probability.
func (d *drawer) duration(purpose string, least, most time.Duration) time.Duration {
	for 2*least < most && d.below(purpose+" doubled", 5) > 0 {
		least *= 2
	}
	return (least + time.Duration(d.dice.Throw("explore", purpose)%uint64(least))).Round(time.Millisecond)
}
