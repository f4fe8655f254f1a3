package failures

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/limits"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/harm"
	"statefulsim/sim/whatif/workloads"
)

// These times are assumptions, and the outputs state them.
const (
	// givenUp is when somebody marks a lost node as out of service. Kubernetes does not replace the pod of a StatefulSet before.
	givenUp = 10 * time.Minute
	// patience is for how long a drain tries.
	patience = 10 * time.Minute
)

// Row is what one failure does.
type Row struct {
	Plan   string `json:"plan"` // the same in all rows of a table
	Number int    `json:"number"`
	Of     int    `json:"of"`
	Failure
	Harms   []harm.Harm `json:"harms"`
	Depends []string    `json:"depends,omitempty"` // what acts on these pods and is not simulated
	Caveats []string    `json:"caveats,omitempty"` // the names of those that a PASS has to mention
	Limits  []Limit     `json:"limits,omitempty"`
	Cluster *Cluster    `json:"cluster,omitempty"` // in the first row

	Bugs     defect.List `json:"bugs,omitempty"` // of the trials of fixes, or else see unplayed
	unplayed bool        // a bug has ended the failure itself, so the row is no result
}

// Limit is a situation that the model of a database does not cover.
type Limit struct {
	Database  string           `json:"database"`
	Situation limits.Situation `json:"situation"`
	Says      string           `json:"says"`    // in full sentences
	In        Failure          `json:"failure"` // the first that has led to it
}

// Cluster is what the table says of the cluster as it is.
type Cluster struct {
	Name      string           `json:"name"`
	Taken     time.Time        `json:"taken"`
	Seed      uint64           `json:"seed"`
	Nodes     []Node           `json:"nodes"`
	Databases []string         `json:"databases"` // "data/etcd (etcd)"
	Agreement string           `json:"agreement"`
	Lacks     []string         `json:"lacks"` // the kinds that the dump should have
	Doubts    []dumpfile.Doubt `json:"cannotTell"`
	Caveats   []string         `json:"caveats,omitempty"` // as in a Row
	Broken    []Broken         `json:"broken"`
	Stranded  []harm.Harm      `json:"stranded,omitempty"`
}

// Node is a node of the cluster.
type Node struct {
	Name  string `json:"name"`
	Zone  string `json:"zone"`
	Ready bool   `json:"ready"`
}

// Broken is a node that is not Ready, or a workload that stays short of pods if nothing more happens.
type Broken struct {
	Of       harm.Subject `json:"of"`
	Ready    int          `json:"ready"`
	Wants    int          `json:"wants"`
	Message  string       `json:"scheduler,omitempty"`
	Accepted string       `json:"accepted,omitempty"`
}

// Play plays the failure with this number, and tries changes against its harm. The error is a *defect.Bug for
// Failed, or one of whatif.Play that ends the table.
func (p *Plan) Play(ctx context.Context, number int) (row Row, err error) {
	err = defect.Guard(p.Failures[number].item(), func() (err error) {
		if row, err = p.play(ctx, number); row.Kind == Nothing { // this run shows whether the dump can be used
			return err
		}
		return defect.Unexpected(ctx, err)
	})
	return row, err
}

// Failed returns the row of a failure that a bug has ended.
func (p *Plan) Failed(number int, bug defect.Bug) Row {
	row := p.row(number)
	bug.Item = row.item()
	row.Bugs, row.unplayed = defect.List{bug}, true
	if row.Kind == Nothing {
		row.Cluster = p.cluster(&sim.Recording{}, &whatif.Outcome{Pods: &measure.Pods{}})
	}
	return row
}

func (p *Plan) row(number int) Row {
	return Row{Plan: p.id, Number: number, Of: len(p.Failures), Failure: p.Failures[number]}
}

// item names the failure in a list of bugs.
func (f Failure) item() string {
	if f.Kind == Nothing {
		return "the cluster without a failure"
	}
	return string(f.Kind) + " " + f.Target
}

func (p *Plan) play(ctx context.Context, number int) (Row, error) {
	row := p.row(number)
	rec, o, err := p.run(ctx, row.Failure, nil)
	if err != nil {
		return row, err
	}
	if row.Harms = p.harms(row.Failure, rec, o); row.Kind == Nothing {
		row.Cluster = p.cluster(rec, o)
		return row, nil
	}
	row.note(slices.Concat(inventory.OfSituations(rec), inventory.OfOutsiders(rec, inventory.Question{
		Pods: func(pod store.Key) bool { return o.Changed[pod] }, Changed: o.Changed,
		Pending: len(o.Pending) > 0, Evicts: row.Kind == Drain,
	})))
	again := func(changes []harm.Change) ([]harm.Harm, error) {
		rec, o, err := p.run(ctx, row.Failure, changes)
		if errors.Is(err, harm.ErrEndless) {
			return nil, err
		}
		if err != nil {
			return nil, defect.Unexpected(ctx, err)
		}
		return p.harms(row.Failure, rec, o), nil
	}
	row.Bugs, err = harm.Mend(row.item(), row.Harms, again)
	return row, err
}

// run plays a failure after some changes.
func (p *Plan) run(ctx context.Context, f Failure, changes []harm.Change) (*sim.Recording, *whatif.Outcome, error) {
	rec, o, err := p.runOnce(ctx, f, changes, !p.options.full)
	if err == nil && !p.options.full && doubtsShortcuts(o) {
		return p.runOnce(ctx, f, changes, false)
	}
	return rec, o, err
}

// runOnce is run with or without shortcuts, with which only the nodes and databases run that the failure reaches.
func (p *Plan) runOnce(ctx context.Context, f Failure, changes []harm.Change, shortcuts bool) (*sim.Recording, *whatif.Outcome, error) {
	trial := try.New(p.base, whatif.Asked)
	harm.Apply(trial, changes)
	s, first := trial.Scenario, len(trial.Scenario.Steps)
	options := whatif.Options{Seed: p.options.Seed}
	if shortcuts {
		workloads.Assign(s, p.databases, p.reached(f))
		options.Asleep = p.sleepers(f, s.Runs)
	} else {
		workloads.Assign(s, p.databases, nil)
	}
	rec, err := whatif.Run(ctx, trial.Then(p.steps(f)...), options)
	if err != nil {
		return nil, nil, fmt.Errorf("%s %s: %w", f.Kind, f.Target, err)
	}
	if first > 0 && !rec.Steps[first].Began {
		return nil, nil, harm.ErrEndless
	}
	o := whatif.ReadWith(rec, p.databases, first)
	for _, failed := range o.Failed {
		if failed.Step == first && f.Kind != Drain { // else it would pass for a failure that does no harm
			return nil, nil, fmt.Errorf("%s %s could not be played: %v", f.Kind, f.Target, failed.Err)
		}
	}
	return rec, o, nil
}

// nodes returns those that a failure takes away.
func (p *Plan) nodes(f Failure) []string {
	switch f.Kind {
	case LoseZone:
		return p.zones[f.Target]
	case LoseNode, Drain:
		return []string{f.Target}
	}
	return nil
}

// podsHit returns the pods that a failure ends.
func (p *Plan) podsHit(f Failure) map[store.Key]bool {
	hit := map[store.Key]bool{}
	if namespace, name, is := strings.Cut(f.Target, "/"); is {
		hit[store.Key{Kind: store.Pod, Namespace: namespace, Name: name}] = true
	}
	for _, node := range p.nodes(f) {
		for pod := range store.PodsOn(p.view, node) {
			hit[store.KeyOf(pod)] = true
		}
	}
	return hit
}

// steps returns those of a failure. Their times count from its beginning.
func (p *Plan) steps(f Failure) []scenarios.Step {
	first := scenarios.Step{Name: string(f.Kind)}
	switch f.Kind {
	case Nothing:
		return nil
	case Restart:
		namespace, name, _ := strings.Cut(f.Target, "/")
		// A tried change to the template has replaced the pod already. That rollout shows whether its successor runs.
		first.Do = kubecmd.Named(store.Pod, namespace, name).Delete(kubecmd.NoWait, kubecmd.IfThere).Actions()[0]
	case Drain:
		drain := cmdline.Drain{Objects: cmdline.Objects(kubecmd.Nodes(f.Target)), GracePeriod: -1, Timeout: patience,
			IgnoreDaemonSets: true, DeleteEmptyDir: true, Force: true}
		line := fmt.Sprintf("drain %s --ignore-daemonsets --delete-emptydir-data --force --timeout=%v", f.Target, patience)
		first.Do = lang.Kubectl{Line: line, Do: drain}
	default:
		target := lang.Target{Kind: lang.TargetNode, Name: f.Target, Text: "node " + f.Target}
		if f.Kind == LoseZone {
			target.Kind, target.Text = lang.TargetZone, "zone "+f.Target
		}
		first.Do = lang.Crash{Target: target}
		return []scenarios.Step{first, {Name: "out-of-service", At: givenUp, Do: kubecmd.Nodes(p.nodes(f)...).OutOfService().Actions()[0]}}
	}
	return []scenarios.Step{first}
}

func (p *Plan) harms(f Failure, rec *sim.Recording, o *whatif.Outcome) []harm.Harm {
	failure := harm.Failure{Nodes: p.nodes(f)}
	if f.Kind == LoseZone {
		failure.Zone = f.Target
	}
	all := harm.Find(rec, o, failure, p.databases)
	if f.Kind == Restart { // the question is only whether it comes back
		all = slices.DeleteFunc(all, func(h harm.Harm) bool { return h.Cause.Kind.Exposes() })
	}
	return all
}

// cluster describes the cluster, from a run in which nothing happens.
func (p *Plan) cluster(rec *sim.Recording, o *whatif.Outcome) *Cluster {
	c := &Cluster{Name: p.base.From.Name, Taken: p.base.From.Taken.UTC(), Seed: p.options.Seed, Stranded: strandedVolumes(p.view)}
	if rec.Agreement != nil {
		c.Agreement = rec.Agreement.String()
	}
	covered := inventory.OfDump(p.base.From, inventory.Question{Pods: inventory.AllPods, Evicts: true})
	c.Doubts, c.Lacks = covered.Doubts(), covered.With(inventory.AbsentKind).Names()
	c.Caveats = covered.Caveats().Names()
	for _, db := range p.databases {
		c.Databases = append(c.Databases, fmt.Sprintf("%s (%s)", harm.Subject{Namespace: db.Namespace, Name: db.Name}, db.Software))
	}
	for node := range store.All[*corev1.Node](p.view) {
		if c.Nodes = append(c.Nodes, Node{node.Name, zoneOf(node), condition.NodeReady(node)}); !condition.NodeReady(node) {
			c.Broken = append(c.Broken, Broken{Of: harm.Subject{Kind: "Node", Name: node.Name}, Wants: 1})
		}
	}
	pending := slices.Concat(o.AlreadyPending, o.Pending)
	for _, w := range o.Workloads {
		if w.End.Ready >= w.Wants || w.Kind == "DaemonSet" {
			continue
		}
		b := Broken{Of: harm.Subject(w.Ref), Ready: w.End.Ready, Wants: w.Wants}
		if i := slices.IndexFunc(pending, func(p whatif.Pending) bool { return p.Of == w.Ref }); i >= 0 {
			b.Message = pending[i].Message
		}
		c.Broken = append(c.Broken, b)
	}
	return c
}

// note stores the inventory of a failure in the form that files of results have.
func (r *Row) note(covered inventory.List) {
	for _, gap := range covered.Gaps() {
		r.Limits = append(r.Limits, Limit{gap.Database, gap.Situation, gap.Cited(), r.Failure})
	}
	for _, e := range covered.Outsiders() {
		general := *e.Outsider
		general.Objects = nil // so that a table has each sentence once
		r.Depends = append(r.Depends, general.String())
		switch e.Reason.Weight() {
		case inventory.Open:
			says := "Not simulated: " + e.What() + "."
			r.Limits = append(r.Limits, Limit{general.Name, limits.Declared, says, r.Failure})
		case inventory.Caveat:
			r.Caveats = append(r.Caveats, e.What())
		}
	}
}
