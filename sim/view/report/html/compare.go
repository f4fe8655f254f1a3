package html

import (
	"math"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

// compared has the differences between two runs.
type compared struct {
	Title    string       `json:"title"`
	Sentence string       `json:"sentence"`
	First    *[2]*moment  `json:"first"` // the first moments that differ; one of them may be null
	Partings []parting    `json:"partings"`
	Tables   []difference `json:"tables"`
}

// parting is a point at which the events of the runs diverge.
type parting struct {
	Title string     `json:"title"`
	Alike int        `json:"alike"`
	Last  *event     `json:"last"`
	Then  [2][]event `json:"then"` // by run: an event with its causes, the first cause first; null if the run has ended
}

type event struct {
	Seq   int    `json:"seq"`
	At    micros `json:"at"`
	Actor string `json:"actor"`
	Text  string `json:"text"`
}

// difference is a table with a row per figure and a column per run.
type difference struct {
	Title string    `json:"title"`
	Rows  []differs `json:"rows"`
}

// differs is one figure in both runs.
type differs struct {
	Name  string    `json:"name"`
	Side  [2]string `json:"side"`
	Less  string    `json:"less"` // how much larger it is in run B, with a sign
	Alike bool      `json:"alike"`
}

// ComparisonOf returns the data of the page that Comparison writes.
func ComparisonOf(first, second *record.Recording, c *report.Comparison) *Page {
	p := &Page{compared: &compared{Title: titleOfBoth(first.Scenario, second.Scenario), Sentence: words.Printable(c.Sentence())}}
	var told [2]*narration.Narration
	for i, rec := range []*record.Recording{first, second} {
		s := story.Of(rec)
		told[i] = narration.Of(s)
		p.runs = append(p.runs, runOf(s, told[i], report.Context{Reproduce: c.Runs[i].Reproduce}))
	}
	if d, ok := narration.FirstDifference(told[0], told[1]); ok {
		p.compared.First = &[2]*moment{momentOf(d.A), momentOf(d.B)}
	}
	if c.Drift != nil {
		p.compared.Partings = append(p.compared.Partings, partingOf("The same event happens at different times", c.Drift))
	}
	if c.Parting != nil {
		p.compared.Partings = append(p.compared.Partings, partingOf("Different events happen", c.Parting))
	}
	p.compared.tabulate(c, [2]string{told[0].Outcome.Word, told[1].Outcome.Word}, max(first.Virtual, second.Virtual))
	return p
}

// tabulate adds the tables. results are the words for both runs as tests, and length is that of their common clock.
func (d *compared) tabulate(c *report.Comparison, results [2]string, length time.Duration) {
	clock := func(seconds float64) string { return words.Clock(duration(seconds), length) }
	d.table("Runs", runRows(c, results))
	for _, f := range c.Failovers {
		d.table("Failover of "+words.Printable(report.Subject(either(f).Set, either(f).Part)), failoverRows(f))
	}
	for _, s := range c.Clients {
		d.table("Client "+words.Printable(either(s).Name), servedRows(s))
	}
	var judged []differs
	for _, e := range c.Expectations {
		judged = append(judged, texts(words.Printable(either(e).Name), verdicts(e)))
	}
	for _, v := range c.Invariants {
		judged = append(judged, texts(words.Printable(either(v).Invariant), sidesOf(v, "held", func(v *report.Violation) string { return "✗ broken at " + clock(v.AtSeconds) })))
	}
	d.table("Different verdicts", judged)
	d.table("More than one writable primary", splitRows(c.SplitBrains, clock))
	d.table("Not Ready at the end", notReady(c.NotReady))
}

func partingOf(title string, p *report.Parting) parting {
	told := parting{Title: title, Alike: p.Alike}
	if p.Last != nil {
		told.Last = new(eventOf(p.Last))
	}
	for run, m := range p.Then {
		if m == nil {
			continue
		}
		for i := range slices.Backward(m.Because) {
			told.Then[run] = append(told.Then[run], eventOf(&m.Because[i]))
		}
		told.Then[run] = append(told.Then[run], eventOf(m))
	}
	return told
}

func eventOf(m *report.Moment) event {
	return event{m.Seq, us(duration(m.AtSeconds)), words.Printable(m.Actor), words.Printable(m.Text)}
}

func (d *compared) table(title string, rows []differs) {
	if len(rows) > 0 {
		d.Tables = append(d.Tables, difference{title, rows})
	}
}

func runRows(c *report.Comparison, results [2]string) []differs {
	a, b := &c.Runs[0], &c.Runs[1]
	return []differs{
		texts("slowest recovery", [2]string{recovery(a), recovery(b)}).less(b.RecoverySeconds-a.RecoverySeconds, a.RecoverySeconds > 0 && b.RecoverySeconds > 0),
		numbers("lost writes", a.LostWrites, b.LostWrites),
		texts("as a test", results),
		numbers("events", a.Events, b.Events),
		texts("trace (SHA-256)", [2]string{a.TraceSHA256[:min(12, len(a.TraceSHA256))], b.TraceSHA256[:min(12, len(b.TraceSHA256))]}),
	}
}

func recovery(c *report.Compared) string {
	switch {
	case c.Stuck > 0:
		return "✗ not recovered"
	case c.RecoverySeconds == 0:
		return "none"
	}
	return at(c.RecoverySeconds)
}

func failoverRows(f report.Pair[report.Failover]) (rows []differs) {
	row := func(name string, of func(*report.Failover) (float64, bool)) {
		var r differs
		var value [2]float64
		var there [2]bool
		for i, side := range []*report.Failover{f.First, f.Second} {
			r.Side[i] = "–"
			if side == nil {
				continue
			}
			if value[i], there[i] = of(side); there[i] {
				r.Side[i] = at(value[i])
			}
		}
		r.Name, r.Alike = name, r.Side[0] == r.Side[1]
		rows = append(rows, r.less(value[1]-value[0], there[0] && there[1]))
	}
	row("begins", func(f *report.Failover) (float64, bool) { return f.AtSeconds, true })
	longer := either(f)
	if f.First != nil && f.Second != nil && len(f.Second.Phases) > len(f.First.Phases) {
		longer = f.Second
	}
	for _, phase := range longer.Phases {
		row(words.Printable(phase.Name), func(f *report.Failover) (float64, bool) {
			for _, other := range f.Phases {
				if other.Name == phase.Name {
					return other.Seconds, true
				}
			}
			return 0, false
		})
	}
	row("recovery time", func(f *report.Failover) (float64, bool) { return f.RecoverySeconds, f.Recovered })
	return append(rows, texts("primary", sidesOf(f, "no failover", func(f *report.Failover) string {
		return succession(f.OldPrimary, f.NewPrimary)
	})))
}

func servedRows(s report.Pair[report.Served]) []differs {
	row := func(name string, of func(*report.Served) int) differs {
		if s.First != nil && s.Second != nil {
			return numbers(name, of(s.First), of(s.Second))
		}
		return texts(name, sidesOf(s, "–", func(c *report.Served) string { return words.Thousands(of(c)) }))
	}
	outage := texts("longest outage", sidesOf(s, "–", func(c *report.Served) string { return strings.ReplaceAll(c.Outage(), " ", "\u00a0") }))
	sent := row("sent", (*report.Served).Sent)
	sent.Less = "" // it says how long the client ran, and not how well
	return []differs{
		sent, row("failed", func(c *report.Served) int { return c.Failed }),
		row("unknown", func(c *report.Served) int { return c.Unknown }), row("lost", func(c *report.Served) int { return c.Lost }), outage,
	}
}

func splitRows(all []report.Pair[report.SplitBrain], clock func(seconds float64) string) (rows []differs) {
	for _, s := range all {
		rows = append(rows, texts(words.Printable(either(s).Set), sidesOf(s, "one at a time", func(s *report.SplitBrain) string {
			until := "the end"
			if s.UntilSeconds > 0 {
				until = clock(s.UntilSeconds)
			}
			return words.Printable(words.And(s.Pods)) + ", " + clock(s.FromSeconds) + " to " + until
		})))
	}
	return rows
}

func notReady(names [2][]string) []differs {
	if len(names[0])+len(names[1]) == 0 {
		return nil
	}
	var told [2]string
	for i := range names {
		if told[i] = words.Printable(strings.Join(names[i], ", ")); told[i] == "" {
			told[i] = "none"
		}
	}
	return []differs{texts("pods", told)}
}

func verdicts(e report.Pair[report.Expectation]) [2]string {
	return sidesOf(e, "not checked", func(e *report.Expectation) string { return verdict(e.Verdict) })
}

func verdict(v string) string {
	return map[bool]string{true: "✓ passed", false: "✗ failed"}[v == "pass"]
}

// sidesOf describes a thing in both runs. A run that does not have it gets the text in without.
func sidesOf[T any](p report.Pair[T], without string, text func(*T) string) [2]string {
	told := [2]string{without, without}
	if p.First != nil {
		told[0] = text(p.First)
	}
	if p.Second != nil {
		told[1] = text(p.Second)
	}
	return told
}

func either[T any](p report.Pair[T]) *T {
	if p.First != nil {
		return p.First
	}
	return p.Second
}

func texts(name string, side [2]string) differs {
	return differs{Name: name, Side: side, Alike: side[0] == side[1]}
}

func numbers(name string, a, b int) differs {
	d := texts(name, [2]string{words.Thousands(a), words.Thousands(b)})
	if a != b {
		d.Less = strings.Replace(signed(a < b)+words.Thousands(b-a), "-", "−", 1)
	}
	return d
}

// less adds the difference in seconds between the second run and the first.
func (d differs) less(by float64, known bool) differs {
	if by := duration(by).Round(time.Millisecond); known && by != 0 {
		d.Less = strings.Replace(signed(by > 0)+exact(by), "-", "−", 1)
	}
	return d
}

func signed(more bool) string { return map[bool]string{true: "+"}[more] }

// at formats an instant or duration with a non-breaking space before the unit.
func at(seconds float64) string {
	return strings.Replace(exact(duration(seconds)), " ", "\u00a0", 1)
}

func duration(seconds float64) time.Duration { return time.Duration(math.Round(seconds * 1e9)) }

// titleOfBoth names two runs in one line. Only the variants are mentioned; the commands on the page show all other differences.
func titleOfBoth(a, b *lang.Scenario) string {
	switch {
	case nameOf(a) == nameOf(b):
		return "Two runs of " + nameOf(a)
	case a.Name == b.Name && a.Variant != "" && b.Variant != "":
		return words.Printable(a.Name + ": " + a.Variant + " and " + b.Variant)
	}
	return nameOf(a) + " and " + nameOf(b)
}
