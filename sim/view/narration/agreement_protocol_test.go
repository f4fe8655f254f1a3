package narration_test

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// isRaft reports whether a set acknowledges a write only when a majority has stored it.
func (v *views) isRaft(set string) bool {
	kind := v.rec.Scenario.Runs.Named(set).Kind
	return kind == lang.Raft || kind == "etcd"
}

// intactUntil returns when a member's files were first destroyed or replaced. Raft promises nothing after that.
func (v *views) intactUntil() time.Duration {
	until := story.Never
	for _, log := range v.rec.Logs {
		for _, state := range log.Raft {
			if state.Ended && state.Kept == 0 {
				until = min(until, state.At)
			}
		}
	}
	disksLie := slices.ContainsFunc(v.rec.Scenario.Steps, func(s lang.Step) bool {
		disk, is := s.Do.(lang.Disk)
		return is && disk.Fault == "lyingFsync"
	})
	for _, life := range v.rec.Lives {
		if life.Dark && disksLie {
			until = min(until, life.Until)
		}
		if life.Emptied || life.Behind {
			until = min(until, life.From)
		}
	}
	return until
}

// quorumAt returns the smallest majority that a member of a set counts with. They differ while members join or leave.
func (v *views) quorumAt(log *story.Log, at time.Duration) (quorum int) {
	here := slices.IndexFunc(v.world.Stories, func(s *story.Story) bool { return s.Here() == log.Cluster })
	for _, m := range v.world.Stories[here].ElectorateAt(log.Set, at).Members {
		if m.Voters > 0 && m.Office != story.Stopped && (quorum == 0 || m.Quorum < quorum) {
			quorum = m.Quorum
		}
	}
	return quorum
}

// checkMajorities checks that a Raft write is drawn on a majority when it is acknowledged, and that it stays there.
func (v *views) checkMajorities() {
	intact := v.intactUntil()
	for _, l := range story.Ledgers(v.rec) {
		if late := slices.IndexFunc(l.Writes, func(w story.Write) bool { return w.Landed > w.Confirmed }); late >= 0 {
			v.fail("majority: a write is acknowledged at %v, before any member has it", l.Writes[late].Confirmed)
		}
		if len(l.Logs) == 0 || !v.isRaft(l.Logs[0].Set) {
			continue
		}
		holders := make([]int, len(l.Writes))
		for _, log := range l.Logs {
			for _, c := range log.Changes {
				switch w := l.Writes[c.Write]; {
				case c.At <= w.Confirmed && c.Dropped:
					holders[c.Write]--
				case c.At <= w.Confirmed:
					holders[c.Write]++
				case c.Dropped && c.At < intact && w.Lost == story.Never:
					v.fail("majority: %s drops at %v a write that was acknowledged at %v", log.Pod, c.At, w.Confirmed)
					return
				}
			}
		}
		for n, w := range l.Writes {
			if w.Client < 0 || w.Confirmed == story.Never {
				continue
			}
			quorum := v.quorumAt(&l.Logs[w.Log], w.Landed)
			if quorum > 1 {
				v.compared.writes++
			}
			if holders[n] < quorum {
				v.fail("majority: a write is acknowledged at %v, and drawn on %d members", w.Confirmed, holders[n])
				return
			}
		}
	}
}

// checkElectorates compares each frame of the election picture with the rules of Raft.
func (v *views) checkElectorates() {
	intact := v.intactUntil()
	for _, s := range v.world.Stories {
		for _, set := range record.Only(s.ElectingSets(), v.isRaft) {
			standings, entries := s.ElectorateChanges(set)
			before := &story.Electorate{}
			for _, at := range slices.Sorted(slices.Values(append(standings, entries...))) {
				e := s.ElectorateAt(set, at)
				if rule := v.brokenRule(before, e); rule != "" && at < intact {
					v.fail("election: %s at %v: %+v", rule, at, e)
					break
				}
				before = e
			}
		}
	}
}

func (v *views) brokenRule(before, e *story.Electorate) string {
	for i, m := range e.Members {
		if m.Office == story.Elected && m.Votes != nil && len(m.Votes) < m.Quorum {
			return m.Pod + " leads with a tally below the quorum"
		}
		if len(before.Members) != len(e.Members) || m.Voters != len(e.Members) || before.Members[i].Voters != m.Voters {
			continue // members join or leave, or some are in another picture
		}
		was := before.Members[i]
		holders := record.Only(e.Members, func(other story.Elector) bool {
			ours, theirs := m.TermAt(m.Committed), other.TermAt(m.Committed)
			return other.Stored >= m.Committed && (ours == theirs || ours == 0 || theirs == 0)
		})
		leads := m.Office == story.Elected
		wins, commits := leads && was.Office != story.Elected, leads && m.Committed > was.Committed
		if wins {
			v.compared.wins++
		}
		if commits {
			v.compared.commits++
		}
		switch {
		case wins && (len(m.Votes) < m.Quorum || m.PreVote):
			return m.Pod + " wins without a quorum"
		case commits && len(holders) < m.Quorum:
			return m.Pod + " commits an entry that no majority stores"
		case m.Office != story.Stopped && m.TermAt(m.Stored) > m.Term:
			return m.Pod + " has an entry of a later term than its own"
		}
	}
	return ""
}

func someData(holds func(*story.Data) bool) func(*story.Scene) bool {
	return func(s *story.Scene) bool { return slices.ContainsFunc(s.Data, holds) }
}

// lasting has the sentences that state a condition of the whole picture, rather than an event.
var lasting = []struct {
	says  *regexp.Regexp
	holds func(*story.Scene) bool
}{
	{regexp.MustCompile(`no (partition|shard|range) has a leader`),
		someData(func(d *story.Data) bool { return d.Counts[story.Offline] == len(d.Parts) })},
	{regexp.MustCompile(`\d+ \w+ of \S+ (has|have) no (leader|primary|owner)`),
		someData(func(d *story.Data) bool { return d.Worst() == story.Offline })},
	{regexp.MustCompile(`\d+ \w+ of \S+ takes? no writes`),
		someData(func(d *story.Data) bool { return d.Worst() >= story.Unwritable })},
	{regexp.MustCompile(`\d+ \w+ of \S+ (is|are) under-replicated`),
		someData(func(d *story.Data) bool { return d.Worst() >= story.Degraded })},
	{regexp.MustCompile(`^\S+\D has no leader|vote for themselves|^The vote is split`), func(s *story.Scene) bool {
		return len(s.Groups) == 0 || slices.ContainsFunc(s.Groups, func(g story.Group) bool { return g.Leader == "" })
	}},
}

// checkCaptions checks that such a sentence is true while it is the caption, which is until the next moment.
func (v *views) checkCaptions() {
	const looks = 8
	const handover = 100 * time.Millisecond // a leader is announced once it serves, a round trip after it has won
	for i, m := range v.Moments {
		until := v.rec.Virtual
		for _, next := range v.Moments[i:] {
			if next.At > m.At {
				until = min(until, next.At)
			}
		}
		for _, claim := range lasting {
			for look := 0; look <= looks && claim.says.MatchString(m.Text); look++ {
				v.compared.captions++
				at := m.At + max(until-handover-m.At, 0)*time.Duration(look)/looks
				if !slices.ContainsFunc(v.world.Stories, func(s *story.Story) bool { return claim.holds(s.At(at)) }) {
					v.fail("caption: %q stands from %v to %v, but is not true at %v", m.Text, m.At, until, at)
					break
				}
			}
		}
	}
}

// The checks skip what they cannot judge, so they must be seen to judge something.
func TestTheChecksOfTheProtocolApply(t *testing.T) {
	checked := func(name string) *views {
		runs, err := scenarios.Find(name)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1, Logs: true})
		require.NoError(t, err)
		s := story.Of(rec)
		v := &views{Narration: narration.Of(s), world: s.World(), rec: rec}
		v.checkMajorities()
		v.checkElectorates()
		v.checkCaptions()
		require.Empty(t, v.found)
		return v
	}
	raft := checked("split-vote")
	require.Equal(t, raft.rec.Clients[0].Acknowledged, raft.compared.writes)
	require.Positive(t, min(raft.compared.wins, raft.compared.commits, raft.compared.captions))

	kafka := checked("kafka-update-outruns-replicas")
	kafka.Moments = record.Only(kafka.Moments, func(m narration.Moment) bool { return m.Own })
	kafka.checkCaptions()
	require.NotEmpty(t, kafka.found, "without the later moments, the author's caption outlasts the truth")
}
