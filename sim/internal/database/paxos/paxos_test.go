package paxos

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// started returns a group that serves, its leader, and the two others.
func started(t *testing.T) (l *lab.Lab, leader, a, b int) {
	t.Helper()
	l = lab.New(lab.Setup{New: New, Process: lang.DefaultProcess("paxos"), Dir: t.TempDir()})
	t.Cleanup(l.Close)
	require.True(t, l.Until(time.Minute, l.Whole))
	leader = l.Leader()
	return l, leader, (leader + 1) % 3, (leader + 2) % 3
}

func write(l *lab.Lab, at int, value string) error {
	_, err := l.Ask(at, workload.Write{Key: "k", Value: value})
	return err
}

func TestMemberThatLacksWritesCanLead(t *testing.T) {
	l, leader, behind, other := started(t)
	l.Cut(behind)
	require.NoError(t, write(l, leader, "a"))
	l.Run(5 * time.Second)
	l.Kill(leader)
	l.Run(10 * time.Millisecond)
	l.Heal()
	l.Member(behind).(*Member).wait = 1
	require.True(t, l.Until(time.Second, func() bool { return l.Leader() == behind }))
	value, err := l.Ask(behind, workload.Read{Key: "k"})
	require.NoError(t, err)
	require.Equal(t, workload.Value{Value: "a", Found: true}, value)
	require.Equal(t, lab.Name(behind), l.State(other).Leader)
}

func TestHolesAreFilled(t *testing.T) {
	l, leader, _, b := started(t)
	l.Kill(b)
	l.Cut(leader)
	l.Member(leader).Serve(workload.Write{Key: "k", Value: "first"}, func(any, error) {})
	l.Heal()
	l.Member(leader).Serve(workload.Write{Key: "k", Value: "second"}, func(any, error) {})
	l.Run(10 * time.Millisecond)
	l.Kill(leader)
	l.Start(b)
	l.Run(5 * time.Second)
	require.Contains(t, l.Story(trace.Normal), "found 1 entry to finish, and 1 missing")
	require.NoError(t, write(l, l.Leader(), "third"))
	require.Equal(t, []string{"second", "third"}, l.Member(l.Leader()).History()["k"])
}

func TestLeaderThatIsCutOffAnswersNoRead(t *testing.T) {
	l, leader, _, _ := started(t)
	require.NoError(t, write(l, leader, "a"))
	l.Cut(leader)
	_, err := l.Ask(leader, workload.Read{Key: "k"})
	require.ErrorIs(t, err, workload.ErrTimeout)
	require.True(t, l.State(leader).Leads)
	require.Equal(t, noMajority, l.State(leader).Trouble)
	value, err := l.Ask(leader, workload.Read{Key: "k", Stale: true})
	require.NoError(t, err)
	require.Equal(t, workload.Value{Value: "a", Found: true}, value)
}

func TestMemberBeyondTheListExits(t *testing.T) {
	l, _, _, _ := started(t)
	l.Start(3)
	l.Run(2 * time.Second)
	require.Nil(t, l.Member(3))
	require.Contains(t, l.Story(trace.Normal), notListed.Says)
}
