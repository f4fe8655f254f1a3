package search

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/sim/serve"
)

// trace is what a run has done in each step.
type trace struct{ steps []ending }

type ending struct {
	state   state
	writes  []Write
	deleted map[store.Key]bool
}

// run is one cluster's way through the workload.
type run struct {
	*searcher
	Stage
	steps []Step
	plan  []Disturbance
	usual *trace // nil in an undisturbed run
	shift int    // for another undisturbed run: it has other random numbers, dates and resource versions
	fresh *fresh // if set, the operator sees nothing but the end of the steps, with this spec

	probes bool // it waits long after each step, to learn which are slow

	trace     trace
	symptoms  []Symptom
	cached    cached // in the latest old cache
	toCompare []fresh
	obstacles map[Disturbance]Obstacle // for those that were fired, but not judged
	shapes    shapes
	revision  int64                   // up to which the cluster's changes have been read
	gone      map[types.UID]store.Key // what has been deleted since the last verdict

	mu      sync.Mutex // the operator's requests use the fields below
	tap     *serve.Tap
	step    int
	fired   []Disturbance
	counts  map[Write]int
	writes  []Write
	past    map[Moment]serve.Past
	leases  []store.Key
	deletes []store.Key // of the operator, in all steps; one of a whole collection has no name
	written []store.Kind

	objections map[objection]int // since hasObjected was called, with the step of the first
}

// errOver ends a run that has symptoms, or that cannot go on.
var errOver = errors.New("the run is over")

// mustPlay plays a run in which nothing may go wrong.
func (r *run) mustPlay() error {
	if err := r.play(); err != nil {
		return err
	} else if len(r.symptoms) > 0 {
		return refused{fmt.Errorf("the workload fails even undisturbed, in step %d (%s): %s", r.step, r.steps[r.step].Text, r.symptoms[0].Got)}
	}
	r.learnObjections()
	return nil
}

func (r *run) play() error {
	r.Runs++
	r.objections, r.obstacles = map[objection]int{}, map[Disturbance]Obstacle{}
	r.shapes, r.gone, r.past = shapes{}, map[types.UID]store.Key{}, map[Moment]serve.Past{}
	failure, err := r.Open(r.Seed+uint64(r.shift), func(stage Stage) error {
		r.Stage = stage
		return r.playSteps()
	})
	if no := (refused{}); errors.As(err, &no) {
		failure = no.Error()
	} else if err != nil && !errors.Is(err, errOver) {
		return err
	}
	if failure != "" && len(r.symptoms) == 0 {
		r.symptoms = []Symptom{{What: Failed, Step: r.step, Got: failure}}
	}
	return nil
}

func (r *run) playSteps() error {
	r.begin(0)
	if err := r.shiftAll(); err != nil {
		return err
	}
	r.revision = r.Live.Served("").Revision
	for i, step := range r.steps {
		if step.Text == "" {
			r.trace.steps = append(r.trace.steps, ending{state: r.state()})
		} else if err := r.playStep(i, step); err != nil {
			return err
		}
	}
	if r.fresh != nil {
		return r.playFresh()
	}
	return nil
}

// shiftAll moves dates and resource versions, so that fields which hold them are learnt as noise.
func (r *run) shiftAll() error {
	kind := schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}
	for range r.shift {
		err := r.send(http.MethodPatch, kind, "", "shift", types.ApplyPatchType, map[string]any{"apiVersion": "v1", "kind": kind.Kind, "metadata": map[string]any{"name": "shift"}})
		if err = errors.Join(err, r.send(http.MethodDelete, kind, "", "shift", "", nil), r.Pass(time.Second)); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) begin(step int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.step, r.counts, r.writes = step, map[Write]int{}, nil
}

func (r *run) playStep(i int, step Step) (err error) {
	r.begin(i)
	if i == 0 {
		err = r.restart(nil)
	} else {
		away := r.tap.Blind.Load()
		if r.fire(Disturbance{Kind: Unseen, Step: i}) {
			r.tap.Blind.Store(true)
		}
		if err = r.carryOut(step); err == nil && away && r.fresh == nil {
			err = r.restart(nil)
		}
	}
	if err == nil {
		err = r.finish()
	}
	// A finalizer makes the user wait for the operator, so this change cannot go unseen.
	if err == nil && r.fresh == nil && r.tap.Blind.Load() && r.awaitsFinalizer() {
		err = errors.Join(r.restart(nil), r.rest())
	}
	if err != nil {
		return err
	}
	r.endStep(i)
	if r.usual == nil {
		clear(r.gone)
		return nil
	} else if r.tap.Blind.Load() {
		return nil
	}
	if err := r.judgeStep(i); err != nil {
		return err
	}
	for _, d := range r.plan {
		if d.Step == i && d.Kind == Stale {
			err = r.playStale(d)
		} else if d.Step == i && d.Kind == Change {
			err = r.playChange(d)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *run) endStep(i int) {
	e, served := ending{state: r.state(), deleted: map[store.Key]bool{}}, r.Live.Served("")
	for _, key := range r.gone {
		e.deleted[key] = true
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	e.writes, r.past[Moment{Step: i}] = slices.Clone(r.writes), serve.Past{View: served.Stored, Revision: served.StoredRevision}
	r.trace.steps = append(r.trace.steps, e)
}

func (r *run) awaitsFinalizer() bool {
	return slices.ContainsFunc(resources(r.view()), func(res resource) bool { return res.GetDeletionTimestamp() != nil })
}

func (r *run) view() *store.View { return r.Live.Served("").Stored }
func (r *run) state() state      { return state{r.view(), r.shapes} }
