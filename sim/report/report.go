// Package report says what came of a run: to people as text, to machines as JSON. It reads recordings and nothing else.
package report

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/explain"
	"statefulsim/sim/jobs"
)

// Context is what a report says of a run and its recording does not know.
type Context struct {
	Reproduce string // the command that repeats the run

	// Runs is how often the scenario was run with this seed to check its repeatability, and DistinctTraces how many different traces that
	// gave, which should be 1. Runs is 0 if this was not requested.
	Runs, DistinctTraces int
	Interrupted          bool // not all requested runs were made
}

// Options configure a text report.
type Options struct {
	Context
	Level  sim.Level // the timeline shows events of this level and more important ones
	Width  int       // of the page, in columns; 0 means no limit
	Colour bool      // whether to use colours, as ANSI escape sequences
	Chart  bool      // whether to draw a chart of pods and leaders over time
}

// Text writes the report as text. Except for colours and line ends it contains no control characters, whatever is in the recording. The error
// is that of w.
func Text(w io.Writer, rec *sim.Recording, o Options) error {
	p := newPage(w, o)
	p.header(rec)
	p.timeline(rec, o.Level)
	if o.Chart {
		p.chart(rec)
	}
	for i := range rec.Failovers {
		p.failover(rec, &rec.Failovers[i])
	}
	p.terminal(rec)
	p.clients(rec.Clients)
	p.oldReads(rec)
	p.pods(rec)
	p.expectations(rec)
	p.doubles(rec)
	p.splitBrains(rec)
	p.violations("Broken, as intended", rec.Broken)
	p.violations("Broken invariants", rec.Violations)
	p.verdict(rec, o.Context)
	return p.out.Flush()
}

func (p *page) header(rec *sim.Recording) {
	s := rec.Scenario
	name := s.Name
	if s.Variant != "" {
		name += " (" + s.Variant + ")"
	}
	if s.Title == "" {
		p.put(bold(name))
	} else {
		p.put(bold(name), plain(": "), plain(s.Title))
	}
	p.put(faint("seed " + strconv.FormatUint(rec.Seed, 10) + ", " + words.Seconds(s.For) + " of virtual time"))
}

// verdict writes the end of the report: the result, the speed, and the command that repeats the run.
func (p *page) verdict(rec *sim.Recording, c Context) {
	p.gap()
	outcome := expected(rec.Expectations) + ", " + brokenInvariants(rec) + p.gaps(rec)
	switch {
	case rec.Interrupted:
		p.put(bad("STOPPED"), plain("  "), plain("interrupted at "+words.Seconds(rec.Virtual)+" of "+words.Seconds(rec.Scenario.For)+"; until then "+outcome))
	case rec.Passed():
		switch word, seen := explain.Verdict(rec); word {
		case explain.AsExpected:
			outcome = "as expected, " + seen + "; " + outcome
		case explain.WithTrouble:
			outcome = "but " + seen + "; " + outcome
		}
		p.put(good("PASS"), plain("  "), plain(outcome))
	default:
		p.put(bad("FAIL"), plain("  "), plain(outcome))
	}
	p.put(faint(words.Count(rec.Total(), "event") + "; " + words.Seconds(rec.Virtual) + " of virtual time in " + words.Seconds(rec.Wall) + speed(rec)))
	if note := forgotten(rec); note != "" {
		p.put(faint(note))
	}
	switch runs := words.Count(c.Runs, "run") + ", " + words.Count(c.DistinctTraces, "distinct trace"); {
	case c.DistinctTraces > 1:
		p.put(bad(runs))
	case c.Runs > 0:
		p.put(plain(runs))
	}
	p.whole(plain("reproduce: " + c.Reproduce))
}

// gaps writes what is not simulated of containers, and returns how the verdict names them.
func (p *page) gaps(rec *sim.Recording) string {
	var of []string
	for _, g := range jobs.Gaps(rec.Events) {
		p.put(plain("note: " + g.String()))
		if !slices.Contains(of, g.Of) {
			of = append(of, g.Of)
		}
	}
	if len(of) == 0 {
		return ""
	}
	return "; not wholly simulated: " + words.And(of)
}

// forgotten returns what the recording of a long run omits, or "".
func forgotten(rec *sim.Recording) string {
	if rec.Whole == 0 {
		return ""
	}
	return words.Count(rec.Total()-len(rec.Events), "message") + " and other details from before " + words.Seconds(rec.Whole) + " are not kept; --trace writes them all"
}

func expected(all []sim.Outcome) string {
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
		return "there were no expectations"
	case failed == 0:
		return strconv.Itoa(len(all)) + " of " + words.Count(len(all), "expectation") + " held"
	}
	return strconv.Itoa(failed) + " of " + words.Count(len(all), "expectation") + " failed"
}

func brokenInvariants(rec *sim.Recording) string {
	meant, others := explain.InvariantsOf(rec.Broken), explain.InvariantsOf(rec.Violations)
	switch {
	case len(meant)+len(others) == 0:
		return "no invariant was broken"
	case len(others) == 0:
		return words.Count(len(meant), "invariant") + " broken, as intended: " + strings.Join(meant, ", ")
	}
	return words.Count(len(others), "invariant") + " broken: " + strings.Join(others, ", ")
}

func speed(rec *sim.Recording) string {
	if rec.Wall <= 0 {
		return ""
	}
	return ", " + words.Thousands(int(rec.Virtual.Seconds()/rec.Wall.Seconds())) + " times as fast"
}
