package explore

import (
	"errors"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/alerts/verdict"
)

// SomebodyTold is the invariant that Options.AlertsMust adds: whenever clients are hurt, an alert about it reaches a person.
const SomebodyTold = "somebody-is-told"

// Told is what the alerting rules made of the first run of a seed.
type Told struct {
	Hurt   bool   `json:"hurtClients"`
	Untold string `json:"untold,omitempty"` // the first failure that hurt them and of which nobody was told
}

// checkAlerts returns the mistakes in a scenario's rules, before any seed runs.
func checkAlerts(base, calm *scenarios.Scenario, must bool) error {
	if problems := alerts.Validate(base); len(problems) > 0 {
		return problems
	}
	if must && !alerts.Wanted(calm) {
		return errors.New("--alerts-must needs alerting rules: use --alerts FILE, or add PrometheusRules to the manifests")
	}
	return nil
}

// told judges a run by its rules, and returns the first failure of which nobody was told as a violation. Both are nil without rules.
func (t *trial) told(rec *sim.Recording, o sim.Options) (*Told, *sim.Violation, error) {
	if rec.Interrupted || !alerts.Wanted(rec.Scenario) {
		return nil, nil, nil
	}
	seen, err := alerts.Observe(t.ctx, rec, o)
	if err != nil || !seen.Hurt() {
		return &Told{}, nil, err
	}
	v, err := seen.Judge(t.ctx, nil)
	untold := v.Untold()
	if len(untold) == 0 {
		return &Told{Hurt: true}, nil, err
	}
	f := untold[0]
	message := sim.InCluster(f.What, f.Cluster) + ", and nobody was told: " + f.Note
	return &Told{Hurt: true, Untold: message}, &sim.Violation{Invariant: SomebodyTold, At: f.From.Duration(), Message: message, Cluster: f.Cluster}, nil
}

// Alerting counts the seeds that were judged by alerting rules.
type Alerting struct {
	Judged, Hurt, Untold int
	First                *Result // the lowest seed of which nobody was told, or nil
}

func (a *Alerting) add(r *Result) {
	if r.Alerts == nil {
		return
	}
	if a.Judged++; r.Alerts.Hurt {
		a.Hurt++
	}
	if r.Alerts.Untold == "" {
		return
	}
	if a.Untold++; a.First == nil || r.Seed < a.First.Seed {
		a.First = new(*r)
	}
}

// String sums up the seeds in a sentence without a full stop. It is "" if there were no rules.
func (a Alerting) String() string {
	switch {
	case a.Judged == 0:
		return ""
	case a.Hurt == 0:
		return fmt.Sprintf("no seed hurt clients (%s without service, or lost writes)", verdict.Time(verdict.Threshold))
	case a.Untold == 0:
		return words.Count(a.Hurt, "seed") + " hurt clients, and somebody was told each time"
	}
	return fmt.Sprintf("%s hurt clients, and in %d of them nobody was told", words.Count(a.Hurt, "seed"), a.Untold)
}
