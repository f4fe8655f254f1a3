package check

import (
	"io"
	"slices"
	"strings"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/format/junit"
)

// JUnit writes the card as JUnit XML: a suite with a test for each run, and one with a test for each rule, which fails if something
// must be changed. With alerting rules there is a third suite. The error is that of w.
func (c *Card) JUnit(w io.Writer) error {
	return junit.Write(w, append(c.Suites(), junit.OfBugs(c.Bugs)...))
}

// Suites returns what JUnit writes about the items that have a result.
func (c *Card) Suites() []junit.Suite {
	suites := []junit.Suite{c.drillSuite(), c.adviceSuite()}
	if c.Alerts != nil {
		suites = append(suites, c.Alerts.suite())
	}
	return suites
}

func (c *Card) drillSuite() junit.Suite {
	s := junit.Suite{Name: "sim check: drills"}
	if c.Scope != "" {
		s.Add(junit.Case{Class: "drills", Name: c.Scope, Out: c.Verdict})
	}
	for i := range c.Results {
		r := &c.Results[i]
		test := junit.Case{Class: "drills." + r.Drill, Name: strings.TrimSpace(r.Drill + " " + r.Target)}
		switch {
		case r.Bug != "":
			continue
		case r.fails():
			test.Failure = &junit.Failure{Message: r.Verdict + ": " + r.Reason, Text: r.told()}
		case r.Verdict != Yes:
			test.Out = r.told()
		}
		s.Add(test)
	}
	return s
}

func (c *Card) adviceSuite() junit.Suite {
	s := junit.Suite{Name: "sim check: manifests"}
	all := slices.Clone(rules.All)
	for i := range c.Advice {
		if a := &c.Advice[i]; !slices.ContainsFunc(all, func(r rules.Rule) bool { return r.ID == a.Rule }) {
			all = append(all, *a.tip.Rule)
		}
	}
	for _, rule := range all {
		test := junit.Case{Class: "manifests." + rule.Severity, Name: rule.ID}
		var told []string
		open := false
		for _, a := range c.Advice {
			if a.Rule == rule.ID {
				open = open || a.Severity == rules.Must && a.Accepted == ""
				told = append(told, a.place.String()+"  "+a.Path+"\n"+a.Object+": "+a.What+"\n"+a.Why+"\n"+a.YAML+"\n"+a.Proof+"\n"+accepted(a.Accepted))
			}
		}
		switch text := strings.Join(told, "\n"); {
		case open:
			test.Failure = &junit.Failure{Message: rule.When, Text: text}
		case slices.ContainsFunc(c.sets, func(set rules.Set) bool { return c.Bugs.Has(rule.Item(&set)) }):
			continue
		default:
			test.Out = text
		}
		s.Add(test)
	}
	return s
}

// told is the reason of a verdict and what is stuck, with all fixes.
func (r *Result) told() string {
	var b strings.Builder
	b.WriteString(r.Verdict + ": " + r.Reason + "\n" + accepted(r.Accepted))
	for _, s := range r.Stuck {
		b.WriteString("\n" + s.Object + ": " + s.State + "\n" + s.Rule + "\n")
		for _, cure := range s.Cures {
			b.WriteString("fix: " + cure.String() + "\n")
		}
	}
	return b.String()
}

func accepted(reason string) string {
	if reason == "" {
		return ""
	}
	return "accepted: " + reason + "\n"
}
