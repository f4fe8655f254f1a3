package rules

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/prometheus/prometheus/promql/parser"

	"statefulsim/controller/words"
	"statefulsim/sim/alerts/series"
)

// whyEmpty returns why an expression never has a result, or "" if it may have one. known gives the reasons of single nodes.
func whyEmpty(expr parser.Expr, known func(parser.Expr) string) string {
	if why := known(expr); why != "" {
		return why
	}
	switch e := expr.(type) {
	case *parser.ParenExpr, *parser.UnaryExpr, *parser.SubqueryExpr, *parser.MatrixSelector:
		return whyEmpty(parser.Children(e)[0].(parser.Expr), known)
	case *parser.AggregateExpr:
		return whyEmpty(e.Expr, known)
	case *parser.Call:
		for _, arg := range e.Args {
			takesSeries := arg.Type() == parser.ValueTypeVector || arg.Type() == parser.ValueTypeMatrix
			if takesSeries && e.Func.ReturnType == parser.ValueTypeVector && !strings.HasPrefix(e.Func.Name, "absent") {
				return whyEmpty(arg, known)
			}
		}
	case *parser.BinaryExpr:
		left := whyEmpty(e.LHS, known)
		switch {
		case e.Op == parser.LUNLESS:
			return left
		case e.Op != parser.LOR:
			return cmp.Or(left, whyEmpty(e.RHS, known))
		case whyEmpty(e.RHS, known) != "":
			return left
		}
	}
	return ""
}

// whyEmpty returns why a rule would never have a result in a real cluster, or "" if that is not certain.
func (w *world) whyEmpty(r *Rule) string {
	if why, seen := w.empty[r]; seen {
		return why
	}
	w.empty[r] = ""
	w.empty[r] = whyEmpty(r.query.expr, func(expr parser.Expr) string {
		switch e := expr.(type) {
		case *parser.VectorSelector:
			return w.whyNoSeries(e)
		case *parser.Call:
			if name, span := w.scrapedRange(e); details[e.Func.Name] == series.Slope && name != "" && span <= w.interval(name) {
				return fmt.Sprintf("%s() needs two samples, and a range of %s has only one when scrapes are %s apart", e.Func.Name, words.Length(span), words.Length(w.interval(name)))
			}
		case *parser.BinaryExpr:
			return w.whyNeverTrue(e)
		}
		return ""
	})
	return w.empty[r]
}

func (w *world) whyNoSeries(e *parser.VectorSelector) (why string) {
	name := series.NameIn(e.LabelMatchers)
	switch {
	case w.fed[name] || name == alertsMetric || name == forStateMetric:
	case len(w.writers[name]) > 0:
		for _, p := range w.writers[name] {
			if why = w.whyEmpty(p.Rule); why == "" {
				break
			}
		}
	default:
		return w.Gone.why(name) // not Off: the flags of the real exporter are unknown
	}
	return why
}

func (a Absence) why(name string) string {
	if a != nil {
		if why, absent := a(name); absent {
			return why
		}
	}
	return ""
}

// interval returns the least time between two scrapes of a metric. If it has no series, any target could be the one that has it.
func (w *world) interval(name string) (least time.Duration) {
	if w.db == nil {
		return w.Interval
	}
	for _, name := range []string{name, "up"} {
		for _, s := range w.db.Match(metric(name)...) {
			if d := s.Interval(); d > 0 && (least == 0 || d < least) {
				least = d
			}
		}
		if least > 0 {
			return least
		}
	}
	return w.Interval
}

// scraped returns the name of a metric that only targets of this world write, or "".
func (w *world) scraped(expr parser.Expr) string {
	if e, is := expr.(*parser.VectorSelector); is {
		if name := series.NameIn(e.LabelMatchers); w.fed[name] && len(w.writers[name]) == 0 {
			return name
		}
	}
	return ""
}

// scrapedRange returns the metric and the range in a call such as rate(x[5m]), or "".
func (w *world) scrapedRange(call *parser.Call) (string, time.Duration) {
	if len(call.Args) > 0 {
		if m, is := unwrapped(call.Args[0]).(*parser.MatrixSelector); is && m.RangeExpr == nil {
			return w.scraped(m.VectorSelector), m.Range
		}
	}
	return "", 0
}
