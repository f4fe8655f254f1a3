//go:build !slim

package live

import (
	"slices"
	"sort"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// How much a world remembers for its readers, at least. It drops the older half when it has twice as much.
const (
	KeptChanges = 2048 // of each cluster
	KeptEvents  = 8192
)

// Served is the API server of a cluster at one instant.
type Served struct {
	Version string // of Kubernetes: "1.37"

	View     *store.View // as far as it has announced its changes: what watches and lists see
	Revision int64       // the resource version of View
	Oldest   int64       // the oldest resource version after which Changes has everything

	Stored         *store.View // all that it has stored, which is more than View only while it is stale
	StoredRevision int64

	Down      error         // why it refuses connections; nil if it runs
	Slow      time.Duration // how much longer than usual it takes
	Powerless bool          // the whole cluster has no power, so it does not even refuse
}

// shown is what readers see of a world. Its lists only grow or are replaced, so readers can keep parts of them.
type shown struct {
	now, until time.Duration // the loop sleeps between these
	feeds      []feed        // by cluster
	events     []trace.Event
	violations []record.Violation
	listening  []chan<- struct{}
}

// feed is a cluster as readers see it.
type feed struct {
	Served
	changes []store.Change
}

// feedOf returns the feed of a cluster, or of the first one if there is none of that name. The caller has the lock.
func (l *Live) feedOf(cluster string) *feed { return &l.feeds[max(0, slices.Index(l.names, cluster))] }

// Served returns the present state of a cluster's API server. "" is the first cluster.
func (l *Live) Served(cluster string) Served {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.feedOf(cluster).Served
}

// Changes returns the changes that a cluster has announced after a revision, in order. kept is false if some of them
// are forgotten. The caller must not modify the list.
func (l *Live) Changes(cluster string, after int64) (changes []store.Change, kept bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := l.feedOf(cluster)
	if after < f.Oldest {
		return nil, false
	}
	return slices.Clip(f.changes[f.after(after):]), true
}

// ViewAt returns a cluster's objects at a revision, or nil if that is forgotten or still to come.
func (l *Live) ViewAt(cluster string, revision int64) *store.View {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := l.feedOf(cluster)
	if revision == f.Revision {
		return f.View
	}
	if i := f.after(revision); i > 0 && revision < f.Revision {
		return f.changes[i-1].After
	}
	return nil
}

// after returns the index of the first change after a revision.
func (f *feed) after(revision int64) int {
	return sort.Search(len(f.changes), func(i int) bool { return f.changes[i].Revision > revision })
}

// Events returns the remembered events of the trace whose numbers are above after, of all clusters, without those of
// the level Detail. Kubernetes' Events are among them. The caller must not modify the list.
func (l *Live) Events(after int) []trace.Event {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clip(l.events[sort.Search(len(l.events), func(i int) bool { return l.events[i].Seq > after }):])
}

// Violations returns the violations of invariants so far. The caller must not modify the list.
func (l *Live) Violations() []record.Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.violations
}

// Notify makes the world send to c, unless that is full, whenever Served, Changes, Events or Violations have news, and
// when it ends. c needs room for one item, and the goroutine that waits for it must have made it.
func (l *Live) Notify(c chan<- struct{}) (stop func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.listening = append(l.listening, c)
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if i := slices.Index(l.listening, c); i >= 0 {
			l.listening = slices.Delete(l.listening, i, i+1)
		}
	}
}

func (l *Live) notify() {
	for _, c := range l.listening {
		select {
		case c <- struct{}{}:
		default:
		}
	}
}

// publish shows readers what has happened since the last call, and reports whether any listener was told. The caller
// has the lock.
func (s *session) publish() (told bool) {
	rec, news := s.w.Recorder().Recording(), false
	announced := slices.ContainsFunc(s.announced, func(changes []store.Change) bool { return len(changes) > 0 })
	if s.seen == rec.Total() && !announced {
		return false
	}
	for i, changes := range s.announced {
		news = s.feeds[i].update(s.w.Site(s.names[i]).Cluster, changes) || news
		s.announced[i] = slices.Delete(changes, 0, len(changes))
	}
	for _, e := range rec.Events[rec.Place(s.seen+1):] {
		if e.Level != trace.Detail {
			s.events, news = append(s.events, e), true
		}
	}
	if len(s.events) >= 2*KeptEvents {
		s.events = slices.Clone(s.events[len(s.events)-KeptEvents:])
	}
	s.seen, news = rec.Total(), news || len(s.violations) < len(rec.Violations)
	s.violations = slices.Clip(rec.Violations)
	if news {
		s.notify()
	}
	return news && len(s.listening) > 0
}

// update takes over the state of a cluster, and reports whether it has changed.
func (f *feed) update(c *cluster.Cluster, announced []store.Change) bool {
	was, server := f.Served, c.API()
	f.Stored, f.Down, f.Slow = server.View(), server.Down, c.Slowness(cluster.APIServer)
	f.StoredRevision, f.Powerless, f.Version = server.Revision(), c.Powerless(), c.Scenario.Kubernetes.Number()
	if n := len(announced); n > 0 {
		f.View, f.Revision = announced[n-1].After, announced[n-1].Revision
		f.changes = append(f.changes, announced...)
	}
	if !c.Withholds() { // the store keeps some objects without a change
		f.View, f.Revision = f.Stored, server.Revision()
	}
	if old := len(f.changes) - KeptChanges; old >= KeptChanges {
		f.Oldest, f.changes = f.changes[old-1].Revision, slices.Clone(f.changes[old:])
	}
	return f.Served != was
}
