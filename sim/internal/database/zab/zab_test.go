package zab

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// started returns an ensemble that serves.
func started(t *testing.T, s lab.Setup) *lab.Lab {
	t.Helper()
	if s.New, s.Dir = New, t.TempDir(); s.Process.Kind == "" {
		s.Process = process(lang.Zab{})
	}
	l := lab.New(s)
	t.Cleanup(l.Close)
	whole(t, l)
	return l
}

func whole(t *testing.T, l *lab.Lab) {
	t.Helper()
	require.True(t, l.Until(2*time.Minute, l.Whole), l.Story(trace.Normal))
}

func write(l *lab.Lab, at int, value string) error {
	_, err := l.Ask(at, workload.Write{Key: "k", Value: value})
	return err
}

func TestSilenceIsNoticedAfterSyncLimit(t *testing.T) {
	for name, c := range map[string]struct {
		setup lab.Setup
		want  time.Duration
	}{
		"sample file":    {lab.Setup{}, 10 * time.Second},
		"official image": {lab.Setup{Spec: corev1.Container{Image: "zookeeper:3.9"}}, 4 * time.Second},
		"variables":      {lab.Setup{Told: "TICK_TIME=1000\nSYNC_LIMIT=3"}, 3 * time.Second},
		"flags":          {lab.Setup{Script: "start-zookeeper --tick_time=500 --sync_limit=4"}, 2 * time.Second},
		"option":         {lab.Setup{Told: "syncLimit=9", Process: process(lang.Zab{SyncLimit: 3})}, 6 * time.Second},
	} {
		l := started(t, c.setup)
		old := l.Leader()
		require.NoError(t, write(l, old, "a"))
		l.Freeze(old)
		began := l.Now()
		require.True(t, l.Until(time.Minute, func() bool { return l.Leader() != old }))
		require.InDelta(t, (c.want + finalizeWait).Seconds(), (l.Now() - began).Seconds(), 0.15, name)
	}
}

func TestClosedConnectionIsNoticedAtOnce(t *testing.T) {
	l := started(t, lab.Setup{})
	for range 100 { // so that the election meets the ticks in all phases
		old := l.Leader()
		l.Kill(old)
		require.True(t, l.Until(400*time.Millisecond, func() bool { return l.Leader() >= 0 }), l.Story(trace.Normal))
		l.Start(old)
		whole(t, l)
		l.Run(130 * time.Millisecond)
	}
}

func TestFollowerReadsAreOldUntilItStopsServing(t *testing.T) {
	l := started(t, lab.Setup{})
	require.NoError(t, write(l, 0, "old"))
	l.Cut(0)
	require.NoError(t, write(l, 1, "new"))
	value, err := l.Ask(0, workload.Read{Key: "k"})
	require.NoError(t, err)
	require.Equal(t, workload.Value{Value: "old", Found: true}, value)
	l.Run(11 * time.Second)
	_, err = l.Ask(0, workload.Read{Key: "k"})
	require.ErrorIs(t, err, errNotServing)
}

func TestSynchronisation(t *testing.T) {
	l := started(t, lab.Setup{})
	require.NoError(t, write(l, 2, "a"))
	l.Kill(0)
	require.NoError(t, write(l, 2, "b"))
	l.Start(0)
	whole(t, l)
	require.Contains(t, l.Story(trace.Normal), "DIFF: 1 entry after zxid 0x100000001")

	l.Cut(2)
	require.True(t, workload.Uncertain(write(l, 2, "only the leader has it")))
	l.Run(5 * time.Second)
	require.NoError(t, write(l, 0, "c"))
	l.Heal()
	whole(t, l)
	require.Contains(t, l.Story(trace.Normal), "TRUNC: 1 entry after zxid 0x100000002")

	l.Kill(0)
	l.Empty(0)
	l.Start(0)
	whole(t, l)
	require.Contains(t, l.Story(trace.Normal), "SNAP: 3 entries")
	for i := range 3 {
		require.Equal(t, []string{"a", "b", "c"}, l.Member(i).History()["k"])
	}
}

func TestSnapshotThatTakesLongerThanInitLimit(t *testing.T) {
	for initLimit, joins := range map[int]bool{5: false, 10: true} {
		p := process(lang.Zab{InitLimit: initLimit})
		p.Data = 15 << 30
		l := started(t, lab.Setup{Process: p})
		require.NoError(t, write(l, 2, "a"))
		l.Kill(0)
		l.Empty(0)
		l.Start(0)
		if require.Equal(t, joins, l.Until(time.Minute, l.Whole)); !joins {
			require.Equal(t, "zookeeper/raise-init-limit", l.State(0).Trouble.Remedies[0].Action.Runbook)
		}
	}
}

func TestWhoIsAQuorum(t *testing.T) {
	observers := "server.1=db-0.db:2888:3888 server.2=db-1.db:2888:3888;2181 server.3=db-2.db:2888:3888:observer;2181"
	groups := "group.1=1:2:3\ngroup.2=4:5:6\ngroup.3=7:8:9"
	for name, c := range map[string]struct {
		setup  lab.Setup
		dead   []int
		serves bool
	}{
		"two of three":        {lab.Setup{}, []int{2}, true},
		"one of three":        {lab.Setup{}, []int{1, 2}, false},
		"the heavy one":       {lab.Setup{Told: "group.1=1:2:3\nweight.1=3"}, []int{1, 2}, true},
		"the light ones":      {lab.Setup{Process: process(lang.Zab{Weights: "1, 1, 3"})}, []int{2}, false},
		"four of nine":        {lab.Setup{Members: 9, Told: groups}, []int{2, 5, 6, 7, 8}, true},
		"five of nine":        {lab.Setup{Members: 9, Told: groups}, []int{4, 5, 7, 8}, false},
		"an observer is left": {lab.Setup{Told: observers}, []int{1}, false},
		"observers are gone":  {lab.Setup{Members: 5, Process: process(lang.Zab{Observers: 2})}, []int{2, 3, 4}, true},
	} {
		l := started(t, c.setup)
		require.NoError(t, write(l, l.Members-1, "a"), name)
		l.Kill(c.dead...)
		l.Run(5 * time.Second)
		require.Equal(t, c.serves, write(l, 0, "b") == nil, name)
	}
}

func TestListsWithWhichItDoesNotStart(t *testing.T) {
	l := started(t, lab.Setup{})
	l.Start(3)
	l.Told = "weight.1=3"
	l.Kill(0)
	l.Start(0)
	l.Run(2 * time.Second)
	require.Contains(t, l.Story(trace.Normal), "not in the peer list")
	require.Contains(t, l.Story(trace.Normal), "server 1 is not in a group")
}

func TestHeavyVoteLosesItsDisk(t *testing.T) {
	heavy := lab.Setup{Process: process(lang.Zab{Weights: "3, 1, 1"})}
	t.Run("what only it had is gone", func(t *testing.T) {
		l := started(t, heavy)
		require.NoError(t, write(l, 0, "all have it"))
		l.Kill(1, 2)
		l.Run(3 * time.Second)
		require.NoError(t, write(l, 0, "only the heavy one has it"))
		l.Kill(0)
		l.Empty(0)
		l.Start(1, 2)
		l.Run(3 * time.Second)
		l.Start(0)
		whole(t, l)
		require.Equal(t, []string{"all have it"}, l.Member(0).History()["k"])
	})
	t.Run("all is gone if it starts first", func(t *testing.T) {
		l := started(t, heavy)
		l.Kill(0)
		l.Start(0)
		l.Run(5 * time.Second)
		require.NoError(t, write(l, 0, "in epoch 2"))
		l.Kill(l.All()...)
		l.Empty(0)
		l.Start(0)
		l.Run(3 * time.Second)
		l.Start(1, 2)
		require.False(t, l.Until(time.Minute, l.Whole))
		require.Len(t, l.Lost(), 1)
		for _, i := range []int{1, 2} {
			require.Contains(t, l.State(i).Trouble.Says, "the leader's epoch, 1, is less")
			remedy(t, l, i)
		}
		whole(t, l)
	})
}

// remedy does what the trouble of a server advises.
func remedy(t *testing.T, l *lab.Lab, i int) {
	t.Helper()
	steps := l.State(i).Trouble.Remedies[0].Steps
	require.NoError(t, l.Admin(i, steps[0].Command))
	require.Equal(t, "kubectl delete pod "+lab.Name(i), steps[1].Command)
	l.Stop(i)
	l.Start(i)
}

func TestEmptyMajorityThatDoesNotVoteNeedsAPerson(t *testing.T) {
	l := started(t, lab.Setup{Told: "zookeeper.db.autocreate=false"})
	require.NoError(t, write(l, 0, "a"))
	l.Kill(1, 2)
	l.Empty(1)
	l.Empty(2)
	l.Start(1, 2)
	require.False(t, l.Until(time.Minute, l.Whole))
	require.ErrorContains(t, l.Admin(0, "zkServer-initialize.sh"), "already exists")
	require.ErrorContains(t, l.Admin(0, "zkCli.sh reconfig"), "not simulated")
	remedy(t, l, 1)
	whole(t, l)
	require.Empty(t, l.Lost())
}

func TestWithoutForceSyncABlackoutLosesWrites(t *testing.T) {
	for told, lost := range map[string]int{"forceSync=no": 1, "": 0} {
		l := started(t, lab.Setup{Told: told})
		early := write(l, 0, "written back")
		l.Run(dirtyExpires + time.Second)
		require.NoError(t, errors.Join(early, write(l, 0, "just now")))
		l.PowerOff(l.All()...)
		l.Start(l.All()...)
		whole(t, l)
		require.Len(t, l.Lost(), lost, told)
	}
}

func TestProbes(t *testing.T) {
	s := started(t, lab.Setup{}).Member(0).(*Server)
	for command, asks := range map[string]bool{
		`echo ruok | nc localhost 2181 | grep imok`: false, "zookeeper-ready 2181": false, "echo srvr | nc localhost 2181": false,
		"bin/zkServer.sh status": true, "echo srvr | nc localhost 2181 | grep Mode": true, "zkCli.sh ls /": true,
	} {
		probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", command}}}}
		require.Equal(t, asks, s.Asks(probe), command)
	}
}
