package rules

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"

	"statefulsim/scenarios/source"
	"statefulsim/sim/alerts/series"
)

// Episode is one alert from the evaluation that made it pending to the one that ended it.
type Episode struct {
	Rule        *Rule             // has the name and the for
	Labels      map[string]string // with alertname
	Annotations map[string]string // expanded when it fired, or else when it became pending
	Text        string            // the first line of its description, summary or message; the user's text
	Value       float64           // at that time

	PendingAt  time.Duration
	FiredAt    time.Duration // if Fired
	ResolvedAt time.Duration // if Resolved: the first evaluation without it, also if it was only pending
	LastAt     time.Duration // the last evaluation at which it was pending or firing

	Fired, Resolved bool

	queryOffset time.Duration // of its group
	db          *series.DB    // with what the recording rules wrote
}

// Failure is a rule whose evaluation failed, as it would in Prometheus.
type Failure struct {
	Rule  *Rule
	At    time.Duration // the first time
	Times int
	What  string

	Template *source.Pos // not nil: the rule has not failed, but this template of it is beyond a limit, and is not simulated
}

// Result is what the rules did.
type Result struct {
	Episodes []Episode // by PendingAt
	Failures []Failure
}

// evaluator is one Prometheus at work.
type evaluator struct {
	ctx         context.Context
	db          *series.DB
	engine      *promql.Engine
	keepsStates bool // some rule reads ALERTS or ALERTS_FOR_STATE
	plain       bool // take no shortcuts, so that tests can compare
	queries     int
	episodes    []*Episode
	failures    []*Failure
	templates   map[templateOf]*prepared
}

// scheduled is a group with the time of its next evaluation.
type scheduled struct {
	next, interval time.Duration
	rules          []*state
}

// Evaluate evaluates the rules from one instant until another, beginning with nothing pending. Recording rules begin earlier if others
// read their history. It does not change db. The seed chooses the phase of each group. The only error is that of ctx.
func Evaluate(ctx context.Context, set *Set, db *series.DB, from, until time.Duration, seed uint64) (Result, error) {
	return (&evaluator{ctx: ctx}).run(set, db, from, until, seed)
}

func (e *evaluator) run(set *Set, db *series.DB, from, until time.Duration, seed uint64) (Result, error) {
	e.db, e.engine, e.keepsStates = db.Layer(), e.newEngine(set), e.plain || set.reads(alertsMetric) || set.reads(forStateMetric)
	e.templates = map[templateOf]*prepared{}
	groups := e.schedule(set, from, seed)
	for len(groups) > 0 {
		g := slices.MinFunc(groups, func(a, b *scheduled) int { return cmp.Compare(a.next, b.next) })
		if g.next > until {
			break
		}
		for _, s := range g.rules {
			if g.next >= s.begins {
				e.evaluate(s, g.next)
			}
		}
		if err := e.ctx.Err(); err != nil {
			return Result{}, err
		}
		g.next += g.interval
	}
	var result Result
	for _, episode := range e.episodes {
		result.Episodes = append(result.Episodes, *episode)
	}
	for _, failure := range e.failures {
		result.Failures = append(result.Failures, *failure)
	}
	return result, nil
}

func (e *evaluator) newEngine(set *Set) *promql.Engine {
	known := map[string]parser.Expr{}
	for _, r := range set.all {
		if !e.plain && !r.query.opaque {
			known[r.Expr] = r.query.expr
		}
	}
	return promql.NewEngine(promql.EngineOpts{
		Parser:                   parsed{promQL, known},
		LookbackDelta:            lookback,
		MaxSamples:               50_000_000,     // Prometheus' default
		Timeout:                  24 * time.Hour, // it uses the real clock, on which no result may depend
		EnableAtModifier:         true,
		EnableNegativeOffset:     true,
		NoStepSubqueryIntervalFn: func(int64) int64 { return DefaultInterval.Milliseconds() },
	})
}

func (e *evaluator) schedule(set *Set, from time.Duration, seed uint64) []*scheduled {
	var groups []*scheduled
	leads, count := set.leads(), 0
	for _, g := range set.groups() {
		group, begins := &scheduled{interval: g.Interval}, from
		for _, r := range g.Rules {
			count++
			s := &state{placed: placed{r, g}, id: strconv.Itoa(count), begins: from - leads[r]}
			for _, in := range r.query.inputs {
				s.windows = append(s.windows, e.db.Window(in.LabelMatchers, in.length(), in.detail))
			}
			group.rules, begins = append(group.rules, s), min(begins, s.begins)
		}
		group.next = g.Next(begins, seed)
		groups = append(groups, group)
	}
	return groups
}

// Next returns the group's first evaluation at or after an instant. As in Prometheus (rules/group.go, EvalTimestamp), a hash spreads the
// groups over their interval. It leaves the file out, so that moving a group changes nothing.
func (g *Group) Next(at time.Duration, seed uint64) time.Duration {
	hash := sha256.Sum256(fmt.Append(nil, seed, " ", g.Name))
	phase := time.Duration(binary.BigEndian.Uint64(hash[:]) % uint64(g.Interval)).Truncate(time.Millisecond)
	wait := (phase - at) % g.Interval
	if wait < 0 {
		wait += g.Interval
	}
	return at + wait
}

// evaluate evaluates a rule once. A rule that fails keeps its alerts and its series as they are (rules/group.go, Eval).
func (e *evaluator) evaluate(s *state, at time.Duration) {
	if e.inputsChanged(s, at-s.group.QueryOffset) || e.plain {
		s.vector, s.err = e.query(e.ctx, s.Expr, e.db.Time(at-s.group.QueryOffset))
		s.results = nil
	}
	err := s.err
	if err == nil {
		err = e.apply(s, at)
	}
	if err == nil {
		return
	}
	if s.failure == nil {
		s.failure = &Failure{Rule: s.Rule, At: at, What: err.Error()}
		e.failures = append(e.failures, s.failure)
	}
	s.failure.Times++
}

// inputsChanged reports whether the query of a rule may have another result than last time. Nearly always it cannot, and finding that
// out is far cheaper than the query.
func (e *evaluator) inputsChanged(s *state, at time.Duration) bool {
	now, fed := append(s.spare[:0], 1), false // never empty, so it differs before the first query
	for i, w := range s.windows {
		var seen bool
		now, seen = w.Describe(now, at-s.query.inputs[i].offset)
		fed = fed || seen
	}
	clock := e.db.Time(at).UnixMilli()
	if fed || !s.query.quiet {
		if s.query.timed {
			now = append(now, uint64(clock))
		}
		for _, step := range s.query.steps {
			now = append(now, uint64(clock%max(step.Milliseconds(), 1)))
		}
	}
	s.inputs, s.spare = now, s.inputs
	return s.query.opaque || !slices.Equal(s.inputs, s.spare)
}

func (e *evaluator) query(ctx context.Context, text string, at time.Time) (promql.Vector, error) {
	e.queries++
	q, err := e.engine.NewInstantQuery(ctx, e.db, nil, text, at)
	if err != nil {
		return nil, err
	}
	defer q.Close()
	result := q.Exec(ctx)
	switch v := result.Value.(type) {
	case promql.Vector:
		return v, result.Err
	case promql.Scalar:
		return promql.Vector{{T: v.T, F: v.V}}, result.Err
	}
	return nil, cmp.Or(result.Err, errors.New("the result is a range or a string, not a vector"))
}
