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

	// If clients were hurt: the number of alerting rules, and of those that could not be judged.
	Rules     int `json:"rules,omitempty"`
	NotJudged int `json:"notJudged,omitempty"`
}

// toldOf shortens a verdict. It returns nil for nil.
func toldOf(v *verdict.Verdict) *Told {
	if v == nil {
		return nil
	}
	t := &Told{Hurt: len(v.Hurt()) > 0, Rules: v.Rules, NotJudged: len(v.NotJudged)}
	if untold := v.Untold(); len(untold) > 0 {
		t.Untold = sim.InCluster(untold[0].What, untold[0].Cluster) + ", and nobody was told: " + untold[0].Note
	}
	return t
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
	told, untold := toldOf(v), v.Untold()
	if len(untold) == 0 {
		return told, nil, err
	}
	f := untold[0]
	return told, &sim.Violation{Invariant: SomebodyTold, At: f.From.Duration(), Message: told.Untold, Cluster: f.Cluster}, nil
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

// Answer sums up the runs, or returns "" if there were no rules. unit is what a run is called: "seed".
func (a *Alerting) Answer(unit string) string {
	hurt := fmt.Sprintf("Clients were hurt in %d of %s", a.Hurt, words.Count(a.Judged, unit))
	switch {
	case a.Judged == 0:
		return ""
	case a.Hurt == 0:
		return fmt.Sprintf("No %s hurt clients (%s without service, or lost writes).", unit, verdict.Time(verdict.Threshold))
	case a.Untold == 0:
		return hurt + ", and somebody was told each time."
	}
	return fmt.Sprintf("%s, and in %d of them nobody was told. %s", hurt, a.Untold, verdict.Doubt(a.First.Alerts.NotJudged, a.First.Alerts.Rules))
}
