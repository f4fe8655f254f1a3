package rules

import (
	"fmt"
	"math"
	"time"

	"github.com/prometheus/prometheus/promql/parser"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// mirrored has the operator that says the same with its sides swapped. != is missing, because NaN satisfies it.
var mirrored = map[parser.ItemType]parser.ItemType{parser.EQLC: parser.EQLC, parser.GTR: parser.LSS, parser.LSS: parser.GTR, parser.GTE: parser.LTE, parser.LTE: parser.GTE}

// comparison splits a filter such as x > 3 or 3 < x. subject is nil for any other expression.
func comparison(expr parser.Expr) (subject parser.Expr, op parser.ItemType, with float64) {
	e, is := unwrapped(expr).(*parser.BinaryExpr)
	if !is || e.ReturnBool || mirrored[e.Op] == 0 {
		return nil, 0, 0
	}
	if number, is := unwrapped(e.RHS).(*parser.NumberLiteral); is {
		return unwrapped(e.LHS), e.Op, number.Val
	}
	if number, is := unwrapped(e.LHS).(*parser.NumberLiteral); is {
		return unwrapped(e.RHS), mirrored[e.Op], number.Val
	}
	return nil, 0, 0
}

func (w *world) whyNeverTrue(e *parser.BinaryExpr) string {
	subject, op, with := comparison(e)
	b := w.boundsOf(subject)
	above, below := with > b.most || with == b.most && op == parser.GTR, with < b.least || with == b.least && op == parser.LSS
	if b.why != "" && (above && op != parser.LSS && op != parser.LTE || below && op != parser.GTR && op != parser.GTE) {
		return fmt.Sprintf(`%s, so "%s %v" is never true`, b.why, op, with)
	}
	return ""
}

// bounds are the values that an expression can have. They are unknown if why is empty.
type bounds struct {
	least, most float64
	why         string
}

// The metrics whose values are known, from the documentation of kube-state-metrics and of the exporters.
var (
	flags = lazy.Regexp(`^(up|(mysql|pg|redis|mongodb|cnpg_collector)_up|etcd_server_has_leader|kube_\w+_(info|owner|status_phase|status_condition|reason)|` +
		`kube_pod_(container_)?status_(ready|scheduled|running|waiting|terminated)|kube_node_spec_(taint|unschedulable)|kube_job_(complete|failed))$`)
	counts = lazy.Regexp(`^kube_\w+_(total|replicas|replicas_\w+)$`)
)

func (w *world) boundsOf(expr parser.Expr) bounds {
	switch e := unwrapped(expr).(type) {
	case *parser.VectorSelector:
		if name := w.scraped(e); flags.MatchString(name) {
			return bounds{0, 1, name + " is 0 or 1"}
		} else if counts.MatchString(name) {
			return bounds{0, math.Inf(1), name + " is never negative"}
		}
	case *parser.MatrixSelector:
		return w.boundsOf(e.VectorSelector)
	case *parser.AggregateExpr:
		switch e.Op {
		case parser.COUNT:
			return bounds{1, math.Inf(1), "count() of nothing has no result, rather than 0"}
		case parser.MIN, parser.MAX, parser.TOPK, parser.BOTTOMK:
			return w.boundsOf(e.Expr)
		}
	case *parser.Call:
		switch name, span := w.scrapedRange(e); e.Func.Name {
		case "absent", "absent_over_time":
			return bounds{1, 1, e.Func.Name + "() is 1 or has no result"}
		case "count_over_time":
			return bounds{1, math.Inf(1), "count_over_time() of nothing has no result, rather than 0"}
		case "max_over_time", "min_over_time", "last_over_time":
			return w.boundsOf(e.Args[0])
		case "changes", "resets":
			if name != "" {
				samples := (span-1)/w.interval(name) + 1
				return bounds{0, float64(samples - 1), fmt.Sprintf("a range of %s has only %s when scrapes are %s apart",
					words.Length(span), words.Count(int(samples), "sample"), words.Length(w.interval(name)))}
			}
		}
	}
	return bounds{}
}

// whyTooManyRestarts recognises an alert that wants a container to restart faster, and for longer, than the kubelet lets it.
func (w *world) whyTooManyRestarts(g *Group, r *Rule) string {
	subject, op, threshold := comparison(r.query.expr)
	call, is := subject.(*parser.Call)
	if !is || op != parser.GTR && op != parser.GTE || call.Func.Name != "increase" && call.Func.Name != "rate" {
		return ""
	}
	name, span := w.scrapedRange(call)
	if name != "kube_pod_container_status_restarts_total" {
		return ""
	}
	if call.Func.Name == "rate" {
		threshold *= span.Seconds()
	}
	// Prometheus extrapolates from two samples to the edges of the range, but by no more than 1.1 intervals on each side.
	interval := w.interval(name)
	seen := threshold / min(float64(span)/float64(interval), 3.2)
	each := math.Ceil(seen)
	if op == parser.GTR {
		each = math.Floor(seen) + 1
	}
	// Ranges that do not overlap need restarts of their own. After ten minutes the kubelet may forget the back-off.
	stride := (span + g.Interval - 1) / g.Interval * g.Interval
	for ranges, last := 1.0, time.Duration(0); last <= r.For && last+span+interval <= 10*time.Minute; ranges, last = ranges+1, last+stride {
		if most := mostRestarts(last + span + interval); ranges*each > float64(most) {
			return fmt.Sprintf("it needs %.0f restarts of one container within %s, and the kubelet's default back-off allows %d", ranges*each, words.Length(last+span), most)
		}
	}
	return ""
}

// mostRestarts returns how often a container can restart within a time: at once, then after 10 s, 20 s and so on, up to 5 minutes
// (kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle, "Container restart policy").
func mostRestarts(within time.Duration) (restarts int) {
	for at, wait := time.Duration(0), 10*time.Second; at <= within; at, wait = at+wait, min(2*wait, 5*time.Minute) {
		restarts++
	}
	return restarts
}
