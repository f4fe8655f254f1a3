package rehearse

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
)

// runbook follows the runbook: how long each phase took, and where people could not go on. It returns when they were through, or when the
// run ended.
func (r *Report) runbook(rec *sim.Recording, disaster time.Duration) (ended time.Duration) {
	ended = disaster
	for i := range rec.Scenario.Steps {
		step, result := &rec.Scenario.Steps[i], &rec.Steps[i]
		switch {
		case step.Phase == "":
		case r.Failure != nil && !result.Began:
			r.Failure.NotReached = append(r.Failure.NotReached, lineOf(step))
		case result.Over:
			r.spent(step, result.Until-ended)
			ended = max(ended, result.Until)
		case r.Failure == nil:
			r.Failure = failureOf(step, result)
			if r.container = containerError(rec, step, disaster); r.container != nil {
				r.Failure.Container = "container " + r.container.Name + ": " + r.container.Detail
			}
		}
	}
	return ended
}

// spent adds the time of a step to its phase. Steps that ran beside longer ones took no time of their own.
func (r *Report) spent(step *scenarios.Step, took time.Duration) {
	pause, isPause := step.Do.(scenarios.People)
	at := slices.IndexFunc(r.Phases, func(p Phase) bool { return p.Name == step.Phase })
	if at < 0 {
		at = len(r.Phases)
		r.Phases = append(r.Phases, Phase{Name: step.Phase, Assumed: isPause && pause.Assumed})
	}
	r.Phases[at].Took += Seconds(max(took, 0))
}

func failureOf(step *scenarios.Step, result *sim.StepResult) *Failure {
	why := result.Failed
	switch {
	case why != "":
	case result.Began:
		why = "the step had not finished when the run ended; if it only needs more time, raise for: in the scenario"
	default:
		why = "the run ended before the step started; raise for: in the scenario"
	}
	return &Failure{Line: lineOf(step), Error: why}
}

func lineOf(step *scenarios.Step) Line { return Line{At: step.Pos.String(), Does: does(step)} }

// noteDown lists what no longer serves at the end. A cluster without power has been given up.
func (r *Report) noteDown(rec *sim.Recording, run *measure.Run, disaster time.Duration) {
	for i := range run.Clients {
		if measure.OutcomeFor(run.Clients[i:i+1], 0).Down {
			r.Unserved = append(r.Unserved, rec.Scenario.Clients[i].Name)
		}
	}
	for _, set := range run.DownWithoutClient() {
		home := rec.Of(set.Cluster)
		namespace, name := trace.SplitName(set.Set)
		before := home.Frames[measure.FrameAt(home, disaster-1)].Store
		was, existed := store.Get[*appsv1.StatefulSet](before, namespace, name)
		wasDown := existed && was.Status.ReadyReplicas == 0
		if !wasDown && !rec.Powerless(set.Cluster, rec.Virtual) {
			r.Down = append(r.Down, set.String())
		}
	}
}
