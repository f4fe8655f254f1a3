package search

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/serve"
)

// Stage is a new cluster, in which the operator does not run yet.
type Stage struct {
	Live  *sim.Live
	HTTP  *http.Client // reaches its API server at serve.InProcess
	Start func(*serve.Tap) error
	Kill  func()
	Pass  func(time.Duration) error // lets virtual time pass
}

// Options describe a search.
type Options struct {
	// Open calls play with a new stage, and ends that. It returns play's error. failure is what else went wrong there, such as a panic of the operator.
	Open     func(seed uint64, play func(Stage) error) (failure string, err error)
	Seed     uint64
	Steps    []Step
	Quiet    time.Duration   // for how long nothing changes in a cluster that is at rest; 0: UsualQuiet
	Patience time.Duration   // for how long a retry or a periodic check may still change such a cluster; 0: longestBackoff
	Changes  int             // how many fields to draw a change for; 0: 32, negative: none
	Ignore   []string        // fields that may differ: "Service", "ConfigMap:data" or "*:metadata.labels"
	Kinds    []string        // of disturbances; none: all
	Only     string          // the ID of the one finding to look for. The last stage that is opened shows it
	Replays  int             // how often to replay each finding, if one seed can give different runs
	Learnt   func([]Outcome) // is told how each step ends undisturbed
	Progress func(kind Kind, left int)
	Found    func(Finding) // is told of each at once; all three may be nil
}

// UsualQuiet outlasts the 30 s that a pod usually gets to end.
const UsualQuiet = 40 * time.Second

// longestBackoff is that of a controller's queue. Source: k8s.io/client-go util/workqueue/default_rate_limiters.go.
const longestBackoff = 1000 * time.Second

// Result is what a search has found.
type Result struct {
	Findings []Finding // the gravest first
	Runs     int
	Judged   map[Kind]int // the disturbances whose outcome was compared with what it should be
	Unjudged map[Obstacle][]Disturbance
}

// Obstacle is why a disturbance could not be judged.
type Obstacle int

// The obstacles.
const (
	NotRepeated Obstacle = iota // it aimed at a write or a resource that did not come again
	Rejected                    // the schema or a webhook does not allow the drawn value
	Objected                    // the operator objects to the drawn value
	NotReady                    // the pods do not become Ready with the drawn value
	NoReference                 // a fresh resource does not work with the drawn value
	Vanished                    // the resource is gone after the change
)

// Outcome is the end of an undisturbed step. The search takes it for right, so a user must be able to see that it is.
type Outcome struct {
	Step                int
	Writes              []Write
	Pods, Ready, Claims int
}

// Finding is the smallest run that shows one cause.
type Finding struct {
	ID           string
	Steps        []Step // those of the workload that it needs, at their places; the others are empty
	Disturbances []Disturbance
	Symptoms     []Symptom
	Replays      Replays // zero without Options.Replays
}

type searcher struct {
	Options
	Result
	kinds    []store.Kind      // those that are compared: what the operator writes, and what a StatefulSet makes
	noise    map[field]bool    // what differs between undisturbed runs
	restless []Symptom         // what never stops changing in them
	usual    map[string]*trace // the undisturbed runs, by the steps that they leave out
	slow     map[int]bool      // the steps that go on after a quiet time
	routine  map[objection]int // the objections of undisturbed runs, with the first step that has each
	causes   map[string]bool
}

// errFound ends the search for one finding.
var errFound = errors.New("found")

// Run searches. With an error, the result has what was found before.
func Run(o Options) (Result, error) {
	o.Quiet, o.Changes = cmp.Or(o.Quiet, UsualQuiet), cmp.Or(o.Changes, 32)
	o.Patience = cmp.Or(o.Patience, max(longestBackoff, 8*o.Quiet))
	o.Steps = append([]Step{{Text: "the operator starts"}}, o.Steps...)
	s := &searcher{Options: o, noise: map[field]bool{}, usual: map[string]*trace{}, causes: map[string]bool{},
		slow: map[int]bool{}, kinds: []store.Kind{store.StatefulSet, store.PersistentVolumeClaim, store.Pod}}
	s.Judged, s.Unjudged, s.routine = map[Kind]int{}, map[Obstacle][]Disturbance{}, map[objection]int{}
	err := s.search()
	if errors.Is(err, errFound) {
		err = nil
	} else if err == nil && o.Only != "" {
		err = fmt.Errorf("the search has no finding %s this time. That does not show that it is mended: run the whole search", words.Quoted(o.Only))
	}
	slices.SortStableFunc(s.Findings, func(a, b Finding) int { return a.Symptoms[0].rank() - b.Symptoms[0].rank() })
	return s.Result, err
}

func (s *searcher) search() error {
	if s.Quiet < 0 {
		return errors.New("the quiet time cannot be negative")
	}
	for _, kind := range s.Kinds {
		if !slices.Contains(Kinds, Kind(kind)) {
			return fmt.Errorf("%s is no kind of disturbance: use %v", words.Quoted(kind), Kinds)
		}
	}
	usual, err := s.learn()
	if err == nil && len(s.restless) > 0 {
		found := Finding{Steps: s.Steps[:s.restless[0].Step+1], Symptoms: s.restless}
		err = s.add(Undisturbed, "", found, s.replayRestless)
	}
	for _, kind := range Kinds {
		if err == nil && (len(s.Kinds) == 0 || slices.Contains(s.Kinds, string(kind))) && (s.Only == "" || strings.HasPrefix(s.Only, string(kind))) {
			for _, some := range batches(s.candidates(kind, usual)) {
				if err == nil {
					err = s.sweep(some)
				}
			}
		}
	}
	return err
}

// otherSeeds is how many more undisturbed runs show what differs by chance.
const otherSeeds = 3

// learn returns the undisturbed run, and learns from its like what to ignore.
func (s *searcher) learn() (*trace, error) {
	if err := (&run{searcher: s, steps: s.Steps, probes: true}).mustPlay(); err != nil {
		return nil, err
	}
	usual, err := s.undisturbed(s.Steps)
	if err != nil {
		return nil, err
	}
	var ends []Outcome
	for i, e := range usual.steps {
		o := Outcome{Step: i, Writes: e.writes, Pods: e.state.view.Len(store.Pod), Claims: e.state.view.Len(store.PersistentVolumeClaim)}
		for pod := range store.All[*corev1.Pod](e.state.view) {
			if condition.PodReady(pod) {
				o.Ready++
			}
		}
		ends = append(ends, o)
	}
	if s.Learnt != nil {
		s.Learnt(ends)
	}
	if !slices.ContainsFunc(usual.steps, func(e ending) bool { return len(e.writes) > 0 }) {
		return nil, errors.New("the operator wrote nothing in the undisturbed run, so there is nothing to disturb: create one of its resources in a step, and look at its log")
	}
	for shift := 1; shift <= otherSeeds; shift++ {
		other := &run{searcher: s, steps: s.Steps, shift: shift}
		if err := other.mustPlay(); err != nil {
			return nil, err
		}
		for i, e := range other.trace.steps {
			for _, d := range s.differences(usual.steps[i].state, e.state) {
				s.noise[field{d.Object.Kind, d.Path}] = true
			}
			for key := range e.deleted { // it depends on the seed, so it is no harm
				usual.steps[i].deleted[key] = true
			}
		}
	}
	return usual, nil
}

// undisturbed returns the run of some of the steps.
func (s *searcher) undisturbed(steps []Step) (*trace, error) {
	name := ""
	for _, step := range steps {
		name += step.Text + "\n"
	}
	if s.usual[name] == nil {
		r := &run{searcher: s, steps: steps}
		if err := r.mustPlay(); err != nil {
			return nil, err
		}
		s.usual[name] = &r.trace
	}
	return s.usual[name], nil
}
