package report

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/format/junit"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/narration"
)

// JUnit is a JUnit document for CI systems. Each added run is a suite, with a test for each expectation and each invariant that was checked.
// Times are virtual: the length of a run, and the time at which a test was decided.
type JUnit struct {
	suites []junit.Suite
	bugs   defect.List
}

// Add adds a run.
func (j *JUnit) Add(rec *record.Recording, c Context) {
	n := narrated(rec)
	suite := junit.Suite{Name: words.Printable(titleOf(rec)), Time: junit.Seconds(rec.Virtual), Properties: properties(rec, &n.Outcome, c), Out: plainStory(rec, n)}
	class := words.Printable(cmp.Or(rec.Scenario.Name, "scenario"))
	for _, o := range rec.Expectations {
		if o.Open {
			continue // an interrupted run is a separate failure
		}
		test := junit.Case{Class: class + ".expectations", Name: words.Printable(o.Name), Time: junit.Seconds(o.At)}
		if !o.Passed {
			test.Failure = failure(cmp.Or(o.Message, "the expectation did not hold"), "decided at "+words.Seconds(o.At)+"\n"+words.Printable(o.Message), c)
		}
		suite.Add(test)
	}
	for _, name := range judged(rec) {
		suite.Add(invariantCase(rec, class+".invariants", name, c))
	}
	if rec.Interrupted {
		suite.Add(junit.Case{Class: class + ".run", Name: "it was completed", Time: junit.Seconds(rec.Virtual),
			Failure: failure("interrupted", "at "+words.Seconds(rec.Virtual)+" of "+words.Seconds(rec.Scenario.For), c)})
	}
	if c.DistinctTraces > 1 {
		suite.Add(junit.Case{Class: class + ".run", Name: "it repeats", Time: junit.Seconds(rec.Virtual),
			Failure: failure("not repeatable", words.Count(c.Runs, "run")+" with one seed gave "+words.Count(c.DistinctTraces, "distinct trace"), c)})
	}
	j.suites = append(j.suites, suite)
}

// Write writes the document. The error is that of w.
func (j *JUnit) Write(w io.Writer) error {
	return junit.Write(w, append(j.suites, junit.OfBugs(j.bugs)...))
}

// titleOf returns the name of a run: its scenario and its variant.
func titleOf(rec *record.Recording) string { return rec.Scenario.Name + aside(rec.Scenario.Variant) }

// plainStory returns the beginning of the text report.
func plainStory(rec *record.Recording, n *narration.Narration) string {
	var b strings.Builder
	p := newPage(&b, Options{})
	p.story(rec, n, true)
	p.alerts(rec, false)
	p.out.Flush()
	return b.String()
}

func properties(rec *record.Recording, o *narration.Outcome, c Context) *junit.Properties {
	all := []junit.Property{
		{Name: "scenario", Value: rec.Scenario.Name},
		{Name: "variant", Value: rec.Scenario.Variant},
		{Name: "seed", Value: strconv.FormatUint(rec.Seed, 10)},
		{Name: "trace-sha256", Value: rec.Hash},
		{Name: "reproduce", Value: c.Reproduce},
		{Name: "outcome", Value: o.Headline},
		{Name: "told", Value: o.Told.Text},
		{Name: "result", Value: o.Word},
	}
	if v := rec.Alerts; v != nil {
		all = append(all, junit.Property{Name: "alerts-unpaged", Value: strconv.Itoa(len(v.Unpaged()))}, junit.Property{Name: "alerts-not-judged", Value: strconv.Itoa(len(v.NotJudged))})
	}
	if c.Runs > 0 {
		all = append(all, junit.Property{Name: "runs", Value: strconv.Itoa(c.Runs)}, junit.Property{Name: "distinct-traces", Value: strconv.Itoa(c.DistinctTraces)})
	}
	for _, g := range inventory.OfScripts(rec) {
		all = append(all, junit.Property{Name: "not-simulated", Value: g.String()})
	}
	all = slices.DeleteFunc(all, func(p junit.Property) bool { return p.Value == "" })
	for i := range all {
		all[i].Value = words.Printable(all[i].Value)
	}
	return &junit.Properties{All: all}
}

// promisesFresh reports whether a database promises fresh reads at the consistency levels of a writer and a reader.
func promisesFresh(s *lang.Scenario) bool {
	for _, runs := range s.Runs {
		for _, writer := range s.Clients {
			fresh := func(reader lang.Client) bool {
				return !reader.Writes && runs.Promises(writer.Consistency, reader.Consistency).Fresh
			}
			if writer.Writes && slices.ContainsFunc(s.Clients, fresh) {
				return true
			}
		}
	}
	return false
}

// judged returns the invariants that were checked in a run: the general ones, those of histories if there is one, the recovery if the
// scenario has recovers, and any others that were violated.
func judged(rec *record.Recording) []string {
	var names []string
	for _, name := range lang.Breakable {
		switch name {
		case "linearizable", "no-acknowledged-write-lost":
			if len(rec.History) == 0 {
				continue
			}
		case "no-old-read":
			if !promisesFresh(rec.Scenario) {
				continue
			}
		case "recovers":
			if rec.Scenario.Recovers == 0 {
				continue
			}
		}
		names = append(names, name)
	}
	for _, name := range slices.Concat(inspect.InvariantsOf(rec.Violations), inspect.InvariantsOf(rec.Broken)) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// invariantCase returns the test of an invariant. One that the scenario declares in breaks passes, with the violations as output.
func invariantCase(rec *record.Recording, class, name string, c Context) junit.Case {
	test := junit.Case{Class: class, Name: words.Printable(name), Time: junit.Seconds(rec.Virtual)}
	if first, told := breaches(rec.Violations, name); first != nil {
		test.Time = junit.Seconds(first.At)
		test.Failure = failure(first.Message, told, c)
		return test
	}
	if first, told := breaches(rec.Broken, name); first != nil {
		test.Time = junit.Seconds(first.At)
		test.Out = "broken, as the scenario declares:\n" + told
	}
	return test
}

// breaches returns the violations of one invariant, one per line. first is nil if there are none.
func breaches(all []record.Violation, name string) (first *record.Violation, told string) {
	var b strings.Builder
	for i := range all {
		if v := &all[i]; v.Invariant == name {
			first = cmp.Or(first, v)
			b.WriteString("at " + words.Seconds(v.At) + ": " + words.Printable(v.Message) + "\n")
		}
	}
	if first != nil && first.Why != "" {
		b.WriteString(words.Printable(first.Why) + "\n")
	}
	return first, b.String()
}

// failure returns a failure with a short message, and the details with the command that reproduces it.
func failure(message, told string, c Context) *junit.Failure {
	return &junit.Failure{Message: words.Printable(message), Text: strings.TrimSpace(told) + "\nreproduce: " + words.Printable(c.Reproduce) + "\n"}
}
