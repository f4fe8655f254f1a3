//go:build !slim

package live

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/api"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/record"
)

// order is something that a holder waits for: a step, a look at the world, or a time.
type order struct {
	step  *scenarios.Step
	look  func(*session)
	until time.Duration

	state    *steps.State // of the step, once it is queued
	name     string
	result   record.StepResult
	answer   api.Answer
	answered bool
	err      error
	done     chan struct{} // the holder makes it, since nobody outside a bubble may wait for a channel from inside
}

// add hands an order to the loop.
func (l *Live) add(o *order) *order {
	o.done = make(chan struct{})
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.ending {
		o.err = ErrEnded
		close(o.done)
		return o
	}
	l.orders, l.open[o] = append(l.orders, o), true
	l.throttle.Rush(o.until)
	l.call()
	return o
}

func (o *order) wait() error {
	<-o.done
	return o.err
}

// release fails the orders that are left when the world has ended.
func (l *Live) release(why error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for o := range l.open {
		o.err = why
		close(o.done)
	}
	l.ending, l.orders, l.open = true, nil, nil
	l.notify()
}

// Request carries out a write in a cluster ("" is the first) as a step of the scenario, and returns the answer. Its
// effect is visible by then. The body must not be protobuf: see api.Recordable.
func (l *Live) Request(cluster string, r api.Request) api.Answer {
	if !slices.Contains(lang.RequestVerbs, r.Method) {
		return api.Failure(api.ErrNoMethod)
	}
	if len(r.Path) == 0 || r.Path[0] != '/' || l.check(cluster) != nil {
		return api.Failure(api.ErrNoPath)
	}
	do := scenarios.Request{Verb: r.Method, Path: r.Path, As: r.Agent, Type: r.Type, Body: string(r.Body)}.Valid()
	l.Touch()
	o := l.add(&order{step: &scenarios.Step{In: cluster, Do: do}})
	if err := o.wait(); errors.Is(err, errBug) {
		return api.Failure(apierrors.NewInternalError(err))
	} else if err != nil {
		return api.Failure(apierrors.NewServiceUnavailable(err.Error()))
	}
	l.Touch()
	return o.answer
}

// Do adds a step that begins now, and returns when it has begun. Its At does not count, and it cannot wait for a
// condition or for other steps. It gets a name unless it has one. If it cannot be carried out, the error says why, and
// the run does not fail.
func (l *Live) Do(step scenarios.Step) (name string, err error) {
	switch {
	case step.Do == nil:
		return "", errors.New("the step has no action")
	case step.When != nil || len(step.Follows) > 0 || step.After > 0:
		return "", errors.New("a step of a running cluster begins at once, so it cannot have when, follows or after")
	}
	if err := l.check(step.In); err != nil {
		return "", err
	}
	step.Optional = true // the report of a failed step names its place in a file, which it has only in a replay
	o := l.add(&order{step: &step})
	if err := o.wait(); err != nil {
		return "", err
	}
	if o.result.Failed != "" && step.Fails == "" {
		return o.name, errors.New(o.result.Failed)
	}
	return o.name, nil
}

// Result returns what has become of a step of the scenario or of Do so far.
func (l *Live) Result(name string) (result record.StepResult, err error) {
	looked := l.look(func(s *session) {
		if step := s.w.Steps().Named(name); step != nil {
			result = step.Result()
		} else {
			err = fmt.Errorf("no step is named %q", name)
		}
	})
	return result, cmp.Or(looked, err)
}

// Step lets a virtual time pass as fast as patience allows, even in a paused world, and returns when it has.
func (l *Live) Step(d time.Duration) error {
	if d < 0 || d > LongestSession {
		return fmt.Errorf("cannot let %v pass: the time must be from 0 to ten years", d)
	}
	return l.add(&order{until: l.Now() + d}).wait()
}

// Holds evaluates a condition now. If it is false, saw has the decisive values.
func (l *Live) Holds(condition *scenarios.Expr) (holds bool, saw string, err error) {
	err = l.look(func(s *session) { holds, saw = s.w.Conditions().Evaluate(condition) })
	return holds, saw, err
}

// Snapshot returns a copy of the recording up to the present, which is after its last event. It counts the writes that
// are lost by now. It has no hash, and no verdicts of the expectations that are judged at the end.
func (l *Live) Snapshot() (rec *record.Recording, err error) {
	err = l.look(func(s *session) { rec = s.snapshot() })
	return rec, err
}

// Scenario returns the scenario so far, with all orders as steps and the present time as its length.
func (l *Live) Scenario() (scenario *scenarios.Scenario, err error) {
	err = l.look(func(s *session) { scenario, _ = s.recorded() })
	return scenario, err
}

// look calls f on the loop between two steps. f must not change the world.
func (l *Live) look(f func(*session)) error { return l.add(&order{look: f}).wait() }

func (l *Live) check(cluster string) error {
	if cluster != "" && !slices.Contains(l.names, cluster) {
		return fmt.Errorf("no cluster is named %q", cluster)
	}
	return nil
}

// sortOrders sorts the orders of one instant by their content, since the goroutines that gave them may have run in any
// order.
func sortOrders(orders []*order) {
	if len(orders) < 2 {
		return
	}
	texts := map[*order]string{}
	for _, o := range orders {
		if o.step != nil {
			texts[o] = o.step.String()
		}
	}
	slices.SortStableFunc(orders, func(a, b *order) int { return cmp.Compare(texts[a], texts[b]) })
}

// Rehearse carries out a write on a copy of a cluster's store ("" is the first). Unlike a dry run of Request, it is no
// step and leaves no trace.
func (l *Live) Rehearse(cluster string, r api.Request) (answer api.Answer) {
	if l.check(cluster) != nil {
		return api.Failure(api.ErrNoPath)
	}
	r.Type = cmp.Or(r.Type, "application/json")
	l.Touch()
	if err := l.look(func(s *session) { answer = api.Do(s.w.Site(cluster).API().DryRun(), r) }); err != nil {
		return api.Failure(apierrors.NewServiceUnavailable(err.Error()))
	}
	return answer
}
