package slots

import (
	"flag"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 12, "how many random histories TestShaken tries")

const aof = "appendonly yes\n"

func begin(t *testing.T, setup lab.Setup, own lang.Partitions) *lab.Lab {
	t.Helper()
	setup.New, setup.Process, setup.Dir = New, lang.DefaultProcess("partitions"), t.TempDir()
	if own.Elects = lang.ByPrimaries; own.Acknowledges == "" {
		own.Acknowledges, setup.Process.Preset = lang.AckLeader, "redis-cluster"
	}
	if setup.Members == 0 {
		setup.Members = 6
	}
	setup.Process.Own, setup.Process.Data = own, 1<<20
	l := lab.New(setup)
	t.Cleanup(l.Close)
	return l
}

// start returns a cluster whose replicas are in sync.
func start(t *testing.T, setup lab.Setup, own lang.Partitions) *lab.Lab {
	t.Helper()
	l := begin(t, setup, own)
	awaits(t, l, time.Minute, func() bool { return l.Whole() && worst(l) == record.Intact })
	return l
}

func awaits(t *testing.T, l *lab.Lab, limit time.Duration, holds func() bool) (took time.Duration) {
	t.Helper()
	began := l.Now()
	for ; !holds(); l.Run(period) {
		if l.Now()-began > limit {
			t.Fatalf("not within %v\n%s", limit, l.Story(trace.Normal))
		}
	}
	return l.Now() - began
}

func survey(l *lab.Lab) []record.PartHealth {
	var running []workload.MemberState
	for i := range l.Members + 2 {
		if state := l.State(i); state.Role != "" {
			state.Pod = lab.Name(i)
			running = append(running, state)
		}
	}
	return record.Survey(running, nil)
}

func worst(l *lab.Lab) (health record.Health) {
	for _, part := range survey(l) {
		health = max(health, part.Health)
	}
	return health
}

func write(l *lab.Lab, i int, key string) error {
	_, err := l.Ask(i, workload.Write{Key: key, Value: l.Now().String()})
	return err
}

func count(l *lab.Lab, words string) int { return strings.Count(l.Story(trace.Normal), words) }

// apply does what the first remedy of a member says.
func apply(t *testing.T, l *lab.Lab, i int) {
	t.Helper()
	trouble := l.State(i).Trouble
	require.NotNil(t, trouble, l.Story(trace.Normal))
	require.NotEmpty(t, trouble.Remedies, trouble.Says)
	for _, step := range trouble.Remedies[0].Steps {
		on, err := strconv.Atoi(strings.TrimPrefix(step.Pod, "db-"))
		require.NoError(t, err)
		require.NoError(t, l.Admin(on, step.Command), l.Story(trace.Normal))
	}
}

// Whatever happens, each range has one primary in the end, its replicas have its data, and no epoch has had two winners.
func TestShaken(t *testing.T) {
	for seed := range *seeds {
		l := start(t, lab.Setup{Seed: seed, Members: []int{6, 7, 9, 3}[seed%4], Told: aof + "cluster-node-timeout 3000\n"}, lang.Partitions{Copies: []int{2, 2, 3, 1}[seed%4]})
		client := l.Add(lab.Client{Every: 500 * time.Millisecond})
		l.Shake(12, 20*time.Second)
		l.Run(25 * time.Second)
		client.End()
		l.Run(3 * time.Second)
		if !l.Whole() || worst(l) > record.Degraded {
			t.Fatalf("seed %d: it does not recover\n%s", seed, l.Story(trace.Normal))
		}
		for _, i := range l.All() {
			s := l.Member(i).(*server)
			require.Equal(t, l.Member(0).(*server).Owners, s.Owners, "seed %d", seed)
			require.Equal(t, s.fellow(s.primary().Pod).History(), s.History(), "seed %d\n%s", seed, l.Story(trace.Normal))
		}
		won := map[string]bool{}
		for _, e := range l.Events {
			if _, epoch, is := strings.Cut(e.Detail, " in epoch "); is {
				require.False(t, won[epoch], "seed %d: %s", seed, e.Detail)
				won[epoch] = true
			}
		}
		l.Close()
	}
}

func TestCreatesAsRedisCLIDoes(t *testing.T) {
	var shards []string
	for _, part := range survey(start(t, lab.Setup{}, lang.Partitions{})) {
		shards = append(shards, part.Name+" "+strings.Join(part.Copies, " "))
	}
	require.Equal(t, []string{"slots 0-5460 db-0 db-4", "slots 5461-10922 db-1 db-5", "slots 10923-16383 db-2 db-3"}, shards)

	for members, primaries := range map[int]int{3: 3, 4: 4, 5: 5, 7: 3} {
		require.Len(t, survey(start(t, lab.Setup{Members: members}, lang.Partitions{})), primaries)
	}
	for _, setup := range []lab.Setup{{Members: 1}, {Members: 2}, {Members: 4, Told: "REDIS_CLUSTER_REPLICAS=1"}} {
		l := begin(t, setup, lang.Partitions{})
		l.Run(10 * time.Second)
		require.Equal(t, errTooFew.Error(), l.State(0).Trouble.Says)
		require.Equal(t, errUnserved, write(l, 0, "k0"))
	}
	for members := 1; members <= 2; members++ {
		require.NoError(t, write(start(t, lab.Setup{Members: members}, lang.Partitions{Acknowledges: lang.AckInSync}), 0, "k0"), "without the preset")
	}
}

func TestFailover(t *testing.T) {
	for name, end := range map[string]func(*lab.Lab){
		"killed": func(l *lab.Lab) { l.Kill(0) }, "vanished": func(l *lab.Lab) { l.PowerOff(0) }, "stopped in order": func(l *lab.Lab) { l.Stop(0) },
	} {
		t.Run(name, func(t *testing.T) {
			l := start(t, lab.Setup{}, lang.Partitions{})
			require.Equal(t, workload.Elsewhere{IP: "10.0.0.1"}, write(l, 4, "k0"))
			require.NoError(t, write(l, 0, "k0"))
			end(l)
			other := l.Add(lab.Client{Key: "k1", At: 1, Stays: true})
			took := awaits(t, l, 25*time.Second, func() bool { return l.State(4).Role == "master" })
			require.Greater(t, took, 15500*time.Millisecond)
			require.Positive(t, other.Errors[errDown.Error()], "the other slots refuse until the election")
			l.Start(0)
			awaits(t, l, 10*time.Second, func() bool { return worst(l) == record.Intact })
			require.Equal(t, "replica", l.State(0).Role)
			require.Empty(t, l.Lost())
		})
	}
}

func TestTheReplicaWithMoreDataWins(t *testing.T) {
	l := start(t, lab.Setup{Members: 9}, lang.Partitions{Copies: 3})
	l.Cut(4)
	require.NoError(t, write(l, 0, "k0"))
	l.Kill(0)
	l.Heal()
	awaits(t, l, 30*time.Second, func() bool { return survey(l)[0].Leader == "db-5" })
	require.Empty(t, l.Lost())
}

func TestAPrimaryInTheMinorityGoesOn(t *testing.T) {
	for told, seconds := range map[string][2]int{"": {15, 23}, "min-replicas-to-write 1\nmin-replicas-max-lag 2": {1, 4}} {
		l := start(t, lab.Setup{Told: told}, lang.Partitions{})
		l.Cut(0)
		l.Add(lab.Client{Key: "k0", Stays: true, Every: time.Second})
		l.Run(40 * time.Second)
		require.Equal(t, noMajority.Says, l.State(0).Trouble.Says)
		l.Heal()
		awaits(t, l, 20*time.Second, func() bool { return l.Whole() && worst(l) == record.Intact })
		require.GreaterOrEqual(t, len(l.Lost()), seconds[0])
		require.LessOrEqual(t, len(l.Lost()), seconds[1])
	}
}

func TestWritesThatWaitForReplicasSurviveACut(t *testing.T) {
	for _, own := range []lang.Partitions{{Acknowledges: lang.AckMajority}, {Acknowledges: lang.AckInSync, MinInSync: 2}} {
		l := start(t, lab.Setup{}, own)
		client := l.Add(lab.Client{Key: "k0", Stays: true})
		l.Run(time.Second)
		l.Cut(0)
		l.Run(30 * time.Second)
		require.Positive(t, client.Served())
		require.Equal(t, "master", l.State(4).Role)
		require.Empty(t, l.Lost())
	}
}

func TestAPrimaryThatIsBackAtOnce(t *testing.T) {
	for told, lost := range map[string]int{"": 1, `save ""`: 1, aof: 0} {
		l := start(t, lab.Setup{Told: told}, lang.Partitions{})
		require.NoError(t, write(l, 0, "k0"))
		l.Kill(0)
		l.Start(0)
		awaits(t, l, 2*time.Second, func() bool { return l.Member(0) != nil })
		require.Equal(t, errDown, write(l, 0, "k3"))
		require.InDelta(t, 2, awaits(t, l, 3*time.Second, l.Whole).Seconds(), 0.2)
		awaits(t, l, 10*time.Second, func() bool { return worst(l) == record.Intact })
		require.Len(t, l.Lost(), lost, told)
		require.Len(t, l.Member(4).History(), 1-lost, "the replica copies it")
	}
}

func TestALagOfZeroTurnsTheLeastNumberOfReplicasOff(t *testing.T) {
	for lag, want := range map[string]error{"10": errNoReplicas, "0": nil} {
		l := start(t, lab.Setup{Told: "min-replicas-to-write 1\nmin-replicas-max-lag " + lag}, lang.Partitions{})
		l.Kill(4)
		l.Run(time.Second)
		require.Equal(t, want, write(l, 0, "k0"))
	}
}

func TestFullCoverage(t *testing.T) {
	for told, want := range map[string]error{"": errDown, "cluster-require-full-coverage no": nil} {
		l := start(t, lab.Setup{Told: told}, lang.Partitions{})
		l.PowerOff(0, 4)
		l.Run(time.Minute)
		require.Equal(t, want, write(l, 1, "k1"))
		require.Equal(t, record.Offline, survey(l)[0].Health)
	}
}

func TestAnElectionIsRepeatedAfterFourTimeouts(t *testing.T) {
	l := start(t, lab.Setup{}, lang.Partitions{})
	l.Kill(0)
	awaits(t, l, 25*time.Second, func() bool { return l.State(4).Trouble != nil })
	l.Kill(1)
	l.Run(3 * time.Second)
	l.Start(1)
	require.InDelta(t, 58.5, awaits(t, l, 70*time.Second, func() bool { return l.State(4).Role == "master" }).Seconds(), 1.5)
}

func TestResync(t *testing.T) {
	for name, c := range map[string]struct {
		told   string
		ingest int64
		full   int
	}{
		"from its snapshot":           {},
		"the log has no ID":           {told: aof, full: 1},
		"the backlog is too small":    {ingest: 1 << 20, full: 1},
		"the backlog is large enough": {told: "repl-backlog-size 64mb", ingest: 1 << 20},
	} {
		l := start(t, lab.Setup{Told: c.told}, lang.Partitions{Ingest: c.ingest})
		l.Stop(4)
		require.NoError(t, write(l, 0, "k0"))
		l.Run(10 * time.Second)
		l.Start(4)
		awaits(t, l, 10*time.Second, func() bool { return worst(l) == record.Intact })
		require.Equal(t, c.full, count(l, "full resync"), name)
	}
}

func TestASpareReplicaMigrates(t *testing.T) {
	l := start(t, lab.Setup{Members: 7}, lang.Partitions{})
	l.Kill(5)
	awaits(t, l, time.Minute, func() bool { return len(survey(l)[1].InSync) == 2 && count(l, "Migrating") == 1 })
	require.Len(t, survey(l)[0].InSync, 2)
}

func TestAHookHandsOver(t *testing.T) {
	hook := &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", "redis-cli -h $replica cluster failover"}}}}
	l := start(t, lab.Setup{Spec: corev1.Container{Lifecycle: hook}}, lang.Partitions{})
	client, began := l.Add(lab.Client{Key: "k0"}), l.Now()
	l.Run(time.Second)
	l.Stop(0)
	l.Run(time.Second)
	require.Equal(t, "db-4", survey(l)[0].Leader)
	require.Less(t, client.Gap(began), 500*time.Millisecond)
	require.Empty(t, l.Lost())
}
