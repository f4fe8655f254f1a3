package simtest

import (
	"maps"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/sim"
)

// Play lets the test stand in for the software of the pods that match a label selector, such as "app=db"; "" matches all. act is called
// inside, on a goroutine of its own, for each run of such a pod's main container, also for those that run already. It says what the pod
// answers. That lasts until the container ends, whether act returns or not.
//
// Only programs and plays can dial pods, and only those of the first cluster.
func (c *Cluster) Play(selector string, act func(p *Pod)) {
	c.t.Helper()
	matches, err := labels.Parse(selector)
	if err != nil {
		c.t.Fatalf("simtest: Play needs a label selector such as app=db, not %q: %v", selector, err)
	} else if act == nil {
		c.t.Fatalf("simtest: Play needs a function that says what the pods of %q answer, not nil", selector)
	}
	c.play(&play{matches, act})
}

type play struct {
	selector labels.Selector
	act      func(*Pod)
}

func (c *Cluster) play(p *play) {
	c.t.Helper()
	c.requireSimulatedNetwork()
	c.plays = append(c.plays, p)
	c.call(func() error {
		c.world.stage.add(p)
		return nil
	})
}

// stage has the played pods of a world, and the network that leads to them. Only goroutines inside use it.
type stage struct {
	world *world
	news  chan struct{}

	mu      sync.Mutex // also for the pods, listeners and connections; nobody waits with it
	changed chan struct{}
	plays   []*play
	boxes   []sim.Sandbox
	pods    []*Pod // that run, in the order in which they began
	volumes map[string]*sync.Map
	conns   map[*conn]bool // the dialling ends that are open
	api     *listener      // nil until it is dialled
	dials   int
	ended   bool
}

// runID names one run of a container.
type runID struct {
	pod   types.UID
	birth int
}

func newStage(w *world) *stage {
	return &stage{world: w, news: make(chan struct{}, 1), changed: make(chan struct{}), volumes: map[string]*sync.Map{}, conns: map[*conn]bool{}}
}

func (s *stage) add(p *play) {
	s.mu.Lock()
	s.plays = append(s.plays, p)
	first := len(s.plays) == 1
	s.mu.Unlock()
	if first { // a cluster without plays does not pay for them
		go s.follow(s.world.live.Notify(s.news))
	}
	_ = s.refresh() // the test hears of the end of the world from its call
}

// follow keeps the pods in step with the world.
func (s *stage) follow(stop func()) {
	defer stop()
	for range s.news {
		if s.refresh() != nil {
			return
		}
	}
}

// refresh ends, updates and begins runs. It fails only when the world has ended.
func (s *stage) refresh() error {
	boxes, down, err := s.world.live.Sandboxes()
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ended {
		return errEnded
	}
	s.boxes = boxes
	running := map[runID]bool{}
	for _, box := range boxes {
		running[runID{box.Pod.UID, box.Birth}] = box.Runs
	}
	s.pods = slices.DeleteFunc(s.pods, func(p *Pod) bool {
		if !running[p.id] {
			p.end(slices.Contains(down, p.box.Pod.Spec.NodeName))
		}
		return p.ended
	})
	for _, box := range boxes {
		if box.Runs {
			s.cast(box)
		}
	}
	return nil
}

// cast updates the pod of a running container, and starts the plays that it lacks.
func (s *stage) cast(box sim.Sandbox) {
	p := s.podOf(box.Pod.UID)
	if p != nil {
		p.update(box)
	}
	for _, play := range s.plays {
		if p != nil && slices.Contains(p.plays, play) || !play.selector.Matches(labels.Set(box.Pod.Labels)) {
			continue
		}
		if p == nil {
			p = newPod(s, box)
			s.pods = append(s.pods, p)
		}
		p.plays = append(p.plays, play)
		go p.guarded(func() { play.act(p) })
	}
}

// podOf returns the run of a pod, or nil. The caller has the lock.
func (s *stage) podOf(uid types.UID) *Pod {
	if i := slices.IndexFunc(s.pods, func(p *Pod) bool { return p.id.pod == uid }); i >= 0 {
		return s.pods[i]
	}
	return nil
}

// wake lets those who wait for a change of the pods look again. The caller has the lock.
func (s *stage) wake() {
	close(s.changed)
	s.changed = make(chan struct{})
}

// end ends all runs and connections. One that stayed in the pool of http.DefaultTransport would be used by the next cluster.
func (s *stage) end() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ended = true
	for _, p := range s.pods {
		p.end(false)
	}
	if s.api != nil {
		s.api.shut()
	}
	for c := range maps.Clone(s.conns) {
		c.reset()
	}
	s.pods = nil
	s.wake()
}
