package explore

import (
	"errors"
	"fmt"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/alerts/verdict"
)

// SomebodyPaged is the invariant that Options.AlertsMust adds: whenever clients are hurt, an alert about it reaches a person.
const SomebodyPaged = "somebody-is-paged"

// Told is what the alerting rules made of the first run of a seed.
type Told struct {
	Hurt    bool   `json:"hurtClients"`
	Unpaged string `json:"unpaged,omitempty"` // the first failure that hurt them and paged nobody
	Unknown bool   `json:"unknown,omitempty"` // no judged rule told of that failure, and some rules were not judged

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
	if unpaged := v.Unpaged(); len(unpaged) > 0 {
		t.Unknown = unpaged[0].Unknown
		t.Unpaged = sim.InCluster(unpaged[0].What, unpaged[0].Cluster) + ", and " + unpaged[0].Silence() + ": " + unpaged[0].Note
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

// told judges a run by its rules, and returns the first failure that paged nobody as a violation. Both are nil without rules.
func (t *trial) told(rec *sim.Recording, o sim.Options) (*Told, *sim.Violation, error) {
	if rec.Interrupted || !alerts.Wanted(rec.Scenario) {
		return nil, nil, nil
	}
	seen, err := alerts.Observe(t.ctx, rec, o)
	if err != nil || !seen.Hurt() {
		return &Told{}, nil, err
	}
	v, err := seen.Judge(t.ctx, nil)
	told, unpaged := toldOf(v), v.Unpaged()
	if len(unpaged) == 0 {
		return told, nil, err
	}
	f := unpaged[0]
	return told, &sim.Violation{Invariant: SomebodyPaged, At: f.From.Duration(), Message: told.Unpaged, Cluster: f.Cluster}, nil
}

// Alerting counts the seeds that were judged by alerting rules.
type Alerting struct {
	Judged, Hurt, Unpaged int
	Unknown               int     // those of Unpaged in which a rule that was not judged may have told
	First                 *Result // the lowest seed that paged nobody, or nil
}

func (a *Alerting) add(r *Result) {
	if r.Alerts == nil {
		return
	}
	if a.Judged++; r.Alerts.Hurt {
		a.Hurt++
	}
	if r.Alerts.Unpaged == "" {
		return
	}
	if r.Alerts.Unknown {
		a.Unknown++
	}
	if a.Unpaged++; a.First == nil || r.Seed < a.First.Seed {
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
	case a.Unpaged == 0:
		return hurt + ", and somebody was paged each time."
	}
	silence := "nobody was paged"
	if a.Unknown > 0 {
		silence = "no page is known"
	}
	return fmt.Sprintf("%s, and in %d of them %s. %s", hurt, a.Unpaged, silence, verdict.Doubt(a.First.Alerts.NotJudged, a.First.Alerts.Rules))
}
