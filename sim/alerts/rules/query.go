package rules

import (
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"

	"statefulsim/sim/alerts/series"
)

const (
	lookback = 5 * time.Minute // Prometheus' default for --query.lookback-delta

	maxHistory = 24 * time.Hour
	maxOffset  = maxHistory - time.Hour
	maxSteps   = 100_000 // of nested subqueries together
)

// promQL takes experimental functions, since a cluster may have turned them on.
var promQL = parser.NewParser(parser.Options{EnableExperimentalFunctions: true})

// query is an expression, with what its result depends on.
type query struct {
	expr   parser.Expr
	inputs []input
	steps  []time.Duration // of its subqueries, which fall on multiples of them

	times  float64  // how often its innermost subquery is evaluated
	timed  bool     // it reads the clock
	opaque bool     // it may depend on more than its inputs and the clock
	quiet  bool     // it has no result while its inputs are empty
	beyond []string // what it asks for that no run has
}

// input is a selector, with the times that it reads.
type input struct {
	*parser.VectorSelector
	offset, span time.Duration // with those of the subqueries around it
	instant      bool          // it looks back from the beginning of the span
	detail       series.Detail
	excludes     bool // its series only take results away, as on the right of unless
}

// details has the functions that need less than the shape of a range (promql/functions.go).
var details = map[string]series.Detail{
	"absent_over_time": series.Values, "present_over_time": series.Values, "changes": series.Values, "resets": series.Values,
	"first_over_time": series.Values, "last_over_time": series.Values, "max_over_time": series.Values, "min_over_time": series.Values,

	// These have no result for a single sample.
	"rate": series.Slope, "irate": series.Slope, "increase": series.Slope, "delta": series.Slope, "idelta": series.Slope,
	"deriv": series.Slope, "predict_linear": series.Slope,
}

func parse(text string) (*query, error) {
	expr, err := promQL.ParseExpr(text)
	if err != nil {
		return nil, err
	}
	q := &query{expr: expr}
	q.walk(expr, input{instant: true}, 1)
	q.quiet = whyEmpty(expr, func(e parser.Expr) string {
		if _, is := e.(*parser.VectorSelector); is {
			return "no series"
		}
		return ""
	}) != ""
	return q, nil
}

// walk collects the inputs of a node. in describes what is around it, and times is how often it is evaluated.
func (q *query) walk(node parser.Node, in input, times float64) {
	q.times = max(q.times, times)
	switch n := node.(type) {
	case *parser.VectorSelector:
		in.VectorSelector, in.offset = n, in.offset+n.OriginalOffset
		q.opaque = q.opaque || n.StartOrEnd != 0 || n.Timestamp != nil || n.OriginalOffsetExpr != nil
		if in.offset < 0 || in.offset > maxOffset || n.Timestamp != nil || n.OriginalOffsetExpr != nil {
			q.beyond = append(q.beyond, n.String())
		}
		q.inputs = append(q.inputs, in)
	case *parser.MatrixSelector:
		if in.detail == series.Latest {
			in.detail = series.Shape
		}
		in.span, in.instant, q.opaque = in.span+n.Range, false, q.opaque || n.RangeExpr != nil
	case *parser.SubqueryExpr:
		step := n.Step
		if step == 0 {
			step = DefaultInterval
		}
		in.span, in.offset, in.detail = in.span+n.Range, in.offset+n.OriginalOffset, series.Shape
		q.steps = append(q.steps, step)
		q.opaque = q.opaque || n.StartOrEnd != 0 || n.Timestamp != nil || n.RangeExpr != nil || n.StepExpr != nil || n.OriginalOffsetExpr != nil
		if times *= max(float64(n.Range/step), 1); times > maxSteps || n.Timestamp != nil {
			q.beyond = append(q.beyond, n.String())
		}
	case *parser.Call:
		q.call(n, in, times)
		return
	case *parser.BinaryExpr:
		q.walk(n.LHS, in, times)
		in.excludes = in.excludes != (n.Op == parser.LUNLESS)
		q.walk(n.RHS, in, times)
		return
	}
	for _, child := range parser.Children(node) {
		q.walk(child, in, times)
	}
}

func (q *query) call(n *parser.Call, in input, times float64) {
	name := n.Func.Name
	_, timed := promql.AtModifierUnsafeFunctions[name]
	q.timed = q.timed || timed && name != "predict_linear" // that one needs only the distances of its samples
	q.opaque = q.opaque || n.Func.Experimental
	in.excludes = in.excludes && name != "absent" && name != "absent_over_time"
	for _, arg := range n.Args {
		inner := in
		if arg.Type() == parser.ValueTypeMatrix && in.detail == series.Latest {
			inner.detail = details[name]
		}
		q.walk(arg, inner, times)
	}
}

// length is that of the window in which the input finds its samples.
func (in input) length() time.Duration {
	if in.instant {
		return in.span + lookback
	}
	return in.span
}

// names returns the metrics that the input reads, or nil if it does not list them.
func (in input) names() []string {
	if name := series.NameIn(in.LabelMatchers); name != "" {
		return []string{name}
	}
	for _, m := range in.LabelMatchers {
		if m.Name == model.MetricNameLabel && m.Type == labels.MatchRegexp && len(m.SetMatches()) > 0 {
			return m.SetMatches()
		}
	}
	return nil
}

// parsed is a parser that knows some expressions already. The engine only takes text, and parsing it costs as much as a small query.
type parsed struct {
	parser.Parser
	known map[string]parser.Expr
}

func (p parsed) ParseExpr(text string) (parser.Expr, error) {
	if expr := p.known[text]; expr != nil {
		return clone(expr), nil
	}
	return p.Parser.ParseExpr(text)
}

// clone copies all that the engine changes in an expression.
func clone(expr parser.Expr) parser.Expr {
	switch e := expr.(type) {
	case *parser.AggregateExpr:
		c := *e
		c.Expr, c.Param, c.Grouping = clone(e.Expr), clone(e.Param), slices.Clone(e.Grouping)
		return &c
	case *parser.BinaryExpr:
		c := *e
		c.LHS, c.RHS = clone(e.LHS), clone(e.RHS)
		if e.VectorMatching != nil {
			c.VectorMatching = new(*e.VectorMatching)
			c.VectorMatching.MatchingLabels = slices.Clone(e.VectorMatching.MatchingLabels)
		}
		return &c
	case *parser.Call:
		c := *e
		c.Args = make(parser.Expressions, len(e.Args))
		for i, arg := range e.Args {
			c.Args[i] = clone(arg)
		}
		return &c
	case *parser.MatrixSelector:
		c := *e
		c.VectorSelector = clone(e.VectorSelector)
		return &c
	case *parser.SubqueryExpr:
		c := *e
		c.Expr = clone(e.Expr)
		return &c
	case *parser.ParenExpr:
		return &parser.ParenExpr{Expr: clone(e.Expr), PosRange: e.PosRange}
	case *parser.UnaryExpr:
		return &parser.UnaryExpr{Op: e.Op, Expr: clone(e.Expr), StartPos: e.StartPos}
	case *parser.VectorSelector:
		return new(*e)
	}
	return expr // a literal, or nil
}

func unwrapped(expr parser.Expr) parser.Expr {
	for {
		paren, is := expr.(*parser.ParenExpr)
		if !is {
			return expr
		}
		expr = paren.Expr
	}
}
