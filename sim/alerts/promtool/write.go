package promtool

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
)

// text builds the file. It has comments and entries of one line, which an encoder would not give it.
type text struct{ strings.Builder }

func (b *text) line(format string, args ...any) { fmt.Fprintf(b, format+"\n", args...) }

// Write writes the test. reproduce is the command that repeats the run. The error is that of w.
func (t *Test) Write(w io.Writer, reproduce string) error {
	var b text
	b.line("# A simulated run as a test of alerting rules: promtool test rules %s", words.Printable(t.place.File))
	b.line("# The run: %s", words.Printable(reproduce))
	if t.origin < 0 {
		b.line("# It begins at %s here. Before its first fault, the cluster is taken to have been steady.", clock(-t.origin))
	} else {
		b.line("# The test begins %s into the run.", clock(t.origin))
	}
	b.line("rule_files:")
	for _, file := range append(slices.Clone(t.files), t.RulesFile()) {
		if file != "" {
			b.line("  - %s", quote(file))
		}
	}
	b.line("evaluation_interval: %s", clock(step))
	b.line("group_eval_order:")
	listed := map[string]bool{}
	for _, g := range t.groups {
		if !listed[g.Name] {
			b.line("  - %s", quote(g.Name))
		}
		listed[g.Name] = true
	}
	b.line("tests:")
	for i := range t.cases {
		b.testCase(sim.InCluster(t.name, t.cases[i].cluster), &t.cases[i], t.origin)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (b *text) testCase(name string, c *testCase, origin time.Duration) {
	b.line("  - name: %s", quote(name))
	for _, f := range c.failures {
		if f.Template != nil {
			b.line("    # promtool may not end: a template of the rule %s is not simulated, since %s", words.Printable(f.Rule.Name()), f.What)
			continue
		}
		b.line("    # promtool will stop at the rule %s, which fails: %s", words.Printable(f.Rule.Name()), words.Printable(f.What))
	}
	b.line("    interval: %s # keeps samples off the edges of ranges, where Prometheus 2 and 3 differ", clock(spacing))
	b.line("    alert_rule_test:")
	for _, one := range c.checks {
		b.check(one, origin)
	}
	b.line("    input_series:")
	for _, s := range c.series {
		b.line("      - series: %s", quote(s.labels.Get(model.MetricNameLabel)+labels.NewBuilder(s.labels).Del(model.MetricNameLabel).Labels().String()))
		b.line("        values: %s", quote(notation(s.cells)))
	}
}

func (b *text) check(c check, origin time.Duration) {
	note := ""
	if c.note != "" {
		note = " # " + c.note + ", at " + verdict.Time(origin+c.at).String() + " of the run"
	}
	if len(c.firing) == 0 {
		b.line("      - {eval_time: %s, alertname: %s, exp_alerts: []}%s", clock(c.at), quote(c.alert), note)
		return
	}
	b.line("      - eval_time: %s%s", clock(c.at), note)
	b.line("        alertname: %s", quote(c.alert))
	b.line("        exp_alerts:")
	for _, e := range c.firing {
		own := maps.Clone(e.Labels)
		delete(own, labels.AlertName)
		b.line("          - exp_labels:")
		b.pairs(own)
		b.line("            exp_annotations:")
		b.pairs(e.Annotations)
	}
}

func (b *text) pairs(all map[string]string) {
	for _, key := range slices.Sorted(maps.Keys(all)) {
		name := key
		if !model.LegacyValidation.IsValidLabelName(key) || key == "null" {
			name = quote(key)
		}
		b.line("              %s: %s", name, quote(all[key]))
	}
}

// quote returns a YAML string on one line. YAML's double quotes know all of Go's escapes.
func quote(s string) string {
	if strings.Contains(s, `"`) && !strings.ContainsFunc(s, func(r rune) bool { return r == '\'' || !strconv.IsPrint(r) }) {
		return "'" + s + "'"
	}
	return strconv.Quote(s)
}

func clock(d time.Duration) string { return model.Duration(d).String() }
