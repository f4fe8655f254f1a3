//go:build !slim

package live

import (
	"bytes"
	"cmp"
	"compress/flate"
	"encoding/gob"
	"slices"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/setup"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/record"
)

// orderName matches the names that orders get by themselves.
var orderName = lazy.Regexp(`^order \d+$`)

// requestLog has the requests that are over, compressed. A client that renews a lease sends nearly the same bytes every
// two seconds.
type requestLog struct {
	packed bytes.Buffer
	packer *flate.Writer
	fresh  []logged // not packed yet
	chunks []int    // how many bytes each packed list has
}

type logged struct {
	Name, In string
	At       time.Duration
	Do       scenarios.Request
	Result   record.StepResult
}

// packEvery is how many requests are packed together.
const packEvery = 256

func (l *requestLog) add(entry logged) {
	if l.fresh = append(l.fresh, entry); len(l.fresh) < packEvery {
		return
	}
	if l.packer == nil {
		l.packer, _ = flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	}
	before := l.packed.Len()
	l.packer.Reset(&l.packed)
	inMemory(gob.NewEncoder(l.packer).Encode(l.fresh))
	inMemory(l.packer.Close())
	l.chunks, l.fresh = append(l.chunks, l.packed.Len()-before), nil
}

func (l *requestLog) all() (all []logged) {
	rest := l.packed.Bytes()
	for _, size := range l.chunks {
		var part []logged
		inMemory(gob.NewDecoder(flate.NewReader(bytes.NewReader(rest[:size]))).Decode(&part))
		all, rest = append(all, part...), rest[size:]
	}
	return append(all, l.fresh...)
}

// inMemory takes the error of an operation on a buffer, which has no way to fail.
func inMemory(err error) {
	if err != nil {
		panic(err)
	}
}

// shelve moves a request that is over from the world to the log. One that a holder has given more than an action stays.
func (s *session) shelve(step *steps.State) {
	if step.Result().Over && !step.Optional {
		s.log.add(logged{step.Name, step.In, step.At, step.Do.(scenarios.Request), step.Result()})
		s.w.Steps().Forget(step)
	}
}

// recorded returns the scenario with the steps of all orders so far, and what became of its steps.
func (s *session) recorded() (*scenarios.Scenario, []record.StepResult) {
	type entry struct {
		step   *scenarios.Step
		result record.StepResult
	}
	var all []*entry
	for _, state := range s.w.Steps().All() {
		all = append(all, &entry{state.Step, state.Result()})
	}
	for _, r := range s.log.all() {
		all = append(all, &entry{&scenarios.Step{Name: r.Name, At: r.At, In: r.In, Do: r.Do}, r.Result})
	}
	scenario := setup.Copy(s.w.Scenario())
	orders := all[len(scenario.Steps):]
	slices.SortFunc(orders, func(a, b *entry) int { return cmp.Compare(a.step.At, b.step.At) })
	scenario.For, scenario.Steps = max(s.w.Now(), s.last), nil
	var results []record.StepResult
	for _, e := range all {
		scenario.Steps, results = append(scenario.Steps, *e.step), append(results, e.result)
	}
	return scenario, results
}

// snapshot returns a copy of the recording that shares nothing which the world changes later. The caller has the lock.
func (s *session) snapshot() *record.Recording {
	r := s.w.Preview(max(s.w.Now()+1, s.present())) // a story leaves out what begins at its very end
	r.Scenario, r.Steps = s.recorded()
	return r
}
