package alerts

import (
	"context"
	"errors"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/alerts/verdict"
)

// Wanted reports whether a scenario has rules: in Alerts, or as PrometheusRules among its manifests or those of its steps.
func Wanted(s *scenarios.Scenario) bool { return false }

// Validate returns the mistakes in Scenario.Alerts and in the conditions about alerts.
func Validate(s *scenarios.Scenario) scenarios.Problems { return nil }

// Warnings returns what is odd in the rules, and the mistakes in PrometheusRules among the manifests, which are left out.
func Warnings(s *scenarios.Scenario) scenarios.Problems { return nil }

// Observation is what monitoring would have seen of a run. It is not safe for concurrent use.
type Observation struct {
	Clusters    []*Prometheus // one for each cluster
	From, Until time.Duration // rules are evaluated between these instants
}

// Prometheus is the monitoring of one cluster.
type Prometheus struct {
	Cluster string
	Rules   *rules.Set // the scenario's own
	DB      *series.DB // has the metrics of all rules that were judged so far
}

// Observe prepares a recording to be judged. The scenario need not have rules. o are the options of the run.
func Observe(ctx context.Context, rec *sim.Recording, o sim.Options) (*Observation, error) {
	return nil, errors.ErrUnsupported
}

// Judge evaluates rules, and holds their alerts against the failures of the run. With nil it takes the scenario's own.
func (o *Observation) Judge(ctx context.Context, set *rules.Set) (*verdict.Verdict, error) {
	return nil, errors.ErrUnsupported
}

// Evaluate returns those of the rules that one cluster can judge, and what they did there. With nil it takes the scenario's own.
func (o *Observation) Evaluate(ctx context.Context, p *Prometheus, set *rules.Set) (rules.Sorted, rules.Result, error) {
	return rules.Sorted{}, rules.Result{}, errors.ErrUnsupported
}

// Attach is the function Attach for a recording that has been observed.
func (o *Observation) Attach(ctx context.Context) error { return errors.ErrUnsupported }

func leaveOpen(*sim.Recording) {}
