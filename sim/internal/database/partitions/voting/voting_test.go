package voting

import (
	"flag"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 12, "how many seeds TestShaken runs")

// bench is a cluster with a client.
type bench struct {
	*lab.Lab
	t      *testing.T
	client *lab.Client
}

func start(t *testing.T, preset string, p lang.Partitions, s lab.Setup) *bench {
	t.Helper()
	p.Elects = lang.ByCopies
	s.New, s.Dir, s.Process = New, t.TempDir(), lang.Process{Kind: "partitions", Preset: preset, Own: p}
	b := &bench{Lab: lab.New(s), t: t}
	t.Cleanup(b.Close)
	return b
}

func cluster(t *testing.T, preset string, p lang.Partitions, s lab.Setup) *bench {
	t.Helper()
	b := start(t, preset, p, s)
	b.heals(time.Minute)
	b.client = b.Add(lab.Client{Every: 200 * time.Millisecond})
	b.Run(5 * time.Second)
	return b
}

func (b *bench) survey() []record.PartHealth {
	var running []workload.MemberState
	for i := range 7 {
		if s := b.State(i); s.Role != "" {
			s.Pod = lab.Name(i)
			running = append(running, s)
		}
	}
	return record.Survey(running, nil)
}

// atLeast counts the parts that are as bad as this, or worse.
func (b *bench) atLeast(h record.Health) int {
	return len(slices.DeleteFunc(b.survey(), func(p record.PartHealth) bool { return p.Health < h }))
}

func (b *bench) copiesOn(i int) int {
	return len(slices.DeleteFunc(b.survey(), func(p record.PartHealth) bool { return !slices.Contains(p.Copies, lab.Name(i)) }))
}

// within returns how long it takes until something holds.
func (b *bench) within(limit time.Duration, holds func() bool) time.Duration {
	b.t.Helper()
	began := b.Now()
	for b.Run(20 * time.Millisecond); !holds(); b.Run(100 * time.Millisecond) {
		if b.Now()-began > limit {
			require.FailNow(b.t, "it takes too long", "seed %d\n%+v\n%s", b.Seed, b.survey(), b.Story(trace.Normal))
		}
	}
	return b.Now() - began
}

func (b *bench) heals(limit time.Duration) time.Duration {
	b.t.Helper()
	return b.within(limit, func() bool { return len(b.survey()) > 0 && b.atLeast(record.Degraded) == 0 })
}

func (b *bench) failsOver() time.Duration {
	b.t.Helper()
	return b.within(time.Minute, func() bool { return b.atLeast(record.Unwritable) == 0 })
}

func (b *bench) admin(i int, command string) {
	b.t.Helper()
	require.NoError(b.t, b.Admin(i, command), b.Story(trace.Normal))
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		preset := []string{"cockroachdb", "rabbitmq", "nats", ""}[seed%4]
		p := lang.Partitions{Parts: 5, Copies: 3, Ingest: 1 << 20, Settings: "server.time_until_store_dead=8s\n"}
		if seed%8 < 4 {
			p.Settings += "sync_interval=always\n"
		}
		b := cluster(t, preset, p, lab.Setup{Seed: seed, Members: []int{3, 5, 4, 1, 2, 5, 7}[seed%7], Restarts: 5 * time.Second,
			Spec: corev1.Container{Image: []string{"", "rabbitmq:3.13"}[seed/4%2]}})
		b.Add(lab.Client{Reads: true, Every: 300 * time.Millisecond, At: b.Members - 1})
		b.Shake(20, 20*time.Second)
		b.Run(15 * time.Second)
		b.heals(2 * time.Minute)
		b.within(10*time.Second, func() bool { return b.Now()-b.client.Served() < time.Second && b.Whole() })
		require.Empty(t, b.Breaches("", ""), "seed %d", seed)
		b.Close()
	}
}

func TestHowLongADeathIsFelt(t *testing.T) {
	for _, c := range []struct {
		preset      string
		fault       func(*lab.Lab, ...int)
		least, most float64
	}{
		{"cockroachdb", (*lab.Lab).Kill, 2.5, 7}, {"cockroachdb", (*lab.Lab).PowerOff, 2.5, 7},
		{"rabbitmq", (*lab.Lab).Kill, 0.1, 0.8}, {"rabbitmq", (*lab.Lab).PowerOff, 4.5, 11},
		{"nats", (*lab.Lab).Kill, 3.5, 9}, {"nats", (*lab.Lab).PowerOff, 3.5, 9},
	} {
		b := cluster(t, c.preset, lang.Partitions{Copies: 3}, lab.Setup{})
		c.fault(b.Lab, 1)
		require.InDelta(t, (c.least+c.most)/2, b.failsOver().Seconds(), (c.most-c.least)/2, c.preset)
		b.Start(1)
		b.heals(time.Minute)
		b.Stop(2)
		require.Zero(t, b.atLeast(record.Unwritable), "%s hands over first", c.preset)
		require.Empty(t, b.Lost())
	}
}

func TestALeaseLastsNineSecondsInOldVersions(t *testing.T) {
	failover := func(image string) (sum time.Duration) {
		for seed := range uint64(3) {
			b := cluster(t, "cockroachdb", lang.Partitions{}, lab.Setup{Seed: seed, Spec: corev1.Container{Image: image}})
			b.Run(time.Duration(seed) * 1500 * time.Millisecond)
			b.Kill(1)
			sum += b.failsOver()
		}
		return sum / 3
	}
	require.InDelta(t, 4.5, failover("cockroachdb/cockroach:v23.1.0").Seconds(), 1.2)
	require.InDelta(t, 6.75, failover("cockroachdb/cockroach:v22.2.19").Seconds(), 1.2)
}

func TestTheOptionCopiesMeansQuorumQueues(t *testing.T) {
	for copies, want := range map[int]int{0: 1, 3: 3} {
		b := cluster(t, "rabbitmq", lang.Partitions{Copies: copies}, lab.Setup{Told: "default_queue_type = classic"})
		require.Len(t, b.survey()[0].Copies, want)
	}
}

func TestTheMinorityOfASplitConfirmsNothing(t *testing.T) {
	for _, preset := range []string{"cockroachdb", "rabbitmq", "nats"} {
		b := cluster(t, preset, lang.Partitions{Copies: 3, Parts: 1}, lab.Setup{})
		b.client.End()
		b.Cut(0)
		b.Run(11 * time.Second)
		require.Empty(t, b.State(0).Parts[0].Leader, "%s notices the lost quorum within 10 s", preset)
		_, err := b.Ask(0, workload.Write{Key: "k1", Value: "lonely"})
		require.Error(t, err, preset)
		_, err = b.Ask(1, workload.Write{Key: "k1", Value: "agreed"})
		require.NoError(t, err, preset)
	}
}

func TestTwoOfFiveTakeThreeTenths(t *testing.T) {
	for copies, away := range map[int]int{3: 6, 5: 0} {
		b := cluster(t, "cockroachdb", lang.Partitions{Copies: copies}, lab.Setup{Members: 5})
		b.PowerOff(1, 3)
		b.Run(20 * time.Second)
		require.Len(t, b.survey(), 20)
		require.Equal(t, away, b.atLeast(record.Unwritable))
		require.Empty(t, b.Lost())
	}
}

func TestCatchingUpTakesTime(t *testing.T) {
	b := cluster(t, "rabbitmq", lang.Partitions{Ingest: 50_000_000}, lab.Setup{})
	b.Kill(2)
	b.Run(time.Minute)
	b.Start(2)
	require.InDelta(t, 25, b.heals(time.Minute).Seconds(), 3, "3 GB at 125 MB/s")
}

func TestCockroachRebuildsAfterFiveMinutesAndSpreads(t *testing.T) {
	b := cluster(t, "cockroachdb", lang.Partitions{}, lab.Setup{Members: 4})
	b.client.End()
	b.Kill(3)
	b.Run(295 * time.Second)
	require.Equal(t, 12, b.atLeast(record.Degraded))
	b.heals(time.Minute)
	require.Zero(t, b.copiesOn(3))
	b.Start(3, 4)
	b.within(3*time.Minute, func() bool { return b.copiesOn(3) >= 8 && b.copiesOn(4) >= 8 })
	require.Empty(t, b.Lost())
}

func TestAnEmptiedCockroachNodeIsANewOne(t *testing.T) {
	b := cluster(t, "cockroachdb", lang.Partitions{}, lab.Setup{})
	b.client.End()
	b.Kill(0)
	b.Empty(0)
	b.Start(0)
	require.Greater(t, b.heals(7*time.Minute), 5*time.Minute)
	require.Empty(t, b.Lost())
}

func TestCockroachInit(t *testing.T) {
	b := start(t, "cockroachdb", lang.Partitions{Settings: "cluster.initialized=false\n"}, lab.Setup{})
	b.Run(20 * time.Second)
	b.admin(0, b.State(1).Trouble.Remedies[0].Steps[0].Command)
	b.heals(10 * time.Second)
	require.ErrorContains(t, b.Admin(2, "cockroach init --insecure"), "already been initialized")
}

func TestCockroachDecommissions(t *testing.T) {
	b := cluster(t, "cockroachdb", lang.Partitions{}, lab.Setup{Members: 5})
	require.ErrorContains(t, b.Admin(0, "cockroach node decommission 3 4 5"), "2 members would be left")
	require.ErrorContains(t, b.Admin(0, "cockroach node decommission 9"), "not a member")
	require.ErrorContains(t, b.Admin(0, "cockroach node drain"), "is not simulated")
	b.admin(1, "cockroach node decommission 1 db-4 --insecure")
	b.Run(5 * time.Second)
	require.Contains(t, b.State(4).Trouble.Says, "permanently removed")
	b.Kill(0, 4)
	b.heals(time.Second)
	require.Len(t, b.State(1).Voters, 3)
	require.Empty(t, b.Breaches("", ""))
}

func TestRabbitQueuesStayWhereTheyAre(t *testing.T) {
	b := cluster(t, "rabbitmq", lang.Partitions{}, lab.Setup{})
	b.Start(3, 4)
	b.Run(time.Minute)
	require.Len(t, b.State(0).Voters, 5)
	require.Zero(t, b.copiesOn(3))
	b.admin(0, "rabbitmq-queues grow rabbit@db-3.db all")
	b.admin(0, "rabbitmq-queues grow rabbit@db-4.db even")
	require.Equal(t, 24, b.copiesOn(3)+b.copiesOn(4))
	b.admin(0, "rabbitmq-queues shrink rabbit@db-1")
	require.Zero(t, b.copiesOn(1))
	require.ErrorContains(t, b.Admin(0, "rabbitmqctl forget_cluster_node rabbit@db-2"), "must be stopped")
	b.Kill(2)
	b.Run(time.Second)
	b.admin(0, "rabbitmqctl forget_cluster_node rabbit@db-2")
	b.heals(time.Second)
	b.Start(2)
	b.Run(5 * time.Second)
	require.Contains(t, b.State(2).Trouble.Says, "they disagree")
	require.Empty(t, b.Lost())
}

func TestAQueueThatHasLostItsMajorityMustBeDeleted(t *testing.T) {
	b := cluster(t, "rabbitmq", lang.Partitions{Parts: 1}, lab.Setup{Members: 5})
	b.Kill(0, 1)
	b.Empty(0)
	b.Empty(1)
	b.Start(0, 1)
	b.Run(time.Minute)
	require.Equal(t, 1, b.atLeast(record.Offline))
	require.Empty(t, b.Lost())
	b.admin(3, "rabbitmqctl delete_queue queue-1")
	b.heals(5 * time.Second)
	require.NotEmpty(t, b.Lost())
}

func TestARabbitNodeDoesNotStartAlone(t *testing.T) {
	b := cluster(t, "rabbitmq", lang.Partitions{}, lab.Setup{})
	b.client.End()
	b.Kill(b.All()...)
	b.Start(0)
	b.Run(290 * time.Second)
	_, err := b.Ask(0, workload.Write{Key: "k1", Value: "v"})
	require.Equal(t, workload.ErrRefused, err)
	b.Run(20 * time.Second)
	require.Nil(t, b.Member(0))
	b.Empty(1)
	b.Empty(2)
	b.Start(b.All()...)
	b.Run(5 * time.Second)
	require.Contains(t, b.State(0).Trouble.Says, "lost their data")
	require.Equal(t, "rabbitmq/force-standalone", b.State(0).Trouble.Remedies[0].Action.Runbook)
}

func TestTheHookWaitsForQuorumPlusOne(t *testing.T) {
	hook := &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", "rabbitmq-upgrade await_online_quorum_plus_one -t 604800"}}}
	b := cluster(t, "rabbitmq", lang.Partitions{}, lab.Setup{Spec: corev1.Container{Lifecycle: &corev1.Lifecycle{PreStop: hook}}})
	b.Stop(2)
	b.Run(time.Second)
	began := b.Now()
	b.After(20*time.Second, func() { b.Start(2) })
	b.Stop(1)
	require.InDelta(t, 21.5, (b.Now() - began).Seconds(), 1.5)
	require.Less(t, b.client.Gap(began), 2*time.Second)
}

func TestAPowerCutCostsNATSWhatIsNotSynced(t *testing.T) {
	for _, c := range []struct {
		settings string
		fault    func(*lab.Lab, ...int)
		loses    bool
	}{{"", (*lab.Lab).Kill, false}, {"", (*lab.Lab).PowerOff, true}, {"sync_interval=always\n", (*lab.Lab).PowerOff, false}} {
		b := cluster(t, "nats", lang.Partitions{Copies: 3, Settings: c.settings}, lab.Setup{})
		b.Run(130 * time.Second)
		c.fault(b.Lab, b.All()...)
		b.Start(b.All()...)
		b.heals(time.Minute)
		if lost := b.Lost(); assert.Equal(t, c.loses, len(lost) > 0) && c.loses {
			require.Greater(t, lost[0].Return, 119*time.Second, "it has synced after 2 min")
		}
	}
}

func TestNATSCommands(t *testing.T) {
	b := cluster(t, "nats", lang.Partitions{}, lab.Setup{Members: 4})
	require.Equal(t, 4, b.copiesOn(3), "one copy by default")
	require.ErrorContains(t, b.Admin(0, "nats stream edit --replicas 5"), "no suitable peers")
	b.admin(0, "nats stream edit --replicas=3")
	b.Kill(3)
	b.Run(time.Second)
	b.admin(0, "nats server cluster peer-remove -f db-3")
	b.heals(time.Second)
	require.Equal(t, 16, b.copiesOn(0))
	require.Empty(t, b.Lost())
}

func TestProbesOfAMemberAlone(t *testing.T) {
	get := func(path string) corev1.ProbeHandler {
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path}}
	}
	run := func(command string) corev1.ProbeHandler {
		return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: strings.Fields(command)}}
	}
	port := func(p string) corev1.ProbeHandler {
		return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.Parse(p)}}
	}
	for preset, probes := range map[string]struct{ pass, fail []corev1.ProbeHandler }{
		"cockroachdb": {[]corev1.ProbeHandler{get("/health"), port("26257")}, []corev1.ProbeHandler{get("/health?ready=1")}},
		"rabbitmq": {[]corev1.ProbeHandler{run("rabbitmq-diagnostics -q ping"), port("4369")},
			[]corev1.ProbeHandler{port("amqp"), port("5672"), run("rabbitmq-diagnostics -q check_running"), run("rabbitmqctl status")}},
		"nats": {[]corev1.ProbeHandler{get("/"), get("/healthz?js-enabled-only=true"), get("/healthz?js-server-only=true")},
			[]corev1.ProbeHandler{get("/healthz"), get("/healthz?js-meta-only=true")}},
	} {
		b := cluster(t, preset, lang.Partitions{}, lab.Setup{})
		probed := func(h corev1.ProbeHandler) error { return b.Member(0).(*Server).Probed(&corev1.Probe{ProbeHandler: h}) }
		for _, h := range probes.fail {
			require.NoError(t, probed(h), "%s: %v", preset, h)
		}
		b.Kill(b.All()...)
		b.Start(0)
		b.Run(15 * time.Second)
		for i, h := range slices.Concat(probes.pass, probes.fail) {
			require.Equal(t, i < len(probes.pass), probed(h) == nil, "%s: %v", preset, h)
		}
	}
}

func TestCockroachInitIsAssumedOnlyOnce(t *testing.T) {
	b := cluster(t, "cockroachdb", lang.Partitions{}, lab.Setup{})
	b.Kill(b.All()...)
	for _, i := range b.All() {
		b.Empty(i)
	}
	b.Start(b.All()...)
	b.Run(time.Minute)
	require.Empty(t, b.survey())
	require.Contains(t, b.State(1).Trouble.Says, "all nodes have lost their stores")
	b.admin(0, b.State(1).Trouble.Remedies[0].Steps[0].Command)
	b.heals(10 * time.Second)
	require.ErrorContains(t, b.Admin(0, "cockroach node decommission 0"), "node 0 is not a member")
	require.ErrorContains(t, b.Admin(0, "cockroach node decomission 1"), `did you mean "decommission" instead of "decomission"?`)
}

func TestARemovedNATSServerStaysOut(t *testing.T) {
	b := cluster(t, "nats", lang.Partitions{Copies: 3, Parts: 10}, lab.Setup{Members: 5})
	b.admin(0, "nats server cluster peer-remove db-4")
	b.admin(0, "nats server cluster peer-remove db-3")
	b.heals(10 * time.Second)
	b.client.End()
	b.Run(5 * time.Second)
	require.Contains(t, b.State(4).Trouble.Says, "JetStream being DISABLED")
	b.Kill(4)
	b.Start(4)
	b.Run(4 * time.Minute)
	require.Zero(t, b.copiesOn(3)+b.copiesOn(4))
	require.Len(t, b.State(0).Voters, 3)
	b.Run(90 * time.Second)
	require.ElementsMatch(t, []string{"db-0", "db-1", "db-2", "db-4"}, b.State(0).Voters, "only the one that has restarted is back after 5 min")
	require.Empty(t, b.Lost())
}

// stoppedInTurn is a RabbitMQ with Mnesia whose nodes have stopped in the order 0, 1, 2.
func stoppedInTurn(t *testing.T, told string) *bench {
	b := cluster(t, "rabbitmq", lang.Partitions{Parts: 2}, lab.Setup{Told: told, Spec: corev1.Container{Image: "bitnami/rabbitmq:4.1.3"}})
	b.client.End()
	for _, i := range b.All() {
		b.Stop(i)
		b.Run(time.Second)
	}
	return b
}

func (b *bench) boots(i int) bool {
	b.Start(i)
	b.Run(5 * time.Second)
	return b.State(i).Role == "Running" && b.State(i).Trouble == nil
}

func TestWithMnesiaTheLastNodeBootsFirst(t *testing.T) {
	b := stoppedInTurn(t, "")
	require.True(t, b.boots(2))
	require.True(t, b.boots(0))
	b.Kill(0, 2)
	require.False(t, b.boots(2), "they died together")
	require.True(t, b.boots(0))

	b = stoppedInTurn(t, "")
	require.False(t, b.boots(0))
	require.False(t, b.boots(1), "a majority is not enough")
	require.Contains(t, b.State(0).Trouble.Says, "the Mnesia tables of db-2")
	b.Run(280 * time.Second)
	require.NotNil(t, b.Member(0))
	b.Run(15 * time.Second)
	require.Nil(t, b.Member(0))
	require.Contains(t, b.Story(trace.Normal), "timeout_waiting_for_tables")
	b.Kill(1)
	b.admin(0, "rabbitmqctl force_boot")
	b.Kill(0)
	require.True(t, b.boots(0))
	b.Stop(0)
	require.False(t, b.boots(0), "it was forced only once, and has not seen the others since")

	require.NotContains(t, b.Story(trace.Normal), "RABBITMQ_FORCE_BOOT")
	b = stoppedInTurn(t, "RABBITMQ_FORCE_BOOT=yes")
	require.True(t, b.boots(0))
	require.Contains(t, b.Story(trace.Normal), "have waited for the Mnesia tables all the same")
	require.False(t, stoppedInTurn(t, "RABBITMQ_FEATURE_FLAGS=khepri_db").boots(2))
}

func TestPauseMinority(t *testing.T) {
	for mode, pauses := range map[string]bool{"autoheal": false, "pause_minority": true} {
		b := cluster(t, "rabbitmq", lang.Partitions{Parts: 2}, lab.Setup{Told: "cluster_partition_handling = " + mode, Spec: corev1.Container{Image: "rabbitmq:3.13"}})
		b.Cut(0)
		b.Run(15 * time.Second)
		require.Equal(t, pauses, b.State(0).Trouble != nil)
		require.Nil(t, b.State(1).Trouble)
		b.Heal()
		b.within(20*time.Second, b.Whole)
	}
}

func TestARabbitNodeThatMayNotRejoinSaysSo(t *testing.T) {
	for _, c := range []struct {
		image   string
		emptied []int
		doubts  bool
	}{
		{"rabbitmq:4.2", []int{0}, false}, {"rabbitmq:4.2", []int{1, 2}, false}, {"rabbitmq:4.2", []int{0, 1}, true},
		{"rabbitmq:4.1", []int{0}, true}, {"rabbitmq:4.1", []int{0, 1, 2}, false},
	} {
		b := cluster(t, "rabbitmq", lang.Partitions{Parts: 1}, lab.Setup{Spec: corev1.Container{Image: c.image}})
		b.Kill(c.emptied...)
		for _, i := range c.emptied {
			b.Empty(i)
		}
		b.Start(c.emptied...)
		b.Run(10 * time.Second)
		require.Equal(t, c.doubts, strings.Contains(b.Story(trace.Normal), "bootstrap a second cluster"), "%+v", c)
	}
}

func TestTwoEmptyNATSServersWaitForTheThird(t *testing.T) {
	b := cluster(t, "nats", lang.Partitions{Copies: 3, Parts: 1}, lab.Setup{})
	b.Kill(b.All()...)
	b.Empty(0)
	b.Empty(1)
	b.Start(0, 1)
	b.Run(time.Minute)
	require.Contains(t, b.State(0).Trouble.Says, noMetaLeader)
	b.Start(2)
	b.heals(time.Minute)
	require.Empty(t, b.Lost())
}
