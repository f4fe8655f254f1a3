package world

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// attempts counts the failed attempts of clients with this text in a period.
func attempts(rec *record.Recording, text string, from, until time.Duration) int {
	return len(matching(rec, func(e *trace.Event) bool {
		return strings.HasPrefix(e.Name, "writer-") && e.Verb == "fail" && strings.Contains(e.Detail, text) && e.At >= from && e.At < until
	}))
}

func TestFailDNS(t *testing.T) {
	for answer, text := range map[string]string{"error": "server misbehaving", "nxdomain": "no such host", "timeout": "no answer in time"} {
		rec := faulty(t, plainPods, "90s", "{at: 0s, for: 40s, dns: {answer: "+answer+", names: db.*, from: client writer}}")
		requireRecovered(t, rec)
		require.Positive(t, attempts(rec, text, 20*time.Second, 40*time.Second), answer)
		require.Zero(t, attempts(rec, text, 50*time.Second, 90*time.Second), "%s is not cached", answer)
		acks := matching(rec, func(e *trace.Event) bool { return strings.HasPrefix(e.Name, "writer-") && e.Verb == "ack" })
		require.GreaterOrEqual(t, acks[0].At, 40*time.Second)
	}
}

// first returns when a matching event first happened after a time.
func first(t *testing.T, rec *record.Recording, after time.Duration, test func(e *trace.Event) bool) time.Duration {
	t.Helper()
	found := matching(rec, func(e *trace.Event) bool { return e.At >= after && test(e) })
	require.NotEmpty(t, found)
	return found[0].At
}

func created(e *trace.Event) bool { return e.Verb == "create" && e.Kind == "Pod" }

func scheduled(e *trace.Event) bool { return e.Reason == "Scheduled" }

// A stopped or stale component does no work, and catches up at once afterwards.
func TestStoppedComponents(t *testing.T) {
	for fault, does := range map[string]func(*trace.Event) bool{
		"stop: kube-controller-manager": created, "stale: kube-controller-manager": created,
		"stop: kube-scheduler": scheduled, "stale: kube-scheduler": scheduled,
		"stale: kube-apiserver": created,
	} {
		rec := faulty(t, plainPods, "110s", "{at: 40s, for: 30s, "+fault+"}", "{at: 45s, kubectl: delete pod db-2 --wait=false}")
		requireRecovered(t, rec)
		at := first(t, rec, 45*time.Second, does)
		require.Greater(t, at, 70*time.Second, fault)
		require.Less(t, at, 73*time.Second, fault)
	}
}

func TestSlowComponents(t *testing.T) {
	for fault, at := range map[string]float64{
		"slow: {component: kube-scheduler, by: 8s}": 8, "slow: {component: kube-controller-manager, by: 8s}": 8,
		"slow: {component: kube-apiserver, by: 2s}": 16, "slow: {component: coredns, by: 8s}": 0,
	} {
		rec := faulty(t, plainPods, "150s", "{at: 40s, for: 40s, "+fault+"}", "{at: 45s, kubectl: delete pod db-2 --wait=false --grace-period=1}")
		requireRecovered(t, rec)
		require.InDelta(t, 47+at, first(t, rec, 45*time.Second, scheduled).Seconds(), 4, fault)
	}
}

// A restarted controller manager restarts its grace period: a node that stopped responding in the meantime becomes Unknown 50 s after the
// restart.
func TestRestartedMonitor(t *testing.T) {
	unknown := func(e *trace.Event) bool {
		return e.Kind == "Node" && strings.Contains(e.Detail, "Ready True → Unknown")
	}
	for steps, at := range map[string]float64{"": 95, "{at: 70s, for: 20s, stop: kube-controller-manager}": 143} {
		all := append([]string{"{at: 45s, crash: the node of db-0}"}, strings.Fields(steps)...)
		if steps != "" {
			all = []string{all[0], steps}
		}
		rec := faulty(t, plainPods, "160s", all...)
		require.Empty(t, rec.Violations)
		require.InDelta(t, at, first(t, rec, 45*time.Second, unknown).Seconds(), 8, steps)
	}
}

// Without an API server, containers keep running and clients are served, but nothing can be changed. Its return causes no further disruption.
func TestNoAPIServer(t *testing.T) {
	rec := faulty(t, plainPods, "250s", "{at: 40s, for: 100s, stop: kube-apiserver}",
		"{at: 60s, kubectl: delete pod db-2, fails: The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?}",
		"{at: 61s, kill: db-1}")
	requireRecovered(t, rec)
	require.Empty(t, matching(rec, func(e *trace.Event) bool {
		return e.At > 40*time.Second && e.At < 140*time.Second && slices.Contains([]string{"create", "update", "delete", "remove"}, e.Verb)
	}), "nothing changes")
	require.NotEmpty(t, matching(rec, func(e *trace.Event) bool {
		return e.Name == "kube-controller-manager" && e.Reason == "LeaderElectionLost"
	}))
	require.Empty(t, matching(rec, func(e *trace.Event) bool { return strings.Contains(e.Detail, "Unknown") }), "no node becomes Unknown")
	require.Positive(t, attempts(rec, "", 0, 250*time.Second))
	require.Greater(t, len(matching(rec, func(e *trace.Event) bool { return e.Verb == "ack" && e.At > 70*time.Second && e.At < 140*time.Second })), 50)
	require.Equal(t, 1, restarted(rec, "db-1"), "its kubelet does not need the API server")
}

func TestTransferLeadership(t *testing.T) {
	rec := faulty(t, raftPeers, "80s", "{at: 40s, transferLeadership: db-2}", "{at: 60s, transferLeadership: db-1}")
	requireRecovered(t, rec)
	require.Equal(t, "db-2", rec.Failovers[0].NewPrimary)
	require.Equal(t, "db-1", rec.Failovers[1].NewPrimary)
	require.Less(t, rec.Failovers[1].Phases[labelMoved].Took, 5*time.Second)
}
