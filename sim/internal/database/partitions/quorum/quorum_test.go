package quorum

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 12, "how many seeds TestShaken runs")

// store is the smallest database over a group.
type store struct {
	*member.Node
	tune  func(*store, *Config[workload.Write])
	file  *File[workload.Write]
	group *Group[workload.Write]
	rows  map[string]string
	sent  int
}

func (s *store) Open() {
	s.file, s.rows = OpenFile[workload.Write](s.Node, "raft"), map[string]string{}
	c := Config[workload.Write]{ID: s.ID, Storage: s.file.Group(7), ElectionTicks: 10, Draw: s.Draw, Cluster: s.ID + s.Host.Now().String(),
		Send:  func(to string, m Message[workload.Write]) { s.sent++; s.Send(to, m) },
		Apply: func(_ int, w workload.Write) { s.rows[w.Key] = w.Value }}
	s.tune(s, &c)
	s.group = New(c)
	s.group.Bootstrap(Members{Voters: s.Listed()})
}

func (s *store) Start()                     { s.Ticks(100*time.Millisecond, 2*time.Second, s.group.Tick) }
func (s *store) Busy() bool                 { return true }
func (s *store) Receive(from string, m any) { s.group.Receive(from, m.(Message[workload.Write])) }

func (s *store) Handle(request any, answer workload.Reply) {
	reply := func(ok bool, value any) {
		if ok {
			answer(value, nil)
		} else {
			answer(nil, workload.ErrMaybe)
		}
	}
	switch r := request.(type) {
	case workload.Write:
		if !s.group.Propose(r, func(ok bool) { reply(ok, nil) }) {
			reply(false, nil)
		}
	case workload.Read:
		s.group.Read(func(ok bool) { reply(ok, workload.Value{Value: s.rows[r.Key], Found: s.rows[r.Key] != ""}) })
	}
}

func (s *store) Status() workload.MemberState {
	return workload.MemberState{Role: "member", Leads: s.group.Leads(), Leader: s.group.Leader(), Term: s.group.Term(), LastIndex: uint64(s.group.Last())}
}

func (s *store) History() map[string][]string {
	all := map[string][]string{}
	for _, e := range s.file.Logs()[7] {
		if e.Value != nil {
			all[e.Value.Key] = append(all[e.Value.Key], e.Value.Value)
		}
	}
	return all
}

type tuning = func(*store, *Config[workload.Write])

func start(t *testing.T, seed uint64, tune tuning) *lab.Lab {
	l := lab.New(lab.Setup{Process: lang.DefaultProcess("etcd"), Seed: seed, Dir: t.TempDir(), Members: 3 + 2*int(seed%2), New: func(h workload.Host) workload.Program {
		s := &store{tune: tune}
		s.Node = member.New(h, s)
		return s
	}})
	t.Cleanup(l.Close)
	led(t, l)
	return l
}

func led(t *testing.T, l *lab.Lab) {
	t.Helper()
	require.True(t, l.Until(time.Minute, l.Whole), "seed %d\n%s", l.Seed, l.Story(trace.Normal))
	l.Run(time.Second)
}

func at(l *lab.Lab, i int) *store { return l.Member(i).(*store) }

func plain(*store, *Config[workload.Write]) {}

func shaken(t *testing.T, seed uint64, tune tuning) []string {
	l := start(t, seed, tune)
	l.Add(lab.Client{Every: 200 * time.Millisecond})
	l.Add(lab.Client{Every: 200 * time.Millisecond, Reads: true})
	l.Shake(20, 8*time.Second)
	led(t, l)
	_, err := l.Ask(l.Leader(), workload.Read{Key: "k"})
	require.NoError(t, err, "seed %d", seed)
	return l.Breaches("", "")
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		require.Empty(t, shaken(t, seed, func(_ *store, c *Config[workload.Write]) {
			if seed%4 > 1 {
				c.Alive, c.LateCommit = func(string) bool { return true }, true
			}
		}), "seed %d", seed)
	}
}

func TestEachBugBreaksAPromise(t *testing.T) {
	heavy.Test(t)
	for bug := VotesForAnyLog; bug <= ReadsWithoutMajority; bug++ {
		found := false
		for seed := uint64(0); seed < 100 && !found; seed++ {
			found = len(shaken(t, seed, func(_ *store, c *Config[workload.Write]) { c.Bug = bug })) > 0
		}
		require.True(t, found, "bug %d", bug)
	}
}

func write(t *testing.T, l *lab.Lab, value string) {
	t.Helper()
	_, err := l.Ask(l.Leader(), workload.Write{Key: "k", Value: value})
	require.NoError(t, err)
}

func TestAnIdleGroupIsSilentUntilItsLeaderIsSuspected(t *testing.T) {
	dead := ""
	l := start(t, 0, func(_ *store, c *Config[workload.Write]) { c.Alive = func(name string) bool { return name != dead } })
	old := l.Leader()
	a, b := at(l, (old+1)%3), at(l, (old+2)%3)
	sent := at(l, old).sent + a.sent
	l.Run(time.Minute)
	require.Equal(t, sent, at(l, old).sent+a.sent)

	dead = at(l, old).ID
	l.PowerOff(old)
	a.group.Suspect(dead)
	b.group.Suspect(dead)
	a.group.Campaign()
	l.Run(500 * time.Millisecond)
	require.True(t, a.group.Leads() && a.group.Quiet() && b.group.Quiet())
}

func TestAHeldFollowerCatchesUpWhenItResumes(t *testing.T) {
	l := start(t, 0, func(s *store, c *Config[workload.Write]) {
		c.Behind = func(string, int, int) { s.group.Hold(); s.After(20*time.Second, s.group.Resume) }
	})
	leader, late := at(l, l.Leader()).group, (l.Leader()+1)%3
	l.Kill(late)
	l.Empty(late)
	write(t, l, "1")
	l.Start(late)
	l.Run(15 * time.Second)
	require.True(t, leader.Held(at(l, late).ID))
	require.Zero(t, leader.Match(at(l, late).ID))
	l.Run(10 * time.Second)
	require.Equal(t, leader.Last(), leader.Match(at(l, late).ID))
	require.Equal(t, "1", at(l, late).rows["k"])
}

func TestMembersChangeOneAtATime(t *testing.T) {
	l := start(t, 0, plain)
	old := l.Leader()
	g := at(l, old).group
	l.Start(3)
	l.Run(2 * time.Second)
	a, b, fresh := at(l, (old+1)%3).ID, at(l, (old+2)%3).ID, at(l, 3).ID
	require.False(t, g.Change(Members{Voters: []string{a, b, fresh}}, nil))
	for _, to := range []Members{{g.Members().Voters, []string{fresh}}, {Voters: []string{at(l, old).ID, a, b, fresh}}, {Voters: []string{a, b, fresh}}} {
		require.True(t, g.Change(to, nil))
		require.False(t, g.Change(to, nil))
		l.Run(5 * time.Second)
	}
	require.NotContains(t, []int{old, -1}, l.Leader())
	at(l, l.Leader()).group.Transfer(fresh)
	l.Run(200 * time.Millisecond)
	require.Equal(t, 3, l.Leader())
}

func TestAMemberRefusesAnotherCluster(t *testing.T) {
	foreign := false
	l := start(t, 0, func(_ *store, c *Config[workload.Write]) { c.Foreign = func(string, string) { foreign = true } })
	write(t, l, "old")
	l.Kill(l.All()...)
	l.Empty(0)
	l.Empty(1)
	l.Start(0, 1)
	l.Run(10 * time.Second)
	l.Start(2)
	l.Run(10 * time.Second)
	require.True(t, foreign)
	require.Empty(t, at(l, 2).group.Leader())

	at(l, 2).group.Force()
	l.Run(time.Second)
	require.Equal(t, "old", at(l, 2).rows["k"])
}

func TestALazyFileLosesEntriesWithThePower(t *testing.T) {
	l := start(t, 0, func(s *store, _ *Config[workload.Write]) { s.file.Lazy = true })
	write(t, l, "flushed")
	l.Run(time.Second)
	for i := range l.Members {
		at(l, i).file.Flush(nil)
	}
	l.Run(time.Second)
	write(t, l, "cached")
	l.PowerOff(l.All()...)
	l.Start(l.All()...)
	led(t, l)
	require.Equal(t, "flushed", at(l, l.Leader()).rows["k"])
}
