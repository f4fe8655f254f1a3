//go:build !slim

package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/record"
	"statefulsim/volume"
)

// session is the loop's side of a Live, and the loop's Pace. Only the loop's goroutine uses its own fields.
type session struct {
	*Live
	ctx     context.Context
	options Options
	w       *world.World

	holder   func(*Live) // nil if the world is held from outside
	returned chan error  // the holder has; nil before it is started
	taken    []*order    // that wait for their steps or their time
	// When the latest of their steps begins, or the world ends: it gets there whatever its speed.
	last      time.Duration
	count     int // of the steps that orders have added
	log       requestLog
	seen      int              // the last event that was published
	announced [][]store.Change // by cluster: the changes that are not published yet
}

// run runs the world to its end. Unlike a plain run it is never repeated.
func (s *session) run(scenario *scenarios.Scenario, plant func(*cluster.Cluster)) (*record.Recording, error) {
	own := *scenario.In("")
	own.Served, own.Begins, own.For = true, s.begins, min(cmp.Or(s.options.Longest, LongestSession), LongestSession)
	var rec *record.Recording
	var failed error
	err := world.WithDisks(&own, s.options.DataDir, func(disks *volume.Disks) error {
		began := engine.Stopwatch()
		err := engine.Bubble(context.Background(), s.options.Seed, func() { rec, failed = s.live(&own, disks, plant) })
		if rec == nil {
			return world.Failure(&own, s.options.Seed, disks, err)
		}
		rec.Wall, rec.Tries, rec.Disturbed = began(), 1, errors.Is(err, engine.ErrDisturbed)
		return nil // any other error is about goroutines that the holder has left behind
	})
	if err != nil {
		return nil, err
	}
	return rec, failed
}

// live is the life of the world in its bubble. The error is a panic, of the world or of its holder.
func (s *session) live(
	scenario *scenarios.Scenario, disks *volume.Disks, plant func(*cluster.Cluster),
) (*record.Recording, error) {
	defer world.ReserveChance(scenario, s.options.Seed)()
	w := world.New(scenario, world.Options{Seed: s.options.Seed, Trace: s.options.Trace, Logs: s.options.Logs}, disks)
	w.Recorder().Retention.Recent = time.Hour // only a replay works out alerts, which need the older frames
	s.announced = make([][]store.Change, len(s.names))
	for i, name := range s.names {
		w.OnAnnounce(name, func(change store.Change) { s.announced[i] = append(s.announced[i], change) })
	}
	w.Loop().SetPace(s)
	s.mu.Lock()
	s.w, s.loop, s.feeds = w, w.Loop(), make([]feed, len(s.names))
	s.mu.Unlock()
	w.SetUp()
	plant(w.Site("").Cluster)
	if j := s.options.Journal; j != nil {
		start, _ := s.recorded()
		j.Begin(start)
	}
	if s.holder != nil { // which could not be stopped after a panic
		s.runToEnd()
	} else if err := defect.Try(s.runToEnd); err != nil {
		return s.salvage(err), err
	}
	rec := w.Recorder().Recording()
	rec.Scenario, rec.Steps = s.recorded()
	s.show(w.Now(), w.Now())
	s.release(ErrEnded)
	w.Loop().SetPace(nil) // peers need time to end
	w.ShutDown()
	rec.Hash = w.Recorder().Hash()
	if s.returned == nil {
		return rec, nil
	}
	close(s.done)
	return rec, <-s.returned
}

func (s *session) runToEnd() {
	w := s.w
	w.Play(context.Background())
	w.Scenario().For = w.Now()
	w.Finish()
}

// salvage ends a world that has panicked, and returns a recording with little more than its scenario. The world may be
// half changed, so nothing of it runs again.
func (s *session) salvage(panicked error) *record.Recording {
	what, _, _ := strings.Cut(panicked.Error(), "\n") // without the stack
	s.release(fmt.Errorf("%w: %w: %s", ErrEnded, errBug, what))
	rec := &record.Recording{Seed: s.options.Seed, Virtual: s.w.Now()}
	rec.Scenario, rec.Steps = s.recorded()
	rec.Scenario.For++ // so that a replay gets past the instant of the panic
	return rec
}

// take takes the waiting orders of a loop that wants to sleep until a time, and is allowed to go so far. It returns
// these two times anew. The caller has the lock.
func (s *session) take(now, allowed, until time.Duration) (time.Duration, time.Duration) {
	present := allowed
	if allowed == until || now < s.last { // the world is behind, or has no speed to keep
		present = now
	}
	for _, o := range s.orders {
		if o.step != nil {
			s.queue(o, max(present, s.last)+1)
		}
	}
	s.taken, s.orders = append(s.taken, s.orders...), nil
	if s.ending && s.last < s.w.End() {
		s.last = min(max(present, s.last)+1, s.w.End())
		s.w.SetEnd(s.last)
	}
	if head, ok := s.loop.Head(); ok {
		until = min(until, head)
	}
	until = min(until, s.w.End())
	allowed = min(max(allowed, s.last), until)
	for _, o := range s.taken {
		if o.until > now {
			allowed = min(allowed, o.until)
		}
	}
	if j := s.options.Journal; j != nil {
		j.Reach(max(allowed, s.last))
	}
	return allowed, until
}

// queue makes an order a step that begins at a time, or at the first nanosecond after it that no event has ever had. In
// a replay the step has its instant from the start, and there it must not displace an event that was cancelled later.
func (s *session) queue(o *order, at time.Duration) {
	w, step := s.w, o.step
	step.At = w.Loop().Unused(at)
	switch {
	case step.At >= w.End():
		o.err = ErrEnded
		return
	case step.Name != "" && (w.Steps().Named(step.Name) != nil || orderName.MatchString(step.Name)):
		o.err = fmt.Errorf("the name %q is taken: give the step another one", step.Name)
		return
	case step.Name == "":
		step.Name = s.nextName()
	}
	if j := s.options.Journal; j != nil {
		j.Reach(step.At)
		j.Add(step)
	}
	o.state, s.last = w.Steps().AddLive(step, func(a api.Answer) { o.answer, o.answered = a, true })
}

// nextName returns a name that no step has. The scenario may be that of an earlier session.
func (s *session) nextName() string {
	for {
		s.count++
		if name := "order " + strconv.Itoa(s.count); s.w.Steps().Named(name) == nil {
			return name
		}
	}
}

// deliver ends the orders that are fulfilled, and reports whether there were any. The caller has the lock.
func (s *session) deliver(now time.Duration) bool {
	before := len(s.taken)
	s.taken = slices.DeleteFunc(s.taken, func(o *order) bool {
		if !s.fulfil(o, now) {
			return false
		}
		delete(s.open, o)
		close(o.done)
		return true
	})
	return len(s.taken) < before
}

func (s *session) fulfil(o *order, now time.Duration) bool {
	switch {
	case o.err != nil:
	case o.look != nil:
		o.look(s)
	case o.state == nil:
		return now >= o.until
	case !o.state.Result().Began:
		return false
	default:
		o.name, o.result = o.step.Name, o.state.Result()
		if _, asks := o.step.Do.(scenarios.Request); asks {
			if !o.answered {
				return false
			}
			s.shelve(o.state)
		}
	}
	return true
}
