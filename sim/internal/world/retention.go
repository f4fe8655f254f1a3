package world

import (
	"time"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// retention limits the size of a recording during its run. A short run keeps everything.
type retention struct {
	room  int // the most events before some are dropped …
	views int // … and the most states of the API server, each with its changed objects
	fresh int // how many of the latest events are always kept

	recent time.Duration // if not 0, older frames are kept only for the plot and at regular intervals

	latest *store.View // the last counted view
	seen   int         // the number of views
}

// usualRetention is enough to keep everything of more than an hour with three raft peers.
var usualRetention = retention{room: 3 << 17, views: 1 << 15, fresh: 1 << 15}

// retentionFor returns the retention for a run of a scenario. A run that will drop events anyway starts earlier, and uses less memory.
func retentionFor(s *scenarios.Scenario) retention {
	m := usualRetention
	switch {
	case s.Planned > 0: // a live session retells its story at each tick, and its replays must tell the same
		m.room, m.fresh = 1<<15, 1<<13
	case s.For > cluster.LongRun || s.Served:
		m.room = 1 << 17
	}
	return m
}

// limit drops events of a recording that has become too long. It then leaves room for as many new events, so that the total cost is
// proportional to the length of the run.
func (m *retention) limit(r *Recording) {
	m.count(r.Frames[max(len(r.Frames)-1, 0):])
	if len(r.Events) < m.room && m.seen < m.views {
		return
	}
	r.Thin(m.fresh, m.recent)
	m.latest, m.seen = nil, 0
	m.count(r.Frames)
	m.room, m.views = max(2*len(r.Events), 2*m.fresh), max(2*m.seen, m.views)
}

func (m *retention) count(frames []Frame) {
	for i := range frames {
		if frames[i].Store != m.latest {
			m.latest = frames[i].Store
			m.seen++
		}
	}
}
