package ask

import (
	"cmp"
	"slices"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/whatif"
)

// Kind is what a fact says.
type Kind string

// The kinds.
const (
	DataLost     Kind = "data-lost"
	Fails        Kind = "fails"
	Blocked      Kind = "blocked"
	Down         Kind = "down"
	NoQuorum     Kind = "no-quorum"
	NoPrimary    Kind = "no-primary"
	StaysPending Kind = "pending"
	Short        Kind = "short" // it ends with fewer Ready pods, and not only for lack of nodes
	Drained      Kind = "drained"
	Recovers     Kind = "recovers" // its pods change, and it is not hurt
)

// order has the kinds as an answer lists them.
var order = []Kind{DataLost, Fails, Blocked, Down, NoQuorum, NoPrimary, StaysPending, Short, Drained, Recovers}

// Fact is something that happened in one or more runs. Its values are those of the first of these.
type Fact struct {
	Kind Kind
	Runs int
	Seed uint64

	Step     int              // with Fails, Blocked and Drained
	Err      error            // with Fails; nil if the command never began
	Drain    whatif.Drain     // with Blocked, which has the blockers of one workload, and Drained
	Workload measure.Workload // with all others; only its Ref with Blocked and DataLost
	Span     measure.Span     // with Down, NoQuorum and NoPrimary
	Pending  []whatif.Pending // with StaysPending
	Unready  []whatif.Unready // with Short, and with a Down that lasts
	Loss     whatif.Loss      // with DataLost
}

// same reports whether two runs have the same fact. The pods of a Deployment have other names in each, so a workload stands for its pods.
func (f *Fact) same(o *Fact) bool {
	if f.Kind == DataLost {
		return f.Loss == o.Loss
	}
	return f.Kind == o.Kind && f.Workload.Ref == o.Workload.Ref && f.Step == o.Step && f.Drain.Node == o.Drain.Node && f.Span.Lasts == o.Span.Lasts
}

// add adds the facts of a run.
func (f *Forecast) add(o *whatif.Outcome, seed uint64) {
	f.Hurts = f.Hurts || o.Hurts()
	for _, fact := range factsOf(o) {
		at := slices.IndexFunc(f.Facts, func(known Fact) bool { return known.same(&fact) })
		if at < 0 {
			fact.Seed, at = seed, len(f.Facts)
			f.Facts = append(f.Facts, fact)
		}
		f.Facts[at].Runs++
	}
}

func (f *Forecast) sort() {
	rank := func(f *Fact) int {
		if f.Span.Lasts {
			return 2*slices.Index(order, f.Kind) - 1
		}
		return 2 * slices.Index(order, f.Kind)
	}
	slices.SortStableFunc(f.Facts, func(a, b Fact) int { return cmp.Or(cmp.Compare(rank(&a), rank(&b)), cmp.Compare(b.Runs, a.Runs)) })
}

func factsOf(o *whatif.Outcome) (all []Fact) {
	for _, l := range o.Lost {
		all = append(all, Fact{Kind: DataLost, Workload: measure.Workload{Ref: l.Of}, Loss: l})
	}
	for _, failed := range o.Failed {
		all = append(all, Fact{Kind: Fails, Step: failed.Step, Err: failed.Err})
	}
	for _, d := range o.Drains {
		all = append(all, factsOfDrain(d)...)
	}
	for _, w := range o.Workloads {
		if !w.Touched {
			continue
		}
		known := len(all)
		pending := record.Only(o.Pending, func(p whatif.Pending) bool { return p.Of == w.Ref })
		unready := record.Only(o.Unready, func(p whatif.Unready) bool { return p.Of == w.Ref })
		if w.Hurt() {
			for _, f := range []Fact{{Kind: Down, Span: w.Down}, {Kind: NoQuorum, Span: w.NoMajority}, {Kind: NoPrimary, Span: w.NoPrimary}} {
				if f.Workload = w; f.Span.Caused() {
					if f.Kind == Down && f.Span.Lasts {
						f.Unready = unready
					}
					all = append(all, f)
				}
			}
		}
		if len(pending) > 0 {
			all = append(all, Fact{Kind: StaysPending, Workload: w, Pending: pending})
		}
		explained := w.Down.Lasts && w.Down.Caused() // that it is down says all
		if w.Hurt() && (w.Short() > len(pending) || w.Stalled > 0) && !explained {
			all = append(all, Fact{Kind: Short, Workload: w, Unready: unready})
		}
		lost := slices.ContainsFunc(o.Lost, func(l whatif.Loss) bool { return l.Of == w.Ref })
		if len(all) == known && !lost && w.Kind != "DaemonSet" {
			all = append(all, Fact{Kind: Recovers, Workload: w})
		}
	}
	return all
}

func factsOfDrain(d whatif.Drain) (all []Fact) {
	switch {
	case d.Finished:
		return []Fact{{Kind: Drained, Step: d.Step, Drain: d}}
	case len(d.Blockers) == 0:
		return []Fact{{Kind: Blocked, Step: d.Step, Drain: d}}
	}
	for _, b := range d.Blockers {
		if !slices.ContainsFunc(all, func(f Fact) bool { return f.Workload.Ref == b.Of }) {
			f := Fact{Kind: Blocked, Step: d.Step, Drain: d, Workload: measure.Workload{Ref: b.Of}}
			f.Drain.Blockers = record.Only(d.Blockers, func(other whatif.Blocker) bool { return other.Of == b.Of })
			all = append(all, f)
		}
	}
	return all
}

// evicts reports whether a step asks the API server for evictions.
func evicts(steps []scenarios.Step) bool {
	return slices.ContainsFunc(steps, func(s scenarios.Step) bool {
		command, _ := s.Do.(scenarios.Kubectl)
		drain, drains := command.Do.(cmdline.Drain)
		_, evicts := command.Do.(cmdline.Evict)
		switch s.Do.(type) {
		case lang.Evict, lang.ReplaceNodes, lang.Reclaim:
			return true
		}
		return evicts || drains && !drain.DisableEviction
	})
}
