package harm

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/whatif"
)

// Remedy is what came of the changes that were tried against a cause.
type Remedy struct {
	Changes []Change `json:"changes"` // together they remove the cause and lessen the harm; none if no change did
	Leaves  []Harm   `json:"leaves"`  // what the failure still does to the workload then
	InVain  []Change `json:"inVain"`  // these did not help

	// Destroys has a sentence for each piece of data that the changes cost. Such changes are offered only if no others
	// have helped.
	Destroys []string `json:"destroys,omitempty"`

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
	tried        []string // what the changes say
	remedies     []*Remedy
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
			m.harm.Remedy = cmp.Or(m.harm.Remedy, m.best(), &Remedy{Unfinished: true})
		}
	}
	return bugs, nil
}

// search tries one more change for every workload in each run.
func search(all []*mending, play func([]Change) ([]Harm, error)) error {
	for range mostRounds {
		if len(record.Only(all, (*mending).choose)) == 0 {
			break
		}
		if err := tryTogether(all, play); err != nil {
			return err
		}
	}
	for _, m := range all {
		if m.harm.Remedy = m.best(); m.harm.Remedy == nil {
			m.harm.Remedy = &Remedy{InVain: slices.Concat(m.kept, m.inVain)}
		} else {
			m.harm.Remedy.InVain = m.inVain
		}
	}
	return nil
}

// ErrEndless is the error of play if a change has not ended, as when kubectl delete waits for a finalizer.
var ErrEndless = errors.New("a change has not ended")

// tryTogether judges the chosen changes in one run. If one of them does not end, each gets a run of its own.
func tryTogether(all []*mending, play func([]Change) ([]Harm, error)) error {
	var changes []Change
	for _, m := range all {
		changes = append(changes, m.kept...)
	}
	trying := record.Only(all, func(m *mending) bool { return m.trying != nil })
	for _, m := range trying {
		changes = append(changes, *m.trying)
	}
	after, err := play(changes)
	if err != nil && !errors.Is(err, ErrEndless) {
		return err
	}
	for _, m := range trying {
		if err == nil {
			m.judge(to(m.harm.Cause.Of, after))
		} else if len(trying) == 1 {
			m.inVain = append(m.inVain, *m.trying)
		} else if err := tryTogether([]*mending{m}, play); err != nil {
			return err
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
				if !slices.Contains(m.tried, c.Says) && h.Cause.Kind.Exposes() == exposes && m.concerns(h) {
					m.trying, m.against, m.tried = &c, h.Cause, append(m.tried, c.Says)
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

// judge keeps the change if its cause is gone. It becomes part of a remedy only once the workload is better off.
// A change that costs data is not kept, so that the search goes on with the harmless ones.
func (m *mending) judge(after []Harm) {
	if has(after, m.against) {
		m.inVain = append(m.inVain, *m.trying)
		m.addMore(after)
		return
	}
	r := &Remedy{Changes: append(slices.Clone(m.kept), *m.trying), Leaves: after, Destroys: m.destroyed(after)}
	helps := m.helps(r)
	if helps {
		m.remedies = append(m.remedies, r)
	}
	if r.Destroys == nil {
		m.kept, m.left = r.Changes, after
	} else if !helps {
		m.inVain = append(m.inVain, *m.trying)
	}
}

// destroyed describes the data that the changes have cost: by themselves, or in a failure that kept it without them.
func (m *mending) destroyed(after []Harm) (all []string) {
	var anyway []whatif.Loss
	for _, h := range m.first {
		for _, l := range h.losses {
			anyway = append(anyway, l.Loss)
		}
	}
	for _, h := range after {
		for _, l := range h.losses {
			if l.early || !slices.ContainsFunc(anyway, l.SameData) {
				all = append(all, l.String())
			}
		}
	}
	return all
}

// helps weighs the harm that a remedy ends against the outages that it brings. The workload's other causes have
// searches of their own.
func (m *mending) helps(r *Remedy) bool {
	if has(r.Leaves, m.harm.Cause) || slices.ContainsFunc(r.Leaves, m.asBad) {
		return false
	}
	without := outcomeOf([]Harm{*m.harm})
	without.NeedsPerson = true // for the cause, however short its outage is
	with := outcomeOf(record.Only(r.Leaves, func(h Harm) bool { return h.Effect.Outage() && !has(m.first, h.Cause) }))
	if r.Destroys != nil {
		with.Loss.Extent = measure.AllData
	}
	verdict := try.Judge(without, with).Verdict
	return verdict == try.Helps || verdict == try.Destroys
}

// best returns the remedy that leaves the least harm, among those with the least risk; nil if there is none.
func (m *mending) best() (best *Remedy) {
	try.HarmlessFirst(m.remedies, (*Remedy).risk)
	for _, r := range m.remedies {
		if best == nil || r.risk() == best.risk() && milder(r.Leaves, best.Leaves) {
			best = r
		}
	}
	return best
}

func (r *Remedy) risk() (worst fix.Risk) {
	if r.Destroys != nil {
		return fix.Destroys
	}
	for _, c := range r.Changes {
		worst = max(worst, c.fix.Risk())
	}
	return worst
}

// milder reports whether some harm is less than another. Data and service come first: no outage is accepted in order
// to finish a drain, or to have all pods back.
func milder(harm, than []Harm) bool {
	felt := func(h Harm) bool { return h.Effect.Outage() || h.Effect == LosesData }
	e := try.Judge(outcomeOf(record.Only(than, felt)), outcomeOf(record.Only(harm, felt))).Effect
	if e.Better() || e.Worse() {
		return e.Better()
	}
	return try.Judge(outcomeOf(than), outcomeOf(harm)).Verdict == try.Helps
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
			left.Changes = append(slices.Clip(left.Changes), adding(slices.Concat(m.trying.joins(), h.Changes[i].joins())))
		}
	}
}
