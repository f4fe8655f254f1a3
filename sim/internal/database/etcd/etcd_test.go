package etcd

import (
	"flag"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 20, "how many seeds TestShaken runs")

// cluster returns a cluster that serves a client.
func cluster(t *testing.T, s lab.Setup) (*lab.Lab, *lab.Client) {
	t.Helper()
	s.New, s.Dir, s.Restarts = New, t.TempDir(), 5*time.Second
	if s.Process.Kind == "" {
		s.Process = lang.DefaultProcess("etcd")
	}
	l := lab.New(s)
	t.Cleanup(l.Close)
	whole(t, l)
	c := l.Add(lab.Client{Every: 200 * time.Millisecond})
	l.Run(2 * time.Second)
	return l, c
}

func whole(t *testing.T, l *lab.Lab) {
	t.Helper()
	require.True(t, l.Until(2*time.Minute, l.Whole), "seed %d\n%s", l.Seed, l.Story(trace.Normal))
}

// halted runs until a member has quit, and returns why.
func halted(t *testing.T, l *lab.Lab, i int) (why *trace.Trouble) {
	t.Helper()
	seen := len(l.Events)
	l.Run(15 * time.Second)
	for _, e := range l.Events[seen:] {
		if e.Verb == trace.VerbHalt && e.Name == lab.Name(i) {
			why = e.Data.(*trace.Trouble)
		}
	}
	require.NotNil(t, why, l.Story(trace.Normal))
	return why
}

func cure(t *testing.T, l *lab.Lab, r trace.Remedy) {
	t.Helper()
	for _, o := range r.Steps {
		require.NoError(t, l.Admin(int(o.Pod[len(o.Pod)-1]-'0'), o.Command), o.Command)
	}
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		setup := lab.Setup{Seed: seed, Members: []int{3, 3, 5, 1, 2, 4}[seed%6]}
		if seed%4 == 3 {
			setup.Told = "--pre-vote=false"
		}
		if seed%5 == 4 { // the list changes with each stop
			setup.Process = lang.Process{Kind: "etcd", Own: lang.Etcd{OnStart: lang.EtcdAdd, OnStop: lang.EtcdRemove}}
		}
		l, c := cluster(t, setup)
		l.Add(lab.Client{Reads: true, Every: 300 * time.Millisecond, At: setup.Members - 1})
		l.Shake(20, 6*time.Second)
		whole(t, l)
		l.Run(15 * time.Second)
		require.Less(t, l.Now()-c.Served(), time.Second, "seed %d\n%s", seed, l.Story(trace.Normal))
		require.Empty(t, l.Breaches("", ""), "seed %d", seed)
		l.Close()
	}
}

func TestAMemberWithoutDataMustBeReplaced(t *testing.T) {
	for told, says := range map[string]string{"": "already been bootstrapped", "initial-cluster-state=existing": "tocommit is out of range"} {
		l, _ := cluster(t, lab.Setup{})
		i := (l.Leader() + 1) % 3
		l.Told = told
		l.Kill(i)
		l.Empty(i)
		l.Start(i)
		why := halted(t, l, i)
		require.Contains(t, why.Says, says)
		cure(t, l, why.Remedies[0])
		whole(t, l)
		require.Empty(t, l.Breaches("", ""))
	}
}

func TestBitnamiReplacesAMemberWithoutData(t *testing.T) {
	l, _ := cluster(t, lab.Setup{Spec: corev1.Container{Image: "bitnami/etcd:3.6"}})
	l.Kill(1)
	l.Empty(1)
	l.Start(1)
	whole(t, l)
	require.Contains(t, l.Story(trace.Headline), "member remove db-1")
	require.Empty(t, l.Breaches("", ""))
}

func TestANewPodMustBeAdded(t *testing.T) {
	l, _ := cluster(t, lab.Setup{})
	l.Start(3)
	cure(t, l, halted(t, l, 3).Remedies[0])
	l.Run(10 * time.Second)
	require.Nil(t, l.State(3).Trouble)
	require.Len(t, l.State(3).Voters, 4)
}

func TestChangesThatWouldCostTheQuorumAreRefused(t *testing.T) {
	l, _ := cluster(t, lab.Setup{})
	lead := l.Leader()
	dead, other := (lead+1)%3, (lead+2)%3
	l.Kill(dead)
	l.Run(3 * time.Second)
	require.Equal(t, errUnhealthy, l.Admin(other, "etcdctl member add db-3"))
	require.Equal(t, errUnhealthy, l.Admin(lead, "etcdctl member remove "+lab.Name(other)))
	require.Equal(t, errExists, l.Admin(lead, "etcdctl member add db-0"))
	require.Equal(t, errNotFound, l.Admin(lead, "etcdctl member remove db-7"))
	require.ErrorContains(t, l.Admin(lead, "etcdctl member"), "is not simulated")
	require.NoError(t, l.Admin(other, "etcdctl member remove "+lab.Name(dead)))
	l.Start(dead)
	why := halted(t, l, dead)
	require.Contains(t, why.Says, "permanently removed")
	cure(t, l, why.Remedies[0])
	whole(t, l)
}

func TestTheLeadMoves(t *testing.T) {
	l, c := cluster(t, lab.Setup{})
	heir, began := (l.Leader()+1)%3, l.Now()
	require.NoError(t, l.Admin(l.Leader(), "etcdctl move-leader "+lab.Name(heir)))
	require.Equal(t, heir, l.Leader())
	heir = (heir + 1) % 3
	require.NoError(t, l.Member(heir).(workload.Heir).TakeOver(nil))
	l.Run(time.Second)
	require.Equal(t, heir, l.Leader())
	require.Less(t, c.Gap(began), 500*time.Millisecond)
}

func TestAMemberWithoutQuorum(t *testing.T) {
	l, c := cluster(t, lab.Setup{})
	c.End()
	_, err := l.Ask(0, workload.Write{Key: "a", Value: "1"})
	require.NoError(t, err)
	l.Kill(1, 2)
	l.Run(3 * time.Second)
	_, err = l.Ask(0, workload.Read{Key: "a"})
	require.Equal(t, errTimedOut, err)
	value, _ := l.Ask(0, workload.Read{Key: "a", Stale: true})
	require.Equal(t, workload.Value{Value: "1", Found: true}, value)
	require.Equal(t, []string{"db-1", "db-2"}, l.State(0).Missing)

	require.NoError(t, l.Admin(0, forceNew))
	l.Start(0)
	l.Run(5 * time.Second)
	value, _ = l.Ask(0, workload.Read{Key: "a"})
	require.Equal(t, workload.Value{Value: "1", Found: true}, value)
	require.Equal(t, []string{"db-0"}, l.State(0).Voters)
}

func TestOnlyPreVoteKeepsAReturningMemberFromDisturbing(t *testing.T) {
	for told, same := range map[string]bool{"": true, "--pre-vote=false": false} {
		l, _ := cluster(t, lab.Setup{Told: told})
		term := l.State(l.Leader()).Term
		l.Cut((l.Leader() + 1) % 3)
		l.Run(10 * time.Second)
		l.Heal()
		whole(t, l)
		require.Equal(t, same, term == l.State(l.Leader()).Term, told)
	}
}

func TestASlowDiskCostsTheLead(t *testing.T) {
	for told, stays := range map[string]bool{"": false, "heartbeat-interval=500\nelection-timeout=10000": true} {
		l, _ := cluster(t, lab.Setup{Told: told})
		lead := l.Leader()
		l.SlowDisk(lead, 2500*time.Millisecond)
		l.Run(20 * time.Second)
		require.Equal(t, stays, l.Leader() == lead, told)
	}
}

func TestSettingsWithWhichItDoesNotStart(t *testing.T) {
	for told, says := range map[string]string{"--election-timeout=300": "5 times", "--initial-cluster-state existing": "cannot fetch"} {
		l := lab.New(lab.Setup{New: New, Process: lang.DefaultProcess("etcd"), Dir: t.TempDir(), Told: told})
		require.Contains(t, halted(t, l, 0).Says, says)
	}
}

func TestWithoutFsyncABlackoutLosesWrites(t *testing.T) {
	for told, loses := range map[string]bool{"": false, "unsafe-no-fsync=true": true} {
		l, _ := cluster(t, lab.Setup{Told: told})
		l.Run(40 * time.Second)
		l.PowerOff(l.All()...)
		l.Start(l.All()...)
		l.Run(10 * time.Second)
		require.Equal(t, loses, len(l.Lost()) > 0, told)
		l.Broken = nil
	}
}

func TestProbes(t *testing.T) {
	l, _ := cluster(t, lab.Setup{})
	s := l.Member(0).(*Server)
	for path, asks := range map[string]bool{"/health": true, "/readyz": true, "/health?exclude=NOSPACE": true, "/livez": false, "/metrics": false,
		"/health?serializable=true": false, "/readyz?exclude=linearizable_read": false} {
		require.Equal(t, asks, s.Asks(&corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path}}}), path)
	}
	for command, asks := range map[string]bool{"etcdctl endpoint health": true, "/opt/bitnami/scripts/etcd/healthcheck.sh": true, "etcdctl get foo": true,
		"etcdctl get foo --consistency=s": false, "etcdctl endpoint status": false} {
		require.Equal(t, asks, s.Asks(&corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: strings.Fields(command)}}}), command)
	}
}

func TestAMajorityWithoutDataNeedsAForcedCluster(t *testing.T) {
	l, _ := cluster(t, lab.Setup{})
	l.Kill(0, 2)
	l.Empty(0)
	l.Empty(2)
	l.Start(0, 2)
	l.Run(time.Minute)
	remedies := l.State(1).Trouble.Remedies
	require.Len(t, remedies, 1, l.Story(trace.Normal))
	require.Equal(t, []string{"db-0", "db-2"}, remedies[0].Action.Roles["emptied"])
	cure(t, l, remedies[0])
	l.Start(1)
	l.Run(time.Minute)
	require.Equal(t, 1, l.Leader())
	require.Empty(t, l.State(0).Voters, "it has not bootstrapped a second cluster")
}

func TestPreVoteIsOffByDefaultBefore35(t *testing.T) {
	for image, on := range map[string]bool{"etcd:v3.4.37": false, "etcd:3.5": true, "etcd": true} {
		l, _ := cluster(t, lab.Setup{Spec: corev1.Container{Image: image}})
		require.Equal(t, on, l.Member(0).(*Server).preVote, image)
	}
}
