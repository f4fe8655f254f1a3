package report

import (
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
)

// TextOfComparison writes a comparison as text: both outcomes, the first difference, both stories on one clock, and the phases of failovers that
// differ. The error is that of w.
func TextOfComparison(w io.Writer, c *Comparison, o Options) error {
	p := newPage(w, o)
	p.headlines(c)
	p.figurePairs(c)
	p.stories(c, o.Details)
	if o.Details {
		p.comparedDetails(c)
	} else {
		p.changedFailover(c.Failovers)
		p.expectationPairs(slices.DeleteFunc(slices.Clone(c.Expectations), allHeld))
	}
	p.gap()
	p.comparedRuns(c)
	if !o.Details {
		p.put(faint("all details: add -v"))
	}
	return p.out.Flush()
}

func (p *page) comparedDetails(c *Comparison) {
	p.partings(c)
	for _, f := range c.Failovers {
		p.failoverPair(f)
	}
	p.servedPairs(c.Clients)
	p.notReady(c.NotReady)
	p.expectationPairs(c.Expectations)
	p.invariantPairs(c.Invariants)
	p.splitBrainPairs(c.SplitBrains)
}

// changedFailover writes the first failover that both runs have and that differs.
func (p *page) changedFailover(all []Pair[Failover]) {
	if i := slices.IndexFunc(all, func(f Pair[Failover]) bool { return f.both() && !sameFailover(f.First, f.Second) }); i >= 0 {
		p.failoverPair(all[i])
	}
}

// allHeld reports whether an expectation held in each run that has it.
func allHeld(e Pair[Expectation]) bool { return !e.both() && e.either().Verdict == "pass" }

// Sentence returns the outcomes of both runs on one line.
func (c *Comparison) Sentence() string {
	a, b, names := c.Runs[0].Outcome.Headline, c.Runs[1].Outcome.Headline, c.names()
	if a == b {
		return "Both: " + a
	}
	return names[0] + ": " + a + " " + names[1] + ": " + b
}

// sides has the names of the two runs.
var sides = [2]string{"A", "B"}

// comparedRuns writes the result of each scenario as a test, and the command that repeats the run.
func (p *page) comparedRuns(c *Comparison) {
	width := max(len(c.Runs[0].Outcome.Word), len(c.Runs[1].Outcome.Word))
	for i := range c.Runs {
		word := result(c.Runs[i].Outcome.Word)
		p.write(bold(sides[i] + "  "))
		p.write(piece{padded(word.text, width) + "  ", word.style})
		p.whole(faint(c.Runs[i].Reproduce))
	}
}

func (p *page) partings(c *Comparison) {
	p.heading("Where the runs diverge")
	switch {
	case c.Drift == nil && c.Parting == nil:
		p.put(plain("  "), plain("nowhere: all events are the same, at the same times"))
		return
	case c.Drift != nil:
		p.parting(c.Drift, "the same event happens at different times:")
		if c.Parting == nil {
			p.put(plain("  "), plain("After that the events are the same, but not always at the same times."))
			return
		}
		p.gap()
	}
	p.parting(c.Parting, "then they diverge:")
}

// parting writes the last common event of both runs, and what followed in each.
func (p *page) parting(at *Parting, then string) {
	if at.Last == nil {
		p.put(plain("  "), plain("from the beginning, "+then))
	} else {
		p.put(plain("  "), plain("after "+words.Count(at.Alike, "event")+" in common, the last of which is:"))
		p.put(append([]piece{plain("    ")}, at.Last.pieces()...)...)
		p.put(plain("  "), plain(then))
	}
	var told [2][]piece
	for i, m := range at.Then {
		told[i] = []piece{bold("  " + sides[i])}
		if m == nil {
			told[i] = append(told[i], plain("    the run has ended"))
			continue
		}
		told[i] = append(told[i], plain("    "+m.line()))
		for _, cause := range m.Because {
			told[i] = append(told[i], faint("      ← "+cause.line()))
		}
	}
	p.beside(told[0], told[1])
}

func (m *Moment) pieces() []piece {
	return []piece{faint(clock(duration(m.AtSeconds)) + "  "), plain(m.Actor + "  "), plain(m.Text)}
}

func (m *Moment) line() string {
	return clock(duration(m.AtSeconds)) + "  " + m.Actor + "  " + m.Text
}

// duration converts a document's seconds to a duration, to the microsecond.
func duration(seconds float64) time.Duration {
	return time.Duration(seconds * float64(time.Second)).Round(time.Microsecond)
}

// Short returns one line about where the second run diverges from the first, and how recovery and lost writes differ.
func (c *Comparison) Short() string {
	var told []string
	switch {
	case c.Parting != nil:
		told = append(told, "diverges"+c.Parting.short())
	case c.Drift != nil:
		told = append(told, "has the same events at different times"+c.Drift.short())
	default:
		return "is identical"
	}
	recovery := [2]string{c.Runs[0].recovery(), c.Runs[1].recovery()}
	if recovery[0] != recovery[1] {
		told = append(told, "recovery "+recovery[0]+" → "+recovery[1])
	}
	if a, b := c.Runs[0].LostWrites, c.Runs[1].LostWrites; a != b {
		told = append(told, "lost writes "+strconv.Itoa(a)+" → "+strconv.Itoa(b))
	}
	if len(told) == 1 {
		told = append(told, "with the same recovery and the same number of lost writes")
	}
	return strings.Join(told, "; ")
}

// short describes a divergence: by the event of the second run or, if that is over, by the event that it lacks.
func (at *Parting) short() string {
	if m := at.Then[1]; m != nil {
		return " at " + clock(duration(m.AtSeconds)) + because(m.Actor+" "+m.Text)
	}
	m := at.Then[0]
	return " at " + clock(duration(m.AtSeconds)) + ", where it ends, without " + m.Actor + " " + m.Text
}

func (r *Compared) recovery() string {
	row := Row{Stuck: r.Stuck, Recovery: duration(r.RecoverySeconds)}
	if told := row.recovery(); told != "" {
		return told
	}
	return "none"
}
