package harm

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
)

// Remedy is what came of the changes that were tried against a cause.
type Remedy struct {
	Changes []Change `json:"changes"` // together they remove the cause and lessen the harm; none if no change did
	Leaves  []Harm   `json:"leaves"`  // what the failure still does to the workload then
	InVain  []Change `json:"inVain"`  // these did not help

	Unfinished bool `json:"unfinished,omitempty"` // a bug in sim has ended the trials
}

// mostRounds limits the runs of Mend. One change may uncover another cause: with a looser budget, the evicted pod fits nowhere.
const mostRounds = 3

// mending is the search against one cause.
type mending struct {
	harm         *Harm
	first, left  []Harm // to its workload, without changes and with those that are kept
	kept, inVain []Change
	trying       *Change
	against      Cause
	best         *Remedy
}

// Mend tries the changes of the harm of one failure, and sets each Remedy. play repeats the failure after some changes. A bug ends only
// the trials that share its run. The error is another one of play.
//
// Workloads share their runs, so the number of runs does not grow with the harm. The causes of one workload do not, or each would be credited
// with the changes against the others. Those that begin with new nodes are apart too, since these help every workload.
func Mend(failure string, harms []Harm, play func([]Change) ([]Harm, error)) (bugs defect.List, err error) {
	var batches [][]*mending
	addsNodes := func(m *mending) bool { return m.harm.Changes[0].Kind == AddNodes }
	for i := range harms {
		h := &harms[i]
		if len(h.Changes) == 0 {
			continue
		}
		m := &mending{harm: h, first: to(h.Cause.Of, harms), left: to(h.Cause.Of, harms)}
		clashes := func(o *mending) bool { return o.harm.Cause.Of == h.Cause.Of || addsNodes(o) != addsNodes(m) }
		at := slices.IndexFunc(batches, func(batch []*mending) bool { return !slices.ContainsFunc(batch, clashes) })
		if at < 0 {
			at, batches = len(batches), append(batches, nil)
		}
		batches[at] = append(batches[at], m)
	}
	for _, batch := range batches {
		if err := bugs.Isolate("fixes for "+failure, func() error { return search(batch, play) }); err != nil {
			return bugs, err
		}
		for _, m := range batch {
			m.harm.Remedy = cmp.Or(m.harm.Remedy, m.best, &Remedy{Unfinished: true})
		}
	}
	return bugs, nil
}

// search tries one more change for every workload in each run.
func search(all []*mending, play func([]Change) ([]Harm, error)) error {
	for range mostRounds {
		var changes, next []Change
		for _, m := range all {
			if changes = append(changes, m.kept...); m.choose() {
				next = append(next, *m.trying)
			}
		}
		if next == nil {
			break
		}
		after, err := play(append(changes, next...))
		if err != nil {
			return err
		}
		for _, m := range all {
			m.judge(to(m.harm.Cause.Of, after))
		}
	}
	for _, m := range all {
		if m.harm.Remedy = m.best; m.best == nil {
			m.harm.Remedy = &Remedy{InVain: slices.Concat(m.kept, m.inVain)}
		} else {
			m.best.InVain = m.inVain
		}
	}
	return nil
}

// to returns the harm to one workload.
func to(of Subject, all []Harm) []Harm {
	return slices.DeleteFunc(slices.Clone(all), func(h Harm) bool { return h.Cause.Of != of })
}

// choose picks the next change, and reports whether there is one. Room comes first: without it, pods cannot be spread.
func (m *mending) choose() bool {
	m.trying = nil
	for _, exposes := range []bool{false, true} {
		for _, h := range m.left {
			for _, c := range h.Changes {
				tried := slices.ContainsFunc(slices.Concat(m.kept, m.inVain), func(o Change) bool { return o.Says == c.Says })
				if !tried && h.Cause.Kind.Exposes() == exposes && m.concerns(h) {
					m.trying, m.against = &c, h.Cause
					return true
				}
			}
		}
	}
	return false
}

// concerns reports whether the search goes against some harm: its own cause first, then what that uncovers or what keeps the harm going.
func (m *mending) concerns(h Harm) bool {
	if has(m.left, m.harm.Cause) {
		return h.Cause.Kind == m.harm.Cause.Kind
	}
	return !has(m.first, h.Cause) || m.asBad(h)
}

// asBad reports whether some harm is that of the search under another cause, as when both pods of a doubled workload are on one node.
func (m *mending) asBad(h Harm) bool {
	if m.harm.Effect.Outage() {
		return h.Effect.Outage() && (h.Lasts || !m.harm.Lasts || m.harm.Cause.Kind.Exposes())
	}
	return h.Effect == m.harm.Effect && !has(m.first, h.Cause)
}

// judge keeps the change if its cause is gone. It becomes part of the remedy only once the workload is better off.
func (m *mending) judge(after []Harm) {
	switch {
	case m.trying == nil:
	case has(after, m.against):
		m.inVain = append(m.inVain, *m.trying)
		m.addMore(after)
	default:
		m.kept, m.left = append(m.kept, *m.trying), after
		helps := !has(after, m.harm.Cause) && !slices.ContainsFunc(after, m.asBad)
		if helps && (m.best == nil || milder(after, m.best.Leaves)) {
			m.best = &Remedy{Changes: slices.Clone(m.kept), Leaves: after}
		}
	}
}

// milder reports whether some harm is less than another. Data and service come first: no outage is accepted in order
// to finish a drain, or to have all pods back.
func milder(harm, than []Harm) bool {
	felt := func(h Harm) bool { return h.Effect.Outage() || h.Effect == LosesData }
	e := measure.Judge(outcomeOf(record.Only(than, felt)), outcomeOf(record.Only(harm, felt)))
	if e.Better() || e.Worse() {
		return e.Better()
	}
	return measure.Judge(outcomeOf(than), outcomeOf(harm)).Better()
}

// outcomeOf sums up the harm to a workload.
func outcomeOf(all []Harm) (o measure.Outcome) {
	for _, h := range all {
		switch {
		case h.Effect == LosesData:
			o.Loss.Extent = measure.AllData
		case h.Effect == Blocks:
			o.Failed = true
		case h.Effect == Short:
			o.NeedsPerson = true
		case h.Lasts:
			o.Down = true
		default:
			o.Downtime = max(o.Downtime, time.Duration(h.Seconds)*time.Second)
		}
	}
	return o
}

// addMore proposes more nodes if those that were tried were too few: other pods may have taken their room.
func (m *mending) addMore(after []Harm) {
	for _, h := range after {
		i := slices.IndexFunc(h.Changes, func(c Change) bool { return c.Kind == AddNodes })
		if i >= 0 && m.trying.Kind == AddNodes && h.Cause.Kind == m.against.Kind {
			left := &m.left[slices.IndexFunc(m.left, func(l Harm) bool { return l.Cause.Kind == m.against.Kind })]
			left.Changes = append(slices.Clip(left.Changes), adding(slices.Concat(m.trying.joins, h.Changes[i].joins)))
		}
	}
}
