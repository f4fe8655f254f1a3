// Package report says what came of a run: to people as text, to machines as JSON. It reads recordings and nothing else.
package report

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/narration"
)

// Context is what a report says of a run and its recording does not know.
type Context struct {
	Reproduce string // the command that repeats the run
	Why       string // the command that explains what is stuck in it; may be ""

	// Runs is how often the scenario was run with this seed to check its repeatability, and DistinctTraces how many different traces that
	// gave, which should be 1. Runs is 0 if this was not requested.
	Runs, DistinctTraces int
	Interrupted          bool // not all requested runs were made
}

// Options configure a text report.
type Options struct {
	Context
	Details bool         // whether to add the timeline, the tables and the chains of causes
	Level   record.Level // the timeline shows events of this level and more important ones; at the last level, identifiers are not shortened
	Width   int          // of the page, in columns; 0 means no limit
	Colour  bool         // whether to use colours, as ANSI escape sequences
	Chart   bool         // whether the details have a chart of pods and leaders over time
}

// Text writes the report as text: the outcome, the story, and what a reader needs to act on. Except for colours and line ends it contains no
// control characters, whatever is in the recording. The error is that of w.
func Text(w io.Writer, rec *record.Recording, o Options) error {
	p, n := newPage(w, o), narrated(rec)
	p.story(rec, n, o.Details)
	if o.Details {
		p.details(rec, o)
	} else {
		p.length = rec.Virtual
		p.worstFailover(rec)
		p.cutovers(rec)
		p.links(rec)
		p.answers(rec)
		p.alerts(rec, false)
		p.failures(rec)
	}
	p.stuck(rec, o.Context)
	p.verdict(rec, &n.Outcome, o)
	return p.out.Flush()
}

// details writes everything else that is known of a run.
func (p *page) details(rec *record.Recording, o Options) {
	p.timeline(rec, o.Level)
	if o.Chart {
		for _, name := range rec.Scenario.ClusterNames() {
			p.chart(rec.Of(name))
		}
	}
	for i := range rec.Failovers {
		p.failover(rec, &rec.Failovers[i])
	}
	p.cutovers(rec)
	p.alerts(rec, true)
	p.terminal(rec)
	p.clients(rec.Clients)
	p.oldReads(rec)
	p.links(rec)
	p.parts(rec)
	p.pods(rec)
	p.expectations("Expectations", rec.Expectations)
	p.doubles(rec)
	p.splitBrains(rec)
	p.violations(rec, "Invariants that the scenario breaks on purpose", rec.Broken)
	p.violations(rec, "Broken invariants", rec.Violations)
}

// failures writes why a run failed: the expectations that did not hold, and the invariants that broke.
func (p *page) failures(rec *record.Recording) {
	p.expectations("Failed expectations", unmet(rec))
	p.violations(rec, "Broken invariants", rec.Violations)
}

// unmet returns the expectations that failed.
func unmet(rec *record.Recording) []record.Outcome {
	return slices.DeleteFunc(slices.Clone(rec.Expectations), func(o record.Outcome) bool { return o.Passed || o.Open })
}

// verdict writes the end of the report: the result of the scenario as a test, and the command that repeats the run.
func (p *page) verdict(rec *record.Recording, outcome *narration.Outcome, o Options) {
	p.gap()
	p.result(outcome.Shown, joinedBy("; ", remark(rec, outcome), p.gaps(rec)))
	if o.Details {
		p.put(faint(expected(rec.Expectations) + "; " + brokenInvariants(rec)))
		p.put(faint(words.Count(rec.Total(), "event") + "; " + words.Seconds(rec.Virtual) + " of virtual time in " + words.Seconds(rec.Wall) + speed(rec)))
		if note := forgotten(rec); note != "" {
			p.put(faint(note))
		}
	}
	if o.Runs > 0 {
		p.put(repeats(o.Context))
	}
	if !o.Details {
		p.put(faint("all details: add -v"))
	}
	p.whole(faint("reproduce: " + o.Reproduce))
}

// result writes the word of an outcome, with a remark if there is one.
func (p *page) result(word, remark string) {
	if remark == "" {
		p.put(result(word))
		return
	}
	p.put(result(word), plain("  "), faint(remark))
}

// remark returns what follows the word of an outcome.
func remark(rec *record.Recording, o *narration.Outcome) string {
	if rec.Interrupted && rec.Virtual >= rec.Scenario.For && len(rec.Scenario.Alerts.Rules) > 0 {
		return "interrupted after the run, while its alerts were judged"
	}
	if rec.Interrupted {
		return "interrupted at " + words.Seconds(rec.Virtual) + " of " + words.Seconds(rec.Scenario.For)
	}
	return o.Aside
}

// repeats says whether the runs with one seed gave the same trace.
func repeats(c Context) piece {
	text := words.Count(c.Runs, "run") + ", " + words.Count(c.DistinctTraces, "distinct trace")
	if c.DistinctTraces > 1 {
		return bad(text)
	}
	return plain(text)
}

// gaps writes what is not simulated of containers, and returns how the verdict names them.
func (p *page) gaps(rec *record.Recording) string {
	scripts := inventory.OfScripts(rec)
	for _, note := range scripts.Strings() {
		p.put(plain("note: " + note))
	}
	return joined("not fully simulated: ", words.And(scripts.Names()), "")
}

// joinedBy joins the parts that are not empty.
func joinedBy(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), separator)
}

// forgotten returns what the recording of a long run omits, or "".
func forgotten(rec *record.Recording) string {
	if rec.Whole == 0 {
		return ""
	}
	return words.Count(rec.Total()-len(rec.Events), "message") + " and other details from before " + words.Seconds(rec.Whole) + " are not kept; --trace writes them all"
}

func expected(all []record.Outcome) string {
	failed, open := 0, 0
	for i := range all {
		switch {
		case all[i].Open:
			open++
		case !all[i].Passed:
			failed++
		}
	}
	switch {
	case open > 0:
		return strconv.Itoa(failed) + " of " + words.Count(len(all), "expectation") + " failed, " + strconv.Itoa(open) + " not decided"
	case len(all) == 0:
		return "the scenario has no expectations"
	case failed == 0:
		return strconv.Itoa(len(all)) + " of " + words.Count(len(all), "expectation") + " held"
	}
	return strconv.Itoa(failed) + " of " + words.Count(len(all), "expectation") + " failed"
}

func brokenInvariants(rec *record.Recording) string {
	meant, others := inspect.InvariantsOf(rec.Broken), inspect.InvariantsOf(rec.Violations)
	switch {
	case len(meant)+len(others) == 0:
		return "no invariant was broken"
	case len(others) == 0:
		return words.Count(len(meant), "invariant") + " broken on purpose: " + strings.Join(meant, ", ")
	}
	return words.Count(len(others), "invariant") + " broken: " + strings.Join(others, ", ")
}

func speed(rec *record.Recording) string {
	if rec.Wall <= 0 {
		return ""
	}
	return ", " + words.Thousands(int(rec.Virtual.Seconds()/rec.Wall.Seconds())) + " times as fast"
}
