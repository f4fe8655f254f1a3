// Package inventory records what a result covers. Each object and source of an input is simulated, irrelevant or not
// understood. The last is the default. The known gaps of database models and operators are entries too.
//
// OfObjects, OfScenario, OfRun, OfOutsiders and OfDump make the lists. A command adds what only it knows, such as a
// chart that did not render. The Weight of an entry tells every command how prominently to report it.
package inventory

import (
	"slices"
	"time"

	"statefulsim/scenarios/source"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/limits"
)

// Object identifies an API object.
type Object struct{ Kind, Namespace, Name string }

// String returns the kind and the name, as in "Deployment shop/db".
func (o Object) String() string { return o.Kind + " " + trace.Name(o.Namespace, o.Name) }

// Entry is one object, source or situation. The zero Reason means that sim does not understand it.
type Entry struct {
	Reason Reason
	Object Object       // zero if the entry is about something else
	Node   *source.Node // the object's manifest; may be nil
	Name   string       // of a source, a change, a drill or a setting with its value

	Software string // what runs in the object, if that is recognised
	Because  string // a clause that replaces the usual one of the Reason
	Detail   string // what differs between entries with the same Why
	Fix      string

	Unrelated bool // it cannot affect the workloads that the result is about: see For

	Gap      *limits.Gap         // with ModelGap and OperatorGap
	Outsider *record.Unsimulated // if the entry comes from a snapshot
	Script   *jobs.Gap           // with ScriptGap
}

// List is the inventory of one result.
type List []Entry

// Where returns the entries that meet a condition.
func (l List) Where(wanted func(Entry) bool) List { return record.Only(l, wanted) }

// With returns the entries that have one of the reasons.
func (l List) With(reasons ...Reason) List {
	return l.Where(func(e Entry) bool { return slices.Contains(reasons, e.Reason) })
}

// Without returns the entries that have none of the reasons.
func (l List) Without(reasons ...Reason) List {
	return l.Where(func(e Entry) bool { return !slices.Contains(reasons, e.Reason) })
}

// AtLeast returns the entries of some weight or more.
func (l List) AtLeast(w Weight) List {
	return l.Where(func(e Entry) bool { return e.Reason.Weight() >= w })
}

// IsOpen reports whether an entry rules out PASS and SAME.
func (l List) IsOpen() bool {
	return slices.ContainsFunc(l, func(e Entry) bool { return e.Reason.Weight() == Open && !e.Unrelated })
}

// Has reports whether an entry is about an object.
func (l List) Has(o Object) bool {
	return slices.ContainsFunc(l, func(e Entry) bool { return e.Object == o })
}

// Until leaves out the situations that a run meets after an instant.
func (l List) Until(at time.Duration) List {
	return l.Where(func(e Entry) bool { return e.Gap == nil || e.Gap.At <= at })
}

// Standing returns the entries that hold for a whole run, unlike its Gaps.
func (l List) Standing() List { return l.Where(func(e Entry) bool { return e.Gap == nil }) }

// Gaps returns the situations that models and simulated operators do not cover.
func (l List) Gaps() (all []limits.Gap) {
	for _, e := range l {
		if e.Gap != nil {
			all = append(all, *e.Gap)
		}
	}
	return all
}

// Add appends the entries that the list lacks, so that several runs or workloads report each only once.
func (l *List) Add(entries ...Entry) {
	for _, e := range entries {
		if !slices.ContainsFunc(*l, e.same) {
			*l = append(*l, e)
		}
	}
}

func (e Entry) same(other Entry) bool {
	switch {
	case e.Reason != other.Reason || e.Object != other.Object:
		return false
	case e.Gap != nil:
		return e.Gap.Database == other.Gap.Database && e.Gap.Situation == other.Gap.Situation
	}
	return e.Line() == other.Line()
}
