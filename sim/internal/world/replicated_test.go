package world

import (
	"context"
	"flag"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/scenarios"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/trace"
)

// replicatedWorld returns the scenario of headFormat with a replicated database of three instances, these options, and these steps.
func replicatedWorld(t *testing.T, options, length string, steps ...string) *scenarios.Scenario {
	t.Helper()
	text := withRuns(head("Parallel", 3), options) + strings.Join(steps, "\n") + "\nfor: " + length + "\n"
	s, err := scenarios.Parse("replicated.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	s.Clients = s.Clients[:1]
	return s
}

// withRuns returns a scenario whose set runs a replicated database.
func withRuns(text, options string) string {
	before, after, _ := strings.Cut(text, "runs: {")
	_, after, _ = strings.Cut(after, "}}\n")
	return before + "runs: {db: {process: replicated, " + options + "}}\n" + after
}

// Steps that the tests share.
const (
	cutReplicas = "- {at: 40s, for: 20s, partition: {from: the primary of db, to: pods with role=replica}}"
	killPrimary = "- {at: 45s, kill: the primary of db}"
	isolate     = "- {at: 40s, for: 70s, partition: {from: the node of the primary of db, to: the control plane}}\n" +
		"- {at: 40s, for: 70s, partition: {from: the primary of db, to: pods with role=replica}}"
)

func reasonsOf(rec *record.Recording) (all []string) {
	for _, e := range rec.Events {
		if e.Level == trace.Headline {
			all = append(all, e.Reason)
		}
	}
	return all
}

func details(rec *record.Recording, reason string) (all []string) {
	for _, e := range rec.Events {
		if e.Reason == reason {
			all = append(all, e.Detail)
		}
	}
	return all
}

// If an asynchronous primary dies before its replicas have the last writes, these are lost. A synchronous primary does not acknowledge them.
func TestReplicationModes(t *testing.T) {
	lost := map[string]int{}
	for _, mode := range []string{"async", "semiSync", "sync"} {
		rec := run(t, replicatedWorld(t, "replication: "+mode, "90s", cutReplicas, killPrimary), 1)
		require.Empty(t, rec.Violations, mode)
		require.Len(t, rec.Failovers, 1, mode)
		require.True(t, rec.Failovers[0].Recovered, mode)
		require.NotEqual(t, rec.Failovers[0].OldPrimary, rec.Failovers[0].NewPrimary, mode)
		require.Less(t, rec.Failovers[0].Recovery, 10*time.Second, mode)
		require.Equal(t, rec.Clients[0].Lost, rec.Failovers[0].LostWrites, mode)
		require.Greater(t, rec.Clients[0].Acknowledged, 100, mode)
		lost[mode] = rec.Clients[0].Lost
	}
	require.Greater(t, lost["async"], 5)
	require.Zero(t, lost["semiSync"])
	require.Zero(t, lost["sync"])
}

// A semi-synchronous primary continues without its replicas if they are unreachable for too long.
func TestSemiSyncGoesOnWithout(t *testing.T) {
	rec := run(t, replicatedWorld(t, "replication: semiSync, semiSyncTimeout: 2s", "90s", cutReplicas, killPrimary), 1)
	require.Contains(t, reasonsOf(rec), "Async")
	require.Greater(t, rec.Clients[0].Lost, 0)
	require.Empty(t, rec.Violations)
}

// A replica that is too far behind is not promoted: the set waits for its old primary.
func TestMaxLag(t *testing.T) {
	rec := run(t, replicatedWorld(t, "maxLag: 2", "90s", cutReplicas, killPrimary), 1)
	require.NotEmpty(t, details(rec, "NoCandidate"))
	require.Contains(t, details(rec, "NoCandidate")[0], "behind, and maxLag is 2")
	require.Equal(t, "db-0", rec.Failovers[0].NewPrimary)
	require.Zero(t, rec.Clients[0].Lost)
	loose := run(t, replicatedWorld(t, "maxLag: 1000", "90s", cutReplicas, killPrimary), 1)
	require.NotEqual(t, "db-0", loose.Failovers[0].NewPrimary)
}

// A primary that is cut off continues to accept writes next to its successor, unless a lease prevents that.
func TestFencing(t *testing.T) {
	free := run(t, replicatedWorld(t, "fencing: none", "150s", isolate), 1)
	require.Len(t, free.SplitBrains, 1)
	because := chain(free, free.SplitBrains[0].Because) // the operator may hear first of its Lease or of the set's status
	require.Equal(t, []string{"begin Step", "update Node", "update Pod"}, because[:3])
	require.Equal(t, "serve Instance", because[len(because)-1])
	require.Greater(t, free.SplitBrains[0].Writes, 20)
	require.GreaterOrEqual(t, free.Clients[0].Lost, free.SplitBrains[0].Writes, "writes to the old primary after the failover are lost")
	require.Greater(t, free.SplitBrains[0].Until, 110*time.Second)
	require.Contains(t, reasonsOf(free), "Rewound")
	fenced := run(t, replicatedWorld(t, "fencing: lease", "150s", isolate), 1)
	require.Empty(t, fenced.SplitBrains)
	require.Contains(t, reasonsOf(fenced), "ReadOnly")
	f := fenced.Failovers[0]
	require.Equal(t, 40*time.Second, f.At)
	require.GreaterOrEqual(t, f.End(), 40*time.Second+13*time.Second)
	require.True(t, f.Recovered)
}

// An operator that watches nodes waits until the node is Unknown. One that watches pods reacts as soon as the container has died.
func TestDetects(t *testing.T) {
	node := run(t, replicatedWorld(t, "detects: node", "130s", "- {at: 40s, crash: the node of the primary of db}"), 1)
	require.Len(t, node.Failovers, 1)
	require.True(t, node.Failovers[0].Recovered)
	require.Greater(t, node.Failovers[0].Phases[noticed].Took, 30*time.Second)
	killed := run(t, replicatedWorld(t, "detects: node", "80s", "- {at: 40s, kill: the primary of db}"), 1)
	require.Equal(t, "db-0", killed.Failovers[0].NewPrimary, "its node is healthy, so it stays the primary after its restart")
	pod := run(t, replicatedWorld(t, "detects: pod", "80s", "- {at: 40s, kill: the primary of db}"), 1)
	require.NotEqual(t, "db-0", pod.Failovers[0].NewPrimary)
	delayed := run(t, replicatedWorld(t, "failoverDelay: 30s", "80s", "- {at: 40s, kill: the primary of db}"), 1)
	require.Equal(t, "db-0", delayed.Failovers[0].NewPrimary, "it is back before the delay is over")
}

// An old primary with entries that its successor does not have discards them, or does not rejoin.
func TestRejoin(t *testing.T) {
	rec := run(t, replicatedWorld(t, "rejoin: refuse", "150s", isolate), 1)
	require.NotContains(t, reasonsOf(rec), "Rewound")
	require.Contains(t, details(rec, "Halted")[0], "of its log are missing in that of the primary db-")
	require.False(t, rec.Pods[0].Ready)
	rewound := run(t, replicatedWorld(t, "rejoin: rewind", "150s", isolate), 1)
	require.True(t, rewound.Pods[0].Ready)
}

// A primary that shuts down in order loses no data and hands over. One without a grace period cannot hand over.
func TestHandOver(t *testing.T) {
	orderly := run(t, replicatedWorld(t, "replication: async", "90s", "- {at: 40s, kubectl: delete pod db-0 --wait=false}"), 1)
	require.Zero(t, orderly.Clients[0].Lost)
	require.Contains(t, details(orderly, "PrimaryLost")[0], "it received SIGTERM")
	require.NotContains(t, reasonsOf(orderly), "PrimaryMissed")
	require.Less(t, orderly.Failovers[0].Recovery, 5*time.Second)
	text := replicatedWorld(t, "replication: async", "90s", "- {at: 40s, kubectl: delete pod db-0 --grace-period=1 --wait=false}")
	text.Latencies["processStop"] = scenarios.Constant(8 * time.Second)
	require.Contains(t, reasonsOf(run(t, text, 1)), "PrimaryMissed")
}

// The label of the old primary changes with the operator's decision, or once the old primary steps down.
func TestRelabels(t *testing.T) {
	took := map[string]time.Duration{}
	for _, when := range []string{"early", "late"} {
		rec := run(t, replicatedWorld(t, "relabels: "+when, "150s", isolate), 1)
		for _, e := range rec.Events {
			if e.Kind == "Pod" && e.Name == "db-0" && strings.Contains(e.Detail, "label role=primary → replica") {
				took[when] = e.At
			}
		}
	}
	require.Less(t, took["early"], 100*time.Second)
	require.Greater(t, took["late"], 110*time.Second)
}

// If a majority of volumes lost their data, a synchronous database promotes no replica, since it might lack acknowledged writes.
func TestSyncWaitsForEnough(t *testing.T) {
	rec := run(t, replicatedWorld(t, "replication: sync", "140s", "- {at: 40s, crash: the node of the primary of db}",
		"- {at: 40s, crash: the node of a replica of db}"), 1)
	require.Contains(t, details(rec, "NoCandidate")[0], "1 of 2 replicas answered")
	require.False(t, rec.Failovers[0].Recovered)
	require.Empty(t, rec.Violations)
}

// A restarted operator restores its state from the cluster, and fails over primaries that were lost in the meantime.
func TestOperatorRestarts(t *testing.T) {
	for _, mode := range []string{"async", "sync"} {
		rec := run(t, replicatedWorld(t, "replication: "+mode, "100s", "- {at: 40s, for: 20s, stop: database-operator}",
			"- {at: 45s, crash: the node of the primary of db}"), 1)
		require.Empty(t, rec.Violations)
		require.Len(t, rec.Failovers, 1)
		require.True(t, rec.Failovers[0].Recovered)
		require.Greater(t, rec.Failovers[0].Recovery, 15*time.Second)
	}
}

// An instance that has lost its data follows one that still has data. If none has, the database starts empty.
func TestLostData(t *testing.T) {
	const lose = "- {at: 40s, disk: {target: %s, fault: lost}}\n- {at: 41s, kill: %s}"
	one := run(t, replicatedWorld(t, "replication: sync", "100s", strings.ReplaceAll(lose, "%s", "db-0")), 1)
	require.Empty(t, one.Violations)
	require.NotEqual(t, "db-0", one.Failovers[0].NewPrimary)
	require.True(t, one.Pods[0].Ready)
	all := run(t, replicatedWorld(t, "replication: async", "120s", strings.ReplaceAll(lose, "%s", "pods with app=db")), 1)
	require.Equal(t, all.Clients[0].Lost, all.Failovers[0].LostWrites)
	require.Greater(t, all.Clients[0].Lost, 20)
	require.True(t, all.Pods[0].Ready)
}

// A synchronous database that grows and shrinks under load keeps what it acknowledged.
func TestSyncResizes(t *testing.T) {
	rec := run(t, replicatedWorld(t, "replication: sync", "150s", "- {at: 30s, kubectl: scale statefulset/db --replicas=5}", "- {at: 60s, kill: the primary of db}",
		"- {at: 80s, kubectl: scale statefulset/db --replicas=1}"), 1)
	require.Empty(t, rec.Violations)
	require.Len(t, rec.Pods, 1)
	require.True(t, rec.Pods[0].Ready)
	require.Equal(t, "primary", rec.Pods[0].Role)
	require.Zero(t, rec.Clients[0].Lost)
}

// The same seed gives the same trace, even with many options combined.
func TestReplicatedRepeats(t *testing.T) {
	for i, mode := range []string{"async", "semiSync", "sync"} {
		s := replicatedWorld(t, "fencing: lease, maxLag: 20, relabels: late, replication: "+mode, "150s", isolate, "- {at: 60s, kill: a replica of db}",
			"- {at: 90s, kubectl: delete pod db-1 --wait=false}")
		requireSameTrace(t, run(t, s, uint64(i)), run(t, s, uint64(i)))
	}
}

// electionTimers matches steps that apply only to raft peers.
var electionTimers = regexp.MustCompile(`(?m)^.*timers: .*\n`)

// Random steps in random order never violate an invariant or lose an acknowledged write of a synchronous database. The other modes violate
// nothing either, because they guarantee less.
func TestRandomReplicatedWorlds(t *testing.T) {
	heavy.Test(t)
	drawn := rapid.Custom(func(t *rapid.T) string {
		mode := rapid.SampledFrom([]string{"sync", "sync", "semiSync", "async"}).Draw(t, "mode")
		fencing := rapid.SampledFrom([]string{"none", "lease"}).Draw(t, "fencing")
		more := rapid.SampledFrom([]string{"", ", relabels: late", ", detects: node", ", maxLag: 3", ", failoverDelay: 5s", ", rejoin: refuse"}).Draw(t, "more")
		return withRuns(electionTimers.ReplaceAllString(drawScenario(t), ""), "replication: "+mode+", fencing: "+fencing+more)
	})
	for i := range *worlds {
		text, seed := drawn.Example(i), uint64(i)
		s, err := scenarios.Parse("random.yaml", []byte(text), fstest.MapFS{})
		require.NoError(t, err, "%s", text)
		rec, err := Run(context.Background(), s, Options{Seed: seed})
		require.NoError(t, err, "%s", text)
		for _, v := range rec.Violations {
			require.Equal(t, stepRefused, v.Invariant, "seed %d, %s: %s\n%s", seed, trace.Seconds(v.At), v.Message, text)
		}
		if strings.Contains(text, "fencing: lease") {
			for _, split := range rec.SplitBrains {
				require.Zero(t, split.Writes, "seed %d: %+v\n%s", seed, split, text)
			}
		}
	}
}

var worlds = flag.Int("worlds", 12, "how many random worlds with a replicated database are tried")

// A primary that hands over to a replica waits until the replica has caught up.
func TestReplicatedSwitchover(t *testing.T) {
	for _, mode := range []string{"async", "sync"} {
		rec := run(t, replicatedWorld(t, "replication: "+mode, "80s", "- {at: 40s, transferLeadership: db-2}"), 1)
		require.Empty(t, rec.Violations)
		require.Equal(t, "db-2", rec.Failovers[0].NewPrimary)
		require.Less(t, rec.Failovers[0].Recovery, 5*time.Second)
		require.Zero(t, rec.Clients[0].Lost)
		require.Empty(t, rec.SplitBrains)
		require.Equal(t, "replica", rec.Pods[0].Role)
	}
}

// Somebody may promote a replica if there is no primary, unless the set may lose no write.
func TestReplicatedPromotedByHand(t *testing.T) {
	const steps = "- {at: 40s, crash: the node of the primary of db}\n- {at: 45s, transferLeadership: db-1}"
	rec := run(t, replicatedWorld(t, "failover: never", "80s", steps), 1)
	require.Empty(t, rec.Violations)
	require.Equal(t, "db-1", rec.Failovers[0].NewPrimary)
	rec = run(t, replicatedWorld(t, "failover: never, replication: sync", "80s", steps), 1)
	require.Equal(t, stepRefused, rec.Violations[0].Invariant)
	require.Contains(t, rec.Violations[0].Message, "its set may lose no write")
}

// Without failover the first ordinal stays the primary, however it ends.
func TestReplicatedWithoutFailover(t *testing.T) {
	for _, end := range []string{"- {at: 40s, kubectl: delete pod db-0}", "- {at: 40s, kill: the primary of db}"} {
		rec := run(t, replicatedWorld(t, "failover: never", "80s", end), 1)
		require.Empty(t, rec.Violations)
		require.NotContains(t, reasonsOf(rec), trace.ReasonPromoted)
		require.Equal(t, "primary", rec.Pods[0].Role)
		require.Zero(t, rec.Clients[0].Lost)
	}
}

// A primary that is cut off from the control plane does not know that its set was scaled. It continues as before until it is reconnected.
func TestScalingIsNoNewsWhereItCannotArrive(t *testing.T) {
	const cut = "- {at: 50s, for: 60s, partition: {from: the primary of db, to: the control plane}}"
	acknowledged := func(steps ...string) (writes [3]int) {
		rec := run(t, replicatedWorld(t, "replication: sync", "130s", steps...), 1)
		for _, r := range rec.Requests {
			if r.Client == 0 && r.Outcome == invariants.Acknowledged && r.Until > 60*time.Second {
				writes[min(int(r.Until/(50*time.Second)), 2)]++
			}
		}
		return writes
	}
	alone, scaled := acknowledged(cut), acknowledged(cut, "- {at: 60s, kubectl: scale statefulset db --replicas=5}")
	require.NotZero(t, alone[1])
	require.Equal(t, alone[1], scaled[1])
	require.NotZero(t, scaled[2])
}
