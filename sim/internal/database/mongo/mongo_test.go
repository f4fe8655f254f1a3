package mongo

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 14, "how many seeds TestShaken runs")

// replicaSet returns a set that serves a client.
func replicaSet(t *testing.T, own lang.Mongo, s lab.Setup) (*lab.Lab, *lab.Client) {
	t.Helper()
	s.New, s.Dir, s.Process = New, t.TempDir(), lang.Process{Kind: "mongo", Own: own}
	l := lab.New(s)
	t.Cleanup(l.Close)
	whole(t, l)
	c := l.Add(lab.Client{Every: 500 * time.Millisecond})
	l.Run(5 * time.Second)
	return l, c
}

func whole(t *testing.T, l *lab.Lab) {
	t.Helper()
	require.True(t, l.Until(2*time.Minute, l.Whole), "seed %d\n%s", l.Seed, l.Story(trace.Normal))
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		own, members := lang.Mongo{}, []int{3, 3, 5, 1, 2, 4, 7}[seed%7]
		if seed%3 == 1 {
			own = lang.Mongo{Adds: lang.MongoByScript, Prefers: lang.MongoFirst}
		} else if seed%3 == 2 && members > 2 {
			own = lang.Mongo{Arbiters: 1, WriteConcern: lang.MongoMajority}
		}
		l, c := replicaSet(t, own, lab.Setup{Seed: seed, Members: members})
		l.Add(lab.Client{Every: 700 * time.Millisecond, Spreads: true})
		l.Shake(16, 40*time.Second)
		whole(t, l)
		l.Run(40 * time.Second)
		require.Less(t, l.Now()-c.Served(), 2*time.Second, "seed %d\n%s", seed, l.Story(trace.Normal))
		require.Empty(t, l.Breaches("", ""), "seed %d", seed)
		l.Close()
	}
}

func TestOnlyMajorityWritesSurviveARollback(t *testing.T) {
	for own, loses := range map[lang.Mongo]bool{{}: false, {WriteConcern: "1"}: true, {Arbiters: 1}: true, {Arbiters: 1, WriteConcern: "majority"}: false} {
		l, _ := replicaSet(t, own, lab.Setup{})
		l.Cut(l.Leader())
		l.Run(20 * time.Second)
		l.Heal()
		l.Run(10 * time.Second)
		require.Contains(t, l.Story(trace.Headline), "ROLLBACK")
		require.Equal(t, loses, len(l.Lost()) > 0, own)
		require.Equal(t, loses, l.Process.MayLose(), own)
	}
}

func TestWithAnArbiterAMajorityNeedsBothOthers(t *testing.T) {
	l, _ := replicaSet(t, lang.Mongo{Arbiters: 1}, lab.Setup{})
	lead := l.Leader()
	l.Kill(1 - lead)
	l.Run(20 * time.Second)
	_, err := l.Ask(lead, workload.Write{Key: "a", Value: "1"})
	require.NoError(t, err)
	_, err = l.Ask(lead, workload.Write{Key: "a", Value: "2", Level: "majority"})
	require.ErrorIs(t, err, workload.ErrTimeout)
	for level, value := range map[string]string{"": "2", "majority": ""} {
		got, _ := l.Ask(lead, workload.Read{Key: "a", Level: level})
		require.Equal(t, value, got.(workload.Value).Value)
	}
}

func TestASecondaryNamesThePrimary(t *testing.T) {
	l, _ := replicaSet(t, lang.Mongo{}, lab.Setup{})
	other := (l.Leader() + 1) % 3
	_, err := l.Ask(other, workload.Read{Key: "a"})
	require.Equal(t, workload.Elsewhere{IP: l.Member(l.Leader()).(*Server).IP}, err)
	_, err = l.Ask(other, workload.Read{Key: "a", Stale: true})
	require.NoError(t, err)
}

func TestTheLeadMoves(t *testing.T) {
	l, _ := replicaSet(t, lang.Mongo{Prefers: lang.MongoFirst}, lab.Setup{})
	l.Run(15 * time.Second)
	require.ErrorIs(t, l.Admin(1, "rs.stepDown()"), workload.ErrNotPrimary)
	require.NoError(t, l.Admin(0, "rs.stepDown()"))
	l.Run(time.Second)
	require.Equal(t, 1, l.Leader())
	require.NoError(t, l.Member(2).(workload.Heir).TakeOver(l.Member(1)))
	l.Run(50 * time.Second)
	require.Equal(t, 2, l.Leader())
	l.Run(25 * time.Second)
	require.Equal(t, 0, l.Leader(), "its priority brings it back")
	require.ErrorContains(t, l.Admin(0, "rs.help()"), "is not simulated")
}

func TestANewPodIsAddedByAScriptOrAPerson(t *testing.T) {
	for _, told := range []string{"", "MONGODB_REPLICA_SET_MODE=secondary"} {
		l, _ := replicaSet(t, lang.Mongo{}, lab.Setup{Told: told})
		l.Start(3)
		l.Run(10 * time.Second)
		if told == "" {
			require.NoError(t, l.Admin(l.Leader(), l.State(3).Trouble.Remedies[0].Steps[0].Command))
			l.Run(10 * time.Second)
		}
		require.Equal(t, secondary, l.State(3).Role)
		require.Len(t, l.State(3).Voters, 4)
		require.Equal(t, errListed, l.Admin(l.Leader(), `rs.add("db-3.db:27017")`))
		require.NoError(t, l.Admin(l.Leader(), `rs.remove("db-3.db:27017")`))
		l.Run(10 * time.Second)
		require.Equal(t, removed, l.State(3).Role)
		require.Len(t, l.State(0).Voters, 3)
	}
}

func TestAForcedConfigurationNeedsNoMajority(t *testing.T) {
	l, _ := replicaSet(t, lang.Mongo{}, lab.Setup{})
	l.Kill(1, 2)
	l.Run(30 * time.Second)
	require.Equal(t, errOwnSeat, l.Admin(0, forceCommand([]string{"db-1"})))
	require.NoError(t, l.Admin(0, forceCommand([]string{"db-0"})))
	l.Start(1, 2)
	l.Run(20 * time.Second)
	require.Equal(t, []string{primary, removed, removed}, []string{l.State(0).Role, l.State(1).Role, l.State(2).Role})
}

func TestASecondaryWithoutAPrimaryIsReady(t *testing.T) {
	probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"/bitnami/scripts/readiness-probe.sh"}}}}
	l, _ := replicaSet(t, lang.Mongo{}, lab.Setup{Spec: corev1.Container{ReadinessProbe: probe}})
	l.Kill(1, 2)
	l.Empty(1)
	l.Run(30 * time.Second)
	require.Equal(t, noPrimary, l.State(0).Trouble)
	require.NoError(t, l.Member(0).Ready())
	l.Start(1)
	require.True(t, l.Until(time.Minute, func() bool { return l.State(1).Role == startup2 }))
	require.Error(t, l.Member(1).Ready())
}

func TestNobodyInitiatesWhenAllVolumesAreLost(t *testing.T) {
	l, _ := replicaSet(t, lang.Mongo{}, lab.Setup{})
	require.Equal(t, errInitiated, l.Admin(0, initiate))
	l.Kill(l.All()...)
	for _, i := range l.All() {
		l.Empty(i)
	}
	l.Start(l.All()...)
	require.False(t, l.Until(2*time.Minute, l.Whole))
	require.NoError(t, l.Admin(0, l.State(0).Trouble.Remedies[0].Steps[0].Command))
	whole(t, l)
}

func TestAScriptThatDoesNotLookFoundsASecondSet(t *testing.T) {
	const mode = `if [ $HOSTNAME = db-0 ]; then export MONGODB_REPLICA_SET_MODE=primary; else export MONGODB_REPLICA_SET_MODE=secondary; fi; server`
	for script, voters := range map[string]int{
		mode: 1,
		"mongosh --host db-1.db --eval 'db.hello()'; " + mode:                                                        3,
		`mongosh --host localhost --eval 'rs.initiate(); rs.add("db-1.db")'; server`:                                 1,
		`mongosh --eval 'rs.initiate({members: [{host: "db-0.db"}, {host: "db-1.db"}, {host: "db-2.db"}]})'; server`: 3,
	} {
		l, _ := replicaSet(t, lang.Mongo{}, lab.Setup{Script: script})
		l.Run(time.Minute)
		l.Kill(0)
		l.Empty(0)
		l.Start(0)
		l.Run(time.Minute)
		require.Len(t, l.State(0).Voters, voters, script)
		require.Len(t, l.State(1).Voters, 3, script)
	}
}
