package rules

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

func (r *reader) rule(n *source.Node) *Rule {
	rule := &Rule{
		Alert: r.text(n.Get("alert")), Record: r.text(n.Get("record")), Expr: r.text(n.Get("expr")),
		For: r.duration(n.Get("for")), KeepFiringFor: r.duration(n.Get("keep_firing_for")),
		Labels: r.labels(n.Get("labels"), "label"), Annotations: r.labels(n.Get("annotations"), "annotation"), Pos: n.Pos(),
		places: map[string]source.Pos{},
	}
	switch {
	case rule.Alert != "" && rule.Record != "":
		r.Wrong(n.Get("record"), "the rule has both alert and record", "make two rules of it")
	case rule.Alert != "":
		r.templates(rule, n.Get("labels"), "label")
		r.templates(rule, n.Get("annotations"), "annotation")
	case rule.Record != "":
		r.recording(n, rule)
	default:
		r.Wrong(n, "the rule has neither alert nor record", "name it, as in alert: DatabaseDown")
	}
	r.expression(n, rule)
	return rule
}

func (r *reader) recording(n *source.Node, rule *Rule) {
	refuse := func(field string, set bool) {
		if set {
			r.Wrong(n.Get(field), "a recording rule cannot have "+field, "remove it, or write alert instead of record")
		}
	}
	refuse("for", rule.For != 0)
	refuse("keep_firing_for", rule.KeepFiringFor != 0)
	refuse("annotations", len(rule.Annotations) > 0)
	if strings.ContainsAny(rule.Record, "{}") {
		r.Wrong(n.Get("record"), "the name of a recorded metric cannot have braces", "put the selector in expr")
	}
}

func (r *reader) expression(rule *source.Node, into *Rule) {
	n, name := rule.Get("expr"), words.Quoted(into.Name())
	var err error
	switch {
	case n != nil && n.Kind == source.Mapping:
		r.Problems[len(r.Problems)-1].Cure = "put an expression that begins with a brace in quotes"
	case into.Expr == "":
		r.Wrong(rule, "the rule "+name+" has no expr", "add one, such as expr: up == 0")
	case len(into.Expr) > maxExpr:
		r.Wrong(n, fmt.Sprintf("the expr of %s is longer than %d KiB", name, maxExpr>>10), "move parts of it into recording rules")
	default:
		into.query, err = parse(into.Expr)
	}
	if err == nil {
		return
	}
	at := n.Place
	if all, is := errors.AsType[parser.ParseErrors](err); is && len(all) > 0 {
		at, err = within(n, into.Expr, int(all[0].PositionRange.Start)), all[0].Err
	}
	r.Report(at.Problem(fmt.Sprintf("the expr of %s is not PromQL: %v", name, err), "correct it: Prometheus would refuse the whole file"))
}

// within returns the place of a byte of a scalar's text. If YAML has folded or escaped that line, it returns the place of the scalar.
func within(n *source.Node, text string, offset int) source.Place {
	before := text[:min(max(offset, 0), len(strings.TrimRight(text, "\n")))]
	begin := strings.LastIndexByte(before, '\n') + 1
	line, _, _ := strings.Cut(text[begin:], "\n")
	at := source.Place{In: n.In, Line: n.Line + strings.Count(before, "\n")}
	if n.Style == source.Block {
		at.Line++
	}
	if i := n.In.Line + at.Line - 1; i < len(n.In.Lines) {
		if column := strings.LastIndex(n.In.Lines[i], line); column >= 0 {
			at.Column = utf8.RuneCountInString(n.In.Lines[i][:column]+before[begin:]) + 1
			return at
		}
	}
	return n.Place
}

// templatePlace matches how text/template begins an error.
var templatePlace = lazy.Regexp(`^template: [^:]*:\d+: `)

func (r *reader) templates(rule *Rule, n *source.Node, what string) {
	if n == nil {
		return
	}
	for i, key := range n.Keys {
		if text := n.Values[i].Text; strings.Contains(text, "{{") {
			if rule.places[text] = n.Values[i].Pos(); len(text) > maxExpr { // it will not be expanded
				continue
			}
			if err := expander(context.Background(), "", text, promql.Sample{}, nil).ParseTest(); err != nil {
				r.Wrong(n.Values[i], fmt.Sprintf("the %s %s is not a valid template: %s", what, words.Quoted(key.Name), templatePlace.ReplaceAllString(err.Error(), "")),
					"write values as in {{ $labels.pod }} and {{ $value }}")
			}
		}
	}
}
