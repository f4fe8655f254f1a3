package html

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// filmElection is a story.Electorate over time.
type filmElection struct {
	Set      string         `json:"set"`
	Electors []filmElector  `json:"electors"` // without duplicates
	Keys     []filmStanding `json:"keys"`
	Stages   []lang.Text    `json:"stages"` // the word for each story.EntryStage; nil if no entry is ever in it

	// Each change of a log: the microseconds since the change before, the member's place in the key of that instant,
	// and by how much the stored, committed and applied indexes of that place change.
	Progress [][5]int64 `json:"progress"`
}

// filmStanding says which electors apply from an instant on.
type filmStanding struct {
	At       micros    `json:"at"`
	Headline lang.Text `json:"headline"`
	Led      bool      `json:"led,omitempty"`
	Members  []int     `json:"members"`
}

// filmElector is a story.Elector without its indexes.
type filmElector struct {
	Pod     string       `json:"pod"`
	Office  story.Office `json:"office"`
	Title   lang.Text    `json:"title"`
	Status  lang.Text    `json:"status,omitempty"`
	Term    uint64       `json:"term"`
	Timeout micros       `json:"timeout,omitempty"`
	Heard   *micros      `json:"heard,omitempty"` // nil unless a heartbeat is overdue
	Votes   int          `json:"votes,omitempty"`
	Voters  int          `json:"voters"`
	Quorum  int          `json:"quorum"`
	Terms   [][2]uint64  `json:"terms,omitempty"` // the first index and the term, the latest first
}

// Limits of the election pictures of a film.
const (
	mostElections = 4
	mostStandings = 1000
	mostProgress  = 1500 // instants close to a change of the standings, and as many others
)

func electionsOf(w *story.World, exactAt []time.Duration) (all []filmElection) {
	for _, s := range w.Stories {
		for _, set := range s.ElectingSets() {
			if len(all) < mostElections {
				all = append(all, electionOf(s, set, exactAt))
			}
		}
	}
	return all
}

// electionInstants chooses the instants at which the film is exact. Playback is slow around elections.
func electionInstants(s *story.Story, set string) []time.Duration {
	standings, entries := s.ElectorateChanges(set)
	near := record.Only(entries, func(at time.Duration) bool {
		next, _ := slices.BinarySearch(standings, at-time.Second)
		return next < len(standings) && standings[next] < at+time.Second
	})
	ends := []time.Duration{0, s.Rec.Virtual}
	return inOrder(ends, thinned(standings, mostStandings), thinned(near, mostProgress), thinned(entries, mostProgress))
}

func electionOf(s *story.Story, set string, exactAt []time.Duration) filmElection {
	f := filmElection{
		Set:      words.Printable(record.InCluster(set, s.Here())),
		Electors: []filmElector{}, Progress: [][5]int64{}, Stages: make([]lang.Text, story.EntryApplied+1),
	}
	places, indexes := map[string]int{}, map[int][3]int64{}
	var changed micros
	var before *story.Electorate
	for _, at := range inOrder(electionInstants(s, set), exactAt) {
		e := s.ElectorateAt(set, at)
		if before == nil || e.Leader != before.Leader || !slices.EqualFunc(e.Members, before.Members, sameElector) {
			f.addKey(at, e, places)
		}
		before = e
		_, last := e.Window(1)
		for i := range e.Members {
			m := &e.Members[i]
			if was, is := indexes[i], [3]int64{int64(m.Stored), int64(m.Committed), int64(m.Applied)}; is != was {
				step := [5]int64{int64(us(at) - changed), int64(i), is[0] - was[0], is[1] - was[1], is[2] - was[2]}
				f.Progress, indexes[i], changed = append(f.Progress, step), is, us(at)
			}
			for _, index := range []uint64{m.Applied, m.Committed, m.Stored, last} {
				if stage := m.Stage(index); index > 0 && f.Stages[stage] == nil {
					f.Stages[stage] = stage.Says()
				}
			}
		}
	}
	return f
}

// sameElector reports whether two members differ at most in their indexes.
func sameElector(a, b story.Elector) bool {
	return a.Pod == b.Pod && a.Role == b.Role && a.Office == b.Office && a.Term == b.Term &&
		a.Voters == b.Voters && a.At == b.At
}

func (f *filmElection) addKey(at time.Duration, e *story.Electorate, places map[string]int) {
	key := filmStanding{At: us(at), Headline: e.Headline(), Led: e.Leader != "", Members: []int{}}
	for i := range e.Members {
		key.Members = append(key.Members, placeIn(&f.Electors, places, electorOf(&e.Members[i])))
	}
	f.Keys = append(f.Keys, key)
}

func electorOf(m *story.Elector) filmElector {
	f := filmElector{
		Pod: words.Printable(m.Pod), Office: m.Office, Title: m.Title(), Status: m.Status(), Term: m.Term,
		Timeout: us(m.Timeout), Votes: len(m.Votes), Voters: m.Voters, Quorum: m.Quorum,
	}
	if m.Overdue {
		f.Heard = new(us(m.Heard))
	}
	for _, start := range m.Terms {
		f.Terms = append(f.Terms, [2]uint64{start.Index, start.Term})
	}
	return f
}
