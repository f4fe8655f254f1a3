package recorder

import (
	"time"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// Retention limits the size of a recording during its run. A short run keeps everything.
type Retention struct {
	Room  int // the most events before some are dropped …
	Views int // … and the most states of the API server, each with its changed objects
	Fresh int // how many of the latest events are always kept

	Recent time.Duration // if not 0, older frames are kept only for the plot and at regular intervals

	latest *store.View // the last counted view
	seen   int         // the number of views
}

// UsualRetention is enough to keep everything of more than an hour with three raft peers.
var UsualRetention = Retention{Room: 3 << 17, Views: 1 << 15, Fresh: 1 << 15}

// retentionFor returns the retention for a run of a scenario. A run that will drop events anyway starts earlier, and
// uses less memory.
func retentionFor(s *scenarios.Scenario) Retention {
	m := UsualRetention
	switch {
	case s.Planned > 0: // a live session retells its story at each tick, and its replays must tell the same
		m.Room, m.Fresh = 1<<15, 1<<13
	case s.For > cluster.LongRun || s.Served:
		m.Room = 1 << 17
	}
	return m
}

// limit drops events of a recording that has become too long. It then leaves room for as many new events, so that the
// total cost is proportional to the length of the run.
func (m *Retention) limit(r *record.Recording) {
	m.count(r.Frames[max(len(r.Frames)-1, 0):])
	if len(r.Events) < m.Room && m.seen < m.Views {
		return
	}
	r.Thin(m.Fresh, m.Recent)
	m.latest, m.seen = nil, 0
	m.count(r.Frames)
	m.Room, m.Views = max(2*len(r.Events), 2*m.Fresh), max(2*m.seen, m.Views)
}

func (m *Retention) count(frames []record.Frame) {
	for i := range frames {
		if frames[i].Store != m.latest {
			m.latest = frames[i].Store
			m.seen++
		}
	}
}
