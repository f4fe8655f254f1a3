package upgrade

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/whatif"
)

// Run is one of the runs of a rehearsal.
type Run struct {
	Of     string // what it plays
	Number int    // from 1
}

// Options say what to rehearse.
type Options struct {
	Pool     *Pool
	Provider *Provider
	Settings Settings
	Seed     uint64 // the first …
	Seeds    int    // … of so many

	NoPlan   bool
	Wave     int      // the most nodes in a wave of the plan; 0: a third of the pool
	Refills  []string // the StatefulSets, as namespace/name, whose pods fill an empty volume from the others
	Progress func(Run)
}

// Report is a rehearsal and its plan.
type Report struct {
	Cluster  string   `json:"cluster"`
	Pool     string   `json:"pool"`
	Nodes    []string `json:"nodes"`
	Provider string   `json:"provider"`
	Settings struct {
		AtATime int64   `json:"nodesAtATime"`
		Extra   int64   `json:"extraNodes"`
		Timeout Seconds `json:"drainTimeoutSeconds"`
		Soak    Seconds `json:"soakSeconds"`
		Forces  bool    `json:"forces"`
		Blocked int64   `json:"maxBlocked"`
	} `json:"settings"`
	Assumed []string `json:"assumed"`
	Sources []string `json:"sources"`

	Passed  bool             `json:"passed"`
	Doubts  []dumpfile.Doubt `json:"cannotTell"`
	Lost    []LocalVolume    `json:"lostVolumes"`
	Upgrade Result           `json:"upgrade"`
	Plan    *Plan            `json:"plan"` // nil if none is needed or wanted, and with doubts

	NotSimulated []string `json:"notSimulated"` // what acts in the cluster and may change the answer
	Limits       []string `json:"limits"`       // the situations of the upgrade that the models of the databases do not cover

	leftOut inventory.List // the entries behind Doubts and NotSimulated

	Bugs defect.List `json:"bugs,omitempty"` // the items that have no result

	provider *Provider
	pool     *Pool
	context  string // that the commands name
}

// LocalVolume is a bound volume that goes with its machine.
type LocalVolume struct {
	Node   string `json:"node"`
	Volume string `json:"volume"`
	Claim  string `json:"claim"`

	claim store.Key
}

// rehearsal is the work of Rehearse.
type rehearsal struct {
	Options
	dump      *lang.Dump
	base      *scenarios.Scenario
	step      scenarios.ReplaceNodes
	before    *store.View
	lost      []LocalVolume
	workloads map[measure.Ref]measure.Workload
}

// Rehearse plays the provider's upgrade. If that does harm, it makes a plan. The errors are those of Provider.Step and whatif.Play.
func Rehearse(ctx context.Context, d *lang.Dump, o Options) (*Report, error) {
	r := &rehearsal{Options: o, dump: d, workloads: map[measure.Ref]measure.Workload{}}
	err := r.check()
	if err != nil {
		return nil, err
	}
	r.lost = r.localVolumes()
	report := &Report{Cluster: d.Name, Pool: o.Pool.Name, Nodes: namesOf(o.Pool.Nodes), Provider: o.Provider.ID, Assumed: o.Provider.Assumed,
		Sources: o.Provider.Sources, Lost: r.lost, provider: o.Provider, pool: o.Pool, context: d.CommandContext()}
	inPool := map[store.Key]bool{}
	for pod := range lang.Dumped[*corev1.Pod](d) {
		inPool[store.KeyOf(pod)] = slices.Contains(report.Nodes, pod.Spec.NodeName)
	}
	about := inventory.Question{Pods: func(pod store.Key) bool { return inPool[pod] }, Changed: inPool, Evicts: true}
	report.leftOut = inventory.OfDump(d, about)
	report.Doubts = report.leftOut.Doubts()
	s, step := &report.Settings, r.step
	s.AtATime, s.Extra, s.Blocked = step.Surge+step.Unavailable, step.Surge+step.Spare, step.Blocked
	s.Timeout, s.Soak, s.Forces = Seconds(step.Timeout), Seconds(step.Soak), step.Then == "delete"
	r.base = scenario(d, o.Pool)
	add := func(rec *sim.Recording, outcome *whatif.Outcome) {
		if r.before == nil {
			r.before = rec.Frames[0].Store
			for _, w := range outcome.Workloads {
				r.workloads[w.Ref] = w
			}
			about.Pending = len(outcome.Pending) > 0
			report.leftOut.Add(inventory.OfOutsiders(rec, about)...)
			report.NotSimulated = report.leftOut.Outsiders().Strings()
		}
		report.Upgrade.add(rec, outcome, s.Forces)
	}
	for i := 0; i < r.Seeds && err == nil; i++ {
		err = report.Bugs.Isolate(fmt.Sprintf("upgrade with seed %d", r.Seed+uint64(i)), func() error {
			rec, outcome, err := r.playOnce(ctx, "the upgrade", r.byProvider(nil), i)
			if err == nil {
				add(rec, outcome)
			}
			return err
		})
	}
	if noResult := len(report.Bugs) > 0 && len(report.Bugs) == r.Seeds; noResult {
		return nil, &report.Bugs[0]
	}
	isSure := len(report.Doubts)+len(report.Bugs) == 0 // or else a plan might destroy data
	report.Limits = report.Upgrade.limits.Sentences()
	if report.Passed = isSure && !report.harms(); err != nil || report.Passed || !isSure || o.NoPlan {
		return report, err
	}
	return report, report.Bugs.Isolate("the plan", func() error {
		plan, err := r.plan(ctx)
		if err == nil { // a plan is printed only if all its trials have ended
			report.Plan = plan
		}
		return defect.Unexpected(ctx, err)
	})
}

func (r *Report) harms() bool { return !r.Upgrade.Harmless() || len(r.Lost) > 0 }

// check checks the options, and makes the provider's step.
func (r *rehearsal) check() (err error) {
	if r.step, err = r.Provider.Step(r.Pool, r.Settings); err != nil {
		return err
	}
	for _, name := range r.Refills {
		is := func(obj store.Object) bool {
			return store.KindOf(obj) == store.StatefulSet && obj.GetNamespace()+"/"+obj.GetName() == name
		}
		if !slices.ContainsFunc(r.dump.Objects, is) {
			return fmt.Errorf("--refills: %s has no StatefulSet %q: write NAMESPACE/NAME", r.dump.Name, name)
		}
	}
	r.step.Target = targetOf(namesOf(r.Pool.Nodes))
	return nil
}

func targetOf(nodes []string) lang.Target {
	t := lang.Target{Kind: lang.TargetUnion, Text: "node " + strings.Join(nodes, " and node ")}
	for _, name := range nodes {
		t.Among = append(t.Among, lang.Target{Kind: lang.TargetNode, Name: name, Text: "node " + name})
	}
	return t
}

// localVolumes returns the volumes that the upgrade destroys.
func (r *rehearsal) localVolumes() (all []LocalVolume) {
	if r.Provider.inPlace() {
		return nil
	}
	for _, node := range r.Pool.Nodes {
		for volume := range lang.Dumped[*corev1.PersistentVolume](r.dump) {
			if ref := volume.Spec.ClaimRef; ref != nil && volume.Status.Phase == corev1.VolumeBound && pv.TiedTo(volume, node) {
				claim := store.Key{Kind: store.PersistentVolumeClaim, Namespace: ref.Namespace, Name: ref.Name}
				all = append(all, LocalVolume{Node: node.Name, Volume: volume.Name, Claim: ref.Namespace + "/" + ref.Name, claim: claim})
			}
		}
	}
	return all
}

// play runs a trial with each seed, for as long as played returns true.
func (r *rehearsal) play(ctx context.Context, what string, t *try.Trial, played func(*sim.Recording, *whatif.Outcome) bool) error {
	for i := range r.Seeds {
		rec, o, err := r.playOnce(ctx, what, t, i)
		if err != nil || !played(rec, o) {
			return err
		}
	}
	return nil
}

// playOnce runs a trial with the i-th seed.
func (r *rehearsal) playOnce(ctx context.Context, what string, t *try.Trial, i int) (*sim.Recording, *whatif.Outcome, error) {
	// Each node, and each spare one, may use up its time; the run ends as soon as the cluster is at rest.
	limit := time.Duration(len(r.Pool.Nodes)+int(r.step.Spare)+1) * (r.step.Timeout + r.step.Soak + 2*patience)
	if r.Progress != nil {
		r.Progress(Run{Of: what, Number: i + 1})
	}
	rec, err := whatif.Run(ctx, t, whatif.Options{Seed: r.Seed + uint64(i), Limit: limit})
	if err != nil {
		return nil, nil, err
	}
	o := whatif.Read(rec)
	o.Lost = slices.DeleteFunc(o.Lost, func(l whatif.Loss) bool { // these are reported, and planned for, whether a run gets to them or not
		return slices.ContainsFunc(r.lost, func(v LocalVolume) bool { return l.Kind != measure.NotKept && v.Volume == l.Volume })
	})
	return rec, o, nil
}
