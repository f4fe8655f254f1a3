package gossip

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// entry is a silence, or a note that a notification was sent.
type entry struct {
	Key, Value string
	At         time.Duration // when it was made
	Sent       bool          `json:",omitempty"`
}

// state has the entries of a member. They are in memory, apart from a snapshot now and then.
type state struct {
	entries []entry
	arrived []time.Duration // when it got each
	has     map[entry]bool
	newest  map[string]entry // the silences
	sent    map[string]bool
	digest  uint64
	saved   int // how many entries the snapshot has
}

const snapshotFile = "gossip.snapshot"

// Open reads the snapshot.
func (p *Peer) Open() {
	p.has, p.newest, p.sent = map[entry]bool{}, map[string]entry{}, map[string]bool{}
	var entries []entry
	p.Read(snapshotFile, &entries)
	for _, e := range entries {
		p.merge(e)
	}
	p.saved = len(p.entries)
}

func (p *Peer) merge(e entry) {
	if p.has[e] {
		return
	}
	p.has[e], p.entries, p.arrived = true, append(p.entries, e), append(p.arrived, p.Host.Now())
	p.digest ^= e.digest()
	if e.Sent {
		p.sent[e.Key] = true
	} else if e.At >= p.newest[e.Key].At {
		p.newest[e.Key] = e
	}
}

func (e entry) digest() uint64 { return member.Digest(uint64(e.At), e.Key, e.Value) }

// digestUntil returns the digest of the entries that were made up to an instant. Later ones have also arrived later.
func (s *state) digestUntil(until time.Duration) uint64 {
	digest := s.digest
	for i := len(s.entries) - 1; i >= 0 && s.arrived[i] > until; i-- {
		if s.entries[i].At > until {
			digest ^= s.entries[i].digest()
		}
	}
	return digest
}

// duration returns an option, or else what the manifest says, or else the default.
func (p *Peer) duration(option time.Duration, name string, usual time.Duration) time.Duration {
	return cmp.Or(option, p.Host.Settings().Duration(usual, name))
}

// maintain writes a snapshot at an interval (prometheus/alertmanager: cmd/alertmanager/main.go, --data.maintenance-interval).
func (p *Peer) maintain() {
	p.After(p.duration(lang.Settings[lang.Gossip](&p.Options).Snapshots, "data.maintenance-interval", 15*time.Minute), func() {
		p.snapshot()
		p.maintain()
	})
}

func (p *Peer) snapshot() {
	if p.saved < len(p.entries) {
		if p.Save(snapshotFile, p.entries); !p.Host.Ended() {
			p.saved = len(p.entries)
		}
	}
}

// Leave writes a last snapshot.
func (p *Peer) Leave(ended func()) {
	p.Node.Leave(func() {
		p.snapshot()
		ended()
	})
}

// kept returns the entries in its memory or, once the process has ended, those in its snapshot.
func (p *Peer) kept() []entry {
	if p.Host.Ended() {
		return p.entries[:p.saved]
	}
	return p.entries
}

// History returns the silences that it keeps.
func (p *Peer) History() map[string][]string {
	byAge := slices.SortedStableFunc(slices.Values(p.kept()), func(a, b entry) int { return cmp.Compare(a.At, b.At) })
	return workload.History(byAge, (*entry).effect)
}

// ListLogs implements workload.Lister.
func (p *Peer) ListLogs(inv *workload.Inventory) { workload.List(inv, p.kept(), (*entry).effect) }

func (e *entry) effect() workload.Entry {
	if e.Sent {
		return workload.Entry{}
	}
	return workload.Entry{Key: e.Key, Value: e.Value}
}
