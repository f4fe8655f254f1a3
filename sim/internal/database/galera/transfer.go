package galera

import (
	"slices"
	"strconv"

	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/trace"
)

// writeSetSize is what one write takes in the gcache. It is an assumption.
const writeSetSize = 1024

// stateRequest asks a donor for the writes up to a position.
type stateRequest struct {
	Cluster    stamp
	Has, Needs mysqld.Position
}

// transfer has the rows after a position (IST), or all rows (SST).
type transfer struct {
	stateRequest
	Full bool
	Rows []mysqld.Row
}

func (stateRequest) Routine() {}

func (m transfer) String() string {
	if m.Full {
		return "SST: a full copy"
	}
	return "IST: " + strconv.Itoa(len(m.Rows)) + " writes"
}

// catchUp is a member's part in state transfers.
type catchUp struct {
	behind    bool // its rows end before its queue begins
	listening bool // it has had the cluster's state once, and has opened its port
	donor     string
	requestAt int             // the tick at which it asks again
	joiners   map[string]bool // those for which it makes a full copy
}

// adopt makes the writes that a view takes over its queue. It reports false if the process has ended.
func (s *Server) adopt(next queue) bool {
	has := s.table.End()
	if ahead := has.Count - next.end().Count; s.state.Cluster == s.view.Cluster && ahead > 0 {
		s.SendAll(s.heard(), leave{s.born})
		s.Quit(s.reversedHistory(ahead))
		return false
	}
	if s.view.Cluster == s.view.ID { // a new cluster
		s.state.Cluster = s.view.Cluster
	}
	switch old := s.queue; {
	case next.passes(has):
		s.queue = queue{s.view.ID, has, next.from(has.Count)}
	case old.passes(next.After): // others have committed what it has only received
		s.queue = queue{s.view.ID, old.After, slices.Concat(old.Writes[:next.After.Count-old.After.Count], next.Writes)}
	default:
		s.queue = queue{s.view.ID, next.After, slices.Clip(next.Writes)}
	}
	if s.behind = s.state.Cluster != s.view.Cluster || s.queue.After != has; s.behind {
		s.failWrites()
	}
	return true
}

// requestState asks a donor until the state has come. It stays with its donor while that is in the view.
func (s *Server) requestState() {
	if !s.primary || !s.behind || s.ticks < s.requestAt {
		return
	}
	s.requestAt = s.ticks + installTicks
	if !slices.Contains(s.voters, s.donor) {
		s.donor = s.installed.Source
	}
	s.Send(s.donor, stateRequest{s.state.Cluster, s.table.End(), s.queue.After})
}

// onStateRequest sends only the difference while the gcache has it (gcache/src/gcache_params.cpp). Galera trusts the sequence number of a
// joiner; the model also compares digests, and gives a member that has diverged a full copy.
func (s *Server) onStateRequest(from string, m stateRequest) {
	if s.joiners[from] || s.state.Cluster == 0 || !s.table.Has(m.Needs) {
		return
	}
	rows := s.table.Entries[:m.Needs.Count]
	if m.Cluster == s.state.Cluster && s.table.Has(m.Has) && m.Has.Count <= len(rows) && (len(rows)-m.Has.Count)*writeSetSize <= s.gcacheSize {
		if rows = rows[m.Has.Count:]; s.Bug == bugShortIST && len(rows) > 0 {
			rows = rows[:len(rows)-1]
		}
		s.Send(from, transfer{m, false, rows})
		return
	}
	if s.joiners == nil {
		s.joiners = map[string]bool{}
	}
	s.joiners[from] = true
	s.table.ReadAll(func() {
		delete(s.joiners, from)
		s.Send(from, transfer{m, true, rows})
		s.submitAll()
	})
}

func (s *Server) onTransfer(m transfer) {
	if !s.primary || !s.behind || m.Has != s.table.End() || m.Cluster != s.state.Cluster {
		return
	}
	if m.Full {
		s.table.Clear()
	}
	s.table.Add(m.Rows...)
	s.state.Cluster = s.view.Cluster
	s.Save(stateFile, s.state)
	s.Tell(trace.Normal, trace.VerbCatchUp, "", m.String()+" from "+s.donor)
	s.behind = s.table.End() != s.queue.After
	s.commit()
}
