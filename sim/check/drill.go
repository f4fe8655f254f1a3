package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// Drill is one kind of trouble. It is run once for each thing that it can hit.
type Drill struct {
	ID   string
	What string // what happens, as one clause
	Why  string // why it matters, as a sentence

	does   software.Trouble // to the members that it hits
	rolls  bool             // the next member ends as soon as the one before is Ready, here or in what the drill stands for
	hits   func(*Suite) []target
	lacks  string // why it hits nothing, if that can be, as a clause
	steps  func(*Suite, target) []step
	files  func(*Suite, target) files // nil: its commands apply none
	length time.Duration              // from the first step until the last fault is over or the last command has ended, at most
}

// target is what a run of a drill hits.
type target struct {
	name string     // for people: "mysql-0", "node-a-1 (mysql-0)"; "" if there is only one
	what string     // its name in a step
	set  *rules.Set // that it is, or belongs to; nil for what belongs to none
	pods []string   // those on it, if it is a node or a zone
	pair []string   // the nodes, if it is two
}

// run is one run of a drill.
type run struct {
	in               *Suite // the world in which it takes place
	drill            *Drill
	target, set      string   // for people
	what             string   // the name of the target in a step
	pair, pods       []string // see target
	steps            []step
	files            files
	clusters         string        // the key of the scenario, if the run names any
	at               time.Duration // when the drill begins
	length, patience time.Duration
	until            time.Duration // when it ends; 0: as soon as its result is clear
	watched          bool          // alerting rules are judged by it

	order     string                   // of events, if the steps force one, as a clause
	latencies map[string]time.Duration // by hop: those that this order needs
	early     time.Duration            // how far this order has moved the drill forward; the clients start as usual
}

// nodes are the names of the nodes that a run hits, if its drill is one that hits nodes.
func (r *run) nodes() []string {
	if r.pair != nil {
		return r.pair
	}
	return []string{r.what}
}

// starting is the drill in which nothing goes wrong. All others begin where it ends.
var starting = Drill{ID: "start", What: "everything is created in an empty cluster, with no faults",
	Why: "The other drills run only if all pods become Ready and all clients are served."}

func (d *Drill) runs(b *Suite) []run {
	var all []run
	for _, t := range d.hits(b) {
		r := run{in: b, drill: d, target: t.name, what: t.what, pair: t.pair, pods: t.pods, steps: d.steps(b, t), at: b.began, length: d.length,
			patience: b.base.patience() + b.base.operatorWait(d)}
		if d.files != nil {
			r.files = d.files(b, t)
		}
		if t.set == nil && b.base.standBy && len(b.base.Sets) == 1 {
			t.set = &b.base.Sets[0]
			r.target = cmp.Or(r.target, trace.Name(t.set.Namespace, t.set.Name))
		}
		if t.set != nil {
			r.set = trace.Name(t.set.Namespace, t.set.Name)
		}
		all = append(all, r)
	}
	return all
}

// chosen finds drills by their ids.
func chosen(ids []string) (found []*Drill, err error) {
	known := make([]string, len(drills))
	if slices.Contains(ids, starting.ID) { // it is always made
		ids = slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return id == starting.ID })
	}
	for i := range drills {
		known[i] = drills[i].ID
		if ids == nil {
			found = append(found, &drills[i])
		}
	}
	for _, id := range ids {
		i := slices.Index(known, id)
		if i < 0 {
			return nil, fmt.Errorf("there is no drill %s: %s", words.Quoted(id), words.DidYouMean(id, known))
		}
		found = append(found, &drills[i])
	}
	return found, nil
}

// mostMembers is how many pods of a set a drill hits.
const mostMembers = 3

// members are the pods of a set that drills hit one by one: all of a small one, or else the first, the middle and the last.
func members(s *rules.Set) []int {
	if s.Replicas > mostMembers {
		return []int{0, s.Replicas / 2, s.Replicas - 1}
	}
	all := make([]int, s.Replicas)
	for i := range all {
		all[i] = i
	}
	return all
}

// eachPod hits the pods.
func eachPod(b *Suite) (targets []target) {
	for i := range b.base.Sets {
		s := &b.base.Sets[i]
		for _, m := range members(s) {
			targets = append(targets, target{name: trace.Name(s.Namespace, s.Pod(m)), what: s.Pod(m), set: s})
		}
	}
	return targets
}

// eachDisk hits the pods that keep their data on a volume. A server does not notice that one is full which it does not use.
func eachDisk(b *Suite) (targets []target) {
	for _, t := range eachPod(b) {
		used := b.base.Outlives(t.set) && (!b.base.Forgets(t.set) || b.base.Deletes(t.set))
		if used && t.set.Stores() && (len(t.set.Spec.VolumeClaimTemplates) > 0 || t.set.Replicas == 1 && len(volumesOf(t.set)) > 0) {
			targets = append(targets, t)
		}
	}
	return targets
}

// eachNode hits the nodes of those pods, and eachZone their zones.
func eachNode(b *Suite) []target { return b.under(nodes) }
func eachZone(b *Suite) []target { return b.under(zones) }

// under lists the places in which the pods run that drills hit, each once, with the pods there. It adds a place whose loss costs a database in parts more.
func (b *Suite) under(d domain) (targets []target) {
	pods := map[string][]string{}
	for _, t := range eachPod(b) {
		at := d.of(b.places[t.set.Namespace+"/"+t.what])
		if pods[at] == nil {
			targets = append(targets, target{what: at})
		}
		pods[at] = append(pods[at], t.name)
	}
	for i := range b.layouts {
		l := &b.layouts[i]
		worst, cost := l.worst(d)
		if cost > 0 && !slices.ContainsFunc(targets, func(t target) bool { return l.stopped(l.in(d, t.what)) == cost }) {
			targets, pods[worst] = append(targets, target{what: worst}), l.in(d, worst)
		}
	}
	for i := range targets {
		t := &targets[i]
		t.pods = pods[t.what]
		t.name = t.what + " (" + strings.Join(t.pods, ", ") + ")"
	}
	return targets
}

// eachSet hits the sets that have pods, and eachLargeSet those that have several.
func eachSet(b *Suite) []target { return b.setsOf(1) }
func eachLargeSet(b *Suite) []target {
	return slices.DeleteFunc(b.setsOf(2), func(t target) bool { return !shrinks(t.set) })
}

func (b *Suite) setsOf(least int) (targets []target) {
	for i := range b.base.Sets {
		if s := &b.base.Sets[i]; s.Replicas >= least {
			targets = append(targets, target{name: trace.Name(s.Namespace, s.Name), what: s.Name, set: s})
		}
	}
	return targets
}

// everything is hit once.
func everything(*Suite) []target { return []target{{}} }

// noSpare is why withSpare hits nothing.
const noSpare = "the cluster has only one node, so the pods have nowhere to move"

// withSpare hits nothing in a cluster of one node.
func withSpare(hits func(*Suite) []target) func(*Suite) []target {
	return func(b *Suite) []target {
		if b.base.OneNode {
			return nil
		}
		return hits(b)
	}
}
