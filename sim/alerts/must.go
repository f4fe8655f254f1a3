//go:build !slim

package alerts

import (
	"context"

	"statefulsim/sim"
	"statefulsim/sim/alerts/rules"
)

// mustPage is the name of the expectation that Must adds.
const mustPage = "somebody is paged if clients are hurt"

// Must adds an expectation to a judged recording: of each failure that hurt clients, an alert has reached a person.
func Must(rec *sim.Recording) {
	o := sim.Outcome{Name: mustPage, Passed: !rec.Interrupted, Open: rec.Interrupted, At: rec.Virtual}
	if unpaged := rec.Alerts.Unpaged(); len(unpaged) > 0 && !o.Open {
		o.Passed, o.Message = false, rec.Alerts.AnswerFor(&unpaged[0])
	}
	rec.Expectations = append(rec.Expectations, o)
}

// Halve judges the run again with each for halved, and keeps the result in Verdict.Halved. The run must have been judged.
func (o *Observation) Halve(ctx context.Context, rec *sim.Recording) (err error) {
	var own []*rules.Set
	for _, p := range o.Clusters {
		own = append(own, p.Rules)
	}
	rec.Alerts.Halved, err = o.Judge(ctx, rules.Merge(own...).Map(func(r *rules.Rule) bool {
		r.For /= 2
		return true
	}))
	return err
}
