package report

import (
	"io"
	"slices"
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// Comparison has the differences between two runs: where they diverge, and the consequences. Its keys are a stable interface, like those of
// Document. The second run is compared with the first.
type Comparison struct {
	SchemaVersion int         `json:"schemaVersion"`
	Runs          [2]Compared `json:"runs"`

	FirstDifference *Difference `json:"firstDifference"` // null if both runs tell the same story

	// Drift is the first event that happens at a different time, if that is the first difference; otherwise null. Parting is the first event
	// that is different; null if there is none.
	Drift   *Parting `json:"drift"`
	Parting *Parting `json:"parting"`

	Failovers    []Pair[Failover]    `json:"failovers"`    // all; the n-th of a set in one run is paired with the n-th in the other
	Clients      []Pair[Served]      `json:"clients"`      // all
	NotReady     [2][]string         `json:"notReady"`     // the pods that are not Ready at the end, prefixed by the namespace unless that is "default"
	Expectations []Pair[Expectation] `json:"expectations"` // those with a different result, or in only one run
	Invariants   []Pair[Violation]   `json:"invariants"`   // the first violation of each invariant that only one run violated
	SplitBrains  []Pair[SplitBrain]  `json:"splitBrains"`  // all
}

// Compared is one of the two runs.
type Compared struct {
	Scenario        string  `json:"scenario"`
	Variant         string  `json:"variant"`
	Seed            uint64  `json:"seed"`
	Verdict         string  `json:"verdict"` // "pass" or "fail"
	Events          int     `json:"events"`
	TraceSHA256     string  `json:"traceSHA256"`
	RecoverySeconds float64 `json:"recoverySeconds"` // of the slowest failover that recovered; 0 if there was none
	Stuck           int     `json:"stuck"`           // failovers that did not recover
	LostWrites      int     `json:"lostWrites"`
	Reproduce       string  `json:"reproduce"` // a command for a shell
	Narrated

	story  *narration.Narration
	length time.Duration
}

// Pair has the same item of both runs; null for a run that does not have it.
type Pair[T any] struct {
	First  *T `json:"first"`
	Second *T `json:"second"`
}

// Served has the results of a client's operations, and its longest outage.
type Served struct {
	Client
	LongestOutageSeconds float64 `json:"longestOutageSeconds"` // as the story tells it; 0 if it had none
}

// Compare compares the second run with the first. It considers events of this level and more important ones. reproduce has the commands that
// repeat the runs.
func Compare(first, second *record.Recording, level record.Level, reproduce [2]string) *Comparison {
	was, is := narrated(first), narrated(second)
	a, b := document(first, was, Context{Reproduce: reproduce[0]}), document(second, is, Context{Reproduce: reproduce[1]})
	c := &Comparison{
		SchemaVersion: SchemaVersion, Runs: [2]Compared{compared(first, was, a), compared(second, is, b)}, FirstDifference: differenceOf(was, is),
		Failovers:    paired(a.Failovers, b.Failovers, func(f *Failover) string { return record.InCluster(Subject(f.Set, f.Part), f.Cluster) }),
		Clients:      paired(served(was, a), served(is, b), func(c *Served) string { return c.Name }),
		NotReady:     [2][]string{notReady(first), notReady(second)},
		Expectations: paired(a.Expectations, b.Expectations, func(e *Expectation) string { return e.Name }),
		Invariants:   paired(firstBreaches(a), firstBreaches(b), func(v *Violation) string { return v.Invariant }),
		SplitBrains:  paired(a.SplitBrains, b.SplitBrains, func(s *SplitBrain) string { return record.InCluster(s.Set, s.Cluster) }),
	}
	c.Expectations = slices.DeleteFunc(c.Expectations, func(p Pair[Expectation]) bool { return p.both() && p.First.Verdict == p.Second.Verdict })
	c.Invariants = slices.DeleteFunc(c.Invariants, Pair[Violation].both)
	c.Drift, c.Parting = partings(first, second, level)
	return c
}

// ComparisonsJSON writes comparisons as JSON: a single one indented, several on one line each. The error is that of w.
func ComparisonsJSON(w io.Writer, all []*Comparison) error {
	if len(all) == 1 {
		return jsonout.Document(w, all[0])
	}
	for _, c := range all {
		if err := jsonout.Readable(w, c, ""); err != nil {
			return err
		}
	}
	return nil
}

func compared(rec *record.Recording, n *narration.Narration, d *Document) Compared {
	row := RowTold(rec, n)
	return Compared{Scenario: d.Scenario, Variant: d.Variant, Seed: d.Seed, Verdict: d.Verdict, Events: d.Events, TraceSHA256: d.TraceSHA256,
		RecoverySeconds: row.Recovery.Seconds(), Stuck: row.Stuck, LostWrites: row.LostWrites, Reproduce: d.Reproduce, Narrated: d.Narrated, story: n, length: rec.Virtual}
}

// paired pairs items with the same key: the n-th of the first list with the n-th of the second. The order is that of the first list, followed
// by items that only the second has.
func paired[T any](first, second []T, key func(*T) string) []Pair[T] {
	pairs := make([]Pair[T], len(first))
	alone := map[string][]int{} // the pairs without a second item, by key
	for i := range first {
		pairs[i].First = &first[i]
		alone[key(&first[i])] = append(alone[key(&first[i])], i)
	}
	for i := range second {
		k := key(&second[i])
		if places := alone[k]; len(places) > 0 {
			pairs[places[0]].Second, alone[k] = &second[i], places[1:]
			continue
		}
		pairs = append(pairs, Pair[T]{Second: &second[i]})
	}
	return pairs
}

func (p Pair[T]) both() bool { return p.First != nil && p.Second != nil }

// either returns the existing item, or the first one if there are two.
func (p Pair[T]) either() *T {
	if p.First != nil {
		return p.First
	}
	return p.Second
}

// firstBreaches returns the first violation of each invariant, whether the scenario declares it or not.
func firstBreaches(d *Document) (first []Violation) {
	for _, v := range slices.Concat(d.Violations, d.Broken) {
		if !slices.ContainsFunc(first, func(other Violation) bool { return other.Invariant == v.Invariant }) {
			first = append(first, v)
		}
	}
	return first
}

func notReady(rec *record.Recording) []string {
	names := []string{}
	for i := range rec.Pods {
		if s := &rec.Pods[i]; !s.Ready {
			names = append(names, record.InCluster(trace.Name(s.Namespace, s.Name), s.Cluster))
		}
	}
	return names
}

// served returns the results of each client with its longest outage.
func served(n *narration.Narration, d *Document) []Served {
	all := each(d.Clients, func(c Client) Served { return Served{Client: c} })
	for i := range all {
		all[i].LongestOutageSeconds = n.Outages[i].Longest(story.Never).Seconds()
	}
	return all
}

// Sent returns how many requests the client made. Unlike the number of successes, it does not pass for a gain if a run is only longer.
func (s *Served) Sent() int { return s.Acknowledged + s.Failed + s.Unknown }

// Outage words its longest outage.
func (s *Served) Outage() string { return outage(duration(s.LongestOutageSeconds)) }
