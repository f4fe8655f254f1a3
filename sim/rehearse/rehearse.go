// Package rehearse judges a rehearsed disaster by its recording: how much data was lost, how long the recovery took, whether its runbook could be
// followed to the end, and whether the data that came back is right. It reads the clients' history, never a status.
package rehearse

import (
	"cmp"
	"encoding/json"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/why"
)

// Report is the result of a drill.
type Report struct {
	Scenario string   `json:"scenario"`
	Seed     uint64   `json:"seed"`
	Disaster []string `json:"disaster"`         // what happened, in the scenario language
	Struck   bool     `json:"struck"`           // whether it happened at all; if not, the rest is empty
	Missed   string   `json:"missed,omitempty"` // why it did not happen
	At       Seconds  `json:"atSeconds"`        // when it struck

	Loss Loss     `json:"loss"`
	Why  []string `json:"why,omitempty"` // if data is missing: what made the copies of it fail, or made them useless

	Causes []why.Reason `json:"-"`                      // those of Why that a backup or a restore has given
	Silent []string     `json:"notSimulated,omitempty"` // what Jobs and databases do in reality, and not in the simulation
	Trust  []string     `json:"assumed,omitempty"`      // what people are assumed to do besides the runbook, and what is assumed of the data
	Wrong  []string     `json:"wrong,omitempty"`        // what clients read after the disaster although it was never written, or had been deleted
	Phases []Phase      `json:"phases"`                 // of the recovery, in order

	Recovered bool     `json:"recovered"`          // the runbook was followed to its end, and clients are served
	Took      Seconds  `json:"tookSeconds"`        // if it recovered: from the disaster until then
	Unserved  []string `json:"unserved,omitempty"` // the clients that no request succeeded for until the end
	Down      []string `json:"down,omitempty"`     // the StatefulSets without a client that have stayed down
	Failure   *Failure `json:"failure,omitempty"`  // where the runbook could not be followed any further

	Alerts  *verdict.Verdict `json:"alerts,omitempty"`  // if the run was judged by alerting rules
	Unpaged bool             `json:"unpaged,omitempty"` // it fails because somebody had to be paged, and nobody was

	Goals        []Goal `json:"goals,omitempty"`
	Undecided    bool   `json:"undecided,omitempty"`    // something that is not simulated decides the result
	Inconclusive bool   `json:"inconclusive,omitempty"` // all data is lost, but something that copies or restores it is not simulated
	Provided     bool   `json:"provided,omitempty"`     // it passes only if what is assumed or not simulated works
	Passed       bool   `json:"passed"`                 // it recovered with right data, and met its goals

	container *sim.Event     // the error that Failure.Container gives, or nil
	leftOut   inventory.List // what the whole run does not cover of its manifests
}

// Phase is a part of a recovery.
type Phase struct {
	Name    string  `json:"name"`
	Took    Seconds `json:"tookSeconds"`
	Assumed bool    `json:"assumed,omitempty"` // the time is an assumption
}

// Serving is the phase after the last line of the runbook, if clients still have to wait then.
const Serving = "until clients are served"

// Failure is the line of a runbook at which people could not go on.
type Failure struct {
	Line
	Error      string `json:"error"`
	Container  string `json:"container,omitempty"` // the last error of a container of the Job that the line waited for
	NotReached []Line `json:"notReached,omitempty"`
}

// Line is a line of a runbook.
type Line struct {
	At   string `json:"at"`   // file, line and column
	Does string `json:"does"` // "kubectl get pods", "people need 5 min to notice", or a step in the scenario language
}

// Goal is a goal of a drill.
type Goal struct {
	Name string  `json:"name"` // loses or takes, as in the scenario
	Want Seconds `json:"wantSeconds"`
	Met  bool    `json:"met"`
}

// Seconds is a duration that is a number of seconds in JSON.
type Seconds time.Duration

// MarshalJSON writes 1.5 for 1500 ms. It rounds to milliseconds.
func (s Seconds) MarshalJSON() ([]byte, error) {
	return json.Marshal(time.Duration(s).Round(time.Millisecond).Seconds())
}

// UnmarshalJSON reads what MarshalJSON writes.
func (s *Seconds) UnmarshalJSON(data []byte) error {
	var n float64
	err := json.Unmarshal(data, &n)
	*s = Seconds(n*float64(time.Second) + 0.5)
	return err
}

// Judge evaluates the recording of a scenario that has a drill.
func Judge(rec *sim.Recording) *Report {
	r := &Report{Scenario: rec.Scenario.Name, Seed: rec.Seed, Alerts: rec.Alerts}
	if rec.Scenario.Variant != "" {
		r.Scenario += ", " + rec.Scenario.Variant
	}
	at := r.disaster(rec)
	if !r.Struck {
		return r
	}
	ended := r.runbook(rec, at)
	run := measure.Of(rec)
	served := run.ServedAgain(at, ended)
	r.noteDown(rec, run, at)
	r.Recovered = r.Failure == nil && len(r.Unserved)+len(r.Down) == 0
	if served > ended {
		r.Phases = append(r.Phases, Phase{Name: Serving, Took: Seconds(served - ended)})
	}
	if r.Recovered {
		r.Took = Seconds(max(served, ended) - at)
	}
	r.Loss = lossAt(rec, at)
	r.Wrong = wrongData(rec, at)
	r.judgeGoals(rec.Scenario.Drill)
	r.explain(rec, at)
	r.qualify(rec, at)
	return r
}

// MustPage makes the drill fail if clients were hurt and nobody was paged.
func (r *Report) MustPage() {
	if r.Unpaged = len(r.Alerts.Unpaged()) > 0; r.Unpaged {
		r.Passed, r.Provided = false, false
	}
}

// explain adds what is assumed, and why data is lost.
func (r *Report) explain(rec *sim.Recording, at time.Duration) {
	r.Trust = assumed(rec, at)
	if r.Passed {
		r.Causes = failedBackups(rec, at)
	} else {
		r.Causes = whyMissing(rec, at, r.container)
	}
	for _, reason := range r.Causes {
		r.Why = append(r.Why, reason.String())
	}
	if len(r.Why) == 0 && (r.Loss.Writes > 0 || r.Loss.Everything) {
		r.Why = []string{r.plainReason()}
	}
}

// disaster finds out when the disaster struck.
func (r *Report) disaster(rec *sim.Recording) (at time.Duration) {
	steps := rec.Scenario.Steps
	for _, name := range rec.Scenario.Drill.Disaster {
		for i := range steps {
			if steps[i].Name != name {
				continue
			}
			if !rec.Steps[i].Began || rec.Steps[i].Failed != "" {
				r.Missed = cmp.Or(rec.Steps[i].Failed, "the step "+name+" never started")
				continue
			}
			if began := rec.Steps[i].From; !r.Struck || began < at {
				at = began
			}
			r.Struck = true
			r.Disaster = append(r.Disaster, does(&steps[i]))
		}
	}
	if r.Struck {
		r.Missed = ""
	}
	r.At = Seconds(at)
	return at
}

// does returns what a step does, as people would type it.
func does(s *scenarios.Step) string {
	switch do := s.Do.(type) {
	case scenarios.Kubectl:
		return "kubectl " + strings.TrimPrefix(do.Line, "kubectl ")
	case scenarios.People:
		return "people need " + words.Length(do.Need) + " to " + cmp.Or(s.Phase, "act")
	}
	return lang.Brief(s.Do)
}

// judgeGoals compares the result with the goals of the drill.
func (r *Report) judgeGoals(d *scenarios.Drill) {
	if d.Loses != lang.NoGoal {
		r.Goals = append(r.Goals, Goal{"loses", Seconds(d.Loses), r.Loss.Known && !r.Loss.Everything && r.Loss.Span <= Seconds(d.Loses)})
	}
	if d.Takes != lang.NoGoal {
		r.Goals = append(r.Goals, Goal{"takes", Seconds(d.Takes), r.Recovered && !r.Loss.Everything && r.Took <= Seconds(d.Takes)})
	}
	r.Passed = r.Recovered && len(r.Wrong) == 0 && !r.Loss.Everything && len(r.Loss.Tables) == 0
	for _, g := range r.Goals {
		r.Passed = r.Passed && g.Met
	}
}
