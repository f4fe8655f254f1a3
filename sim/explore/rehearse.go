package explore

import (
	"context"
	"io"
	"time"
)

// Rehearse finds out which always and never expectations of the scenario speak of its own steps, and leaves them out: they do not hold when nothing
// happens, or an outage, a rollout or more replicas break them. It returns what else breaks although nothing happens, or nil: every seed would find that
// again.
func (s *Search) Rehearse(ctx context.Context, seed uint64) (breaks *Result, err error) {
	t := &trial{ctx: ctx, seed: seed}
	began := time.Now()
	calm, plan := true, s.generator.Calm()
	for {
		o := t.run(plan)
		switch {
		case t.host != nil:
			return nil, t.host
		case o.err != nil || ctx.Err() != nil:
			return nil, o.err
		case o.violation != nil && s.generator.Leave(o.violation.Invariant):
			fewer := *plan
			fewer.Expect = s.generator.Lasting()
			plan = &fewer
		case o.violation != nil && calm:
			breaks = &Result{Seed: seed, Verdict: Failed, Hash: o.hash, Virtual: o.virtual.Seconds(), Runs: t.runs, Wall: millisSince(began)}
			breaks.violated(o.violation)
			breaks.Scenario = written(plan, *breaks, "")
			return breaks, nil
		case !calm || len(s.generator.Lasting()) == 0:
			return nil, nil // if an invariant broke, the search will find that
		default:
			calm, plan = false, s.generator.Busy()
		}
	}
}

// LeftOut returns the always and never expectations that the search does not check, and the clients that cannot be served.
func (s *Search) LeftOut() []string { return s.generator.LeftOut() }

// HandOver returns what the rehearsal has found for TakeOver, so that other processes need not repeat it.
func (s *Search) HandOver() []byte { return s.generator.HandOver() }

// TakeOver reads what HandOver has returned.
func (s *Search) TakeOver(r io.Reader) error { return s.generator.TakeOver(r) }
