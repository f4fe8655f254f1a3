package explain

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/requests"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// The verdicts on a run that passed although there was trouble.
const (
	AsExpected  = "As expected" // the scenario shows it on purpose
	WithTrouble = "Passed with trouble"
)

// Outcome sums up a run, whatever was expected.
func Outcome(rec *sim.Recording) string {
	if word, sentence := Verdict(rec); !rec.Passed() {
		return strings.ToLower(word) + ": " + sentence
	}
	return cmp.Or(trouble(rec), recovery(rec), "nothing went wrong")
}

// Verdict returns a word for the result of a run, and the sentence that matters most to a reader. If a scenario shows trouble on purpose, the
// sentence is about the trouble.
func Verdict(rec *sim.Recording) (word, sentence string) {
	seen := trouble(rec)
	switch {
	case rec.Interrupted:
		return "Interrupted", "after " + words.Seconds(rec.Virtual)
	case !rec.Passed():
		return "Failed", strings.Join(slices.DeleteFunc([]string{unmet(rec), seen}, func(s string) bool { return s == "" }), "; ")
	case seen != "" && meant(rec):
		return AsExpected, seen
	case seen != "":
		return WithTrouble, seen
	}
	return "Passed", recovery(rec)
}

// meant reports whether a scenario that passed says something about its trouble: it has invariants that are to break, or expectations. Lost writes are
// expected only if an expectation asks for them.
func meant(rec *sim.Recording) bool {
	if len(rec.Broken) > 0 || requests.Lost(rec) == 0 {
		return len(rec.Broken)+len(rec.Expectations) > 0
	}
	return slices.ContainsFunc(rec.Scenario.Expect, func(e scenarios.Expectation) bool {
		return slices.ContainsFunc(append(slices.Clone(e.Order), e.That), func(that *condition.Expr) bool { return that != nil && strings.Contains(that.Text, "lost") })
	})
}

// trouble describes what would be unwelcome in a real cluster, the worst first. It returns "" if there was nothing.
func trouble(rec *sim.Recording) string {
	var parts []string
	if len(rec.Doubles) > 0 {
		if d := &rec.Doubles[0]; d.Until-d.From >= time.Second {
			parts = append(parts, d.Pod+" ran twice for "+words.Length(d.Until-d.From))
		}
	}
	if len(rec.SplitBrains) > 0 {
		s := &rec.SplitBrains[0]
		until := s.Until
		if until == 0 {
			until = rec.Virtual
		}
		parts = append(parts, "split brain for "+words.Length(until-s.From))
	}
	if lost := requests.Lost(rec); lost > 0 {
		parts = append(parts, words.Count(lost, "acknowledged write")+" lost")
	}
	if old := surprisinglyOld(rec); old > 0 {
		parts = append(parts, words.Count(old, "old read"))
	}
	if names := InvariantsOf(rec.Broken); len(parts) == 0 && len(names) > 0 {
		parts = append(parts, words.And(names)+" broken")
	}
	for i := range rec.Failovers {
		if f := &rec.Failovers[i]; f.Failed() && len(parts) == 0 {
			parts = append(parts, f.Set+" did not recover")
		}
	}
	if away := notReady(rec); len(parts)+len(rec.Failovers) == 0 && len(away) > 0 {
		parts = append(parts, words.OneOf(away)+words.Plural(len(away), " is", " are")+" not Ready at the end")
	}
	return strings.Join(parts, ", ")
}

// surprisinglyOld counts the old reads of clients that did not ask for stale data, from databases in which the client or the settings choose how fresh a read
// is. Elsewhere an old read is a broken invariant, or part of a split brain.
func surprisinglyOld(rec *sim.Recording) (n int) {
	for i := range rec.Old {
		read := &rec.Old[i]
		if !rec.Scenario.Clients[read.Client].Stale && story.Reports(rec.Scenario.Runs[path.Base(path.Dir(read.Key))]) {
			n++
		}
	}
	return n
}

// notReady returns the pods that are not Ready at the end of a run, except completed ones.
func notReady(rec *sim.Recording) (names []string) {
	for i := range rec.Pods {
		if p := &rec.Pods[i]; !p.Ready && p.Phase != "Succeeded" {
			names = append(names, trace.Name(p.Namespace, p.Name))
		}
	}
	return names
}

// InvariantsOf names the invariants that were broken, each once, in the order of their first breach.
func InvariantsOf(violations []sim.Violation) (names []string) {
	for i := range violations {
		if !slices.Contains(names, violations[i].Invariant) {
			names = append(names, violations[i].Invariant)
		}
	}
	return names
}

// unmet lists the expectations and invariants that a failed run did not meet.
func unmet(rec *sim.Recording) string {
	failed := 0
	for _, o := range rec.Expectations {
		if !o.Passed {
			failed++
		}
	}
	var parts []string
	if failed > 0 {
		parts = append(parts, words.Thousands(failed)+" of "+words.Count(len(rec.Expectations), "expectation")+" not met")
	}
	if names := InvariantsOf(rec.Violations); len(names) > 0 {
		parts = append(parts, words.And(names)+" broken")
	}
	return strings.Join(parts, ", ")
}

// recovery says how long clients could not write, or returns "" if they always could.
func recovery(rec *sim.Recording) string {
	var longest time.Duration
	lost := map[string]time.Duration{} // when a set lost its primary, if the next ones were lost before they served
	for i := range rec.Failovers {
		f := &rec.Failovers[i]
		since, goesOn := lost[f.Set+"/"+f.Part]
		if !goesOn {
			since = f.At
		}
		if delete(lost, f.Set+"/"+f.Part); f.EndedBy == sim.Overtaken {
			lost[f.Set+"/"+f.Part] = since
		}
		if f.Recovered {
			longest = max(longest, f.At+f.Recovery-since)
		}
	}
	if longest == 0 {
		return ""
	}
	return "failover took " + words.Seconds(longest)
}
