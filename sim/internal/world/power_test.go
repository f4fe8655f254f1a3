package world

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// outages runs a set of three plain pods with these steps.
func outages(t *testing.T, length string, more ...string) *record.Recording {
	t.Helper()
	text, _, _ := strings.Cut(abrupt(head("OrderedReady", 3)), "runs:")
	s, err := scenarios.Parse("outages.yaml", []byte("for: "+length+"\n"+text+"steps:\n"+strings.Join(more, "\n")+"\n"), fstest.MapFS{})
	require.NoError(t, err)
	return run(t, s, 1)
}

// abrupt returns a world whose kubelets do not end their pods before a shutdown.
func abrupt(world string) string {
	return strings.Replace(world, "nodesPerZone: 2", "nodesPerZone: 2, node: {shutdownGracePeriod: 0s}", 1)
}

// viewAt returns the content of the API server at a time.
func viewAt(rec *record.Recording, at time.Duration) *store.View {
	var view *store.View
	for _, f := range rec.Frames {
		if f.At <= at {
			view = f.Store
		}
	}
	return view
}

func find(rec *record.Recording, since time.Duration, verb, kind, name string) *trace.Event {
	for i := range rec.Events {
		if e := &rec.Events[i]; e.At >= since && e.Verb == verb && e.Kind == kind && e.Name == name {
			return e
		}
	}
	return nil
}

func nodeOfPod(t *testing.T, rec *record.Recording, at time.Duration, name string) string {
	t.Helper()
	pod, ok := store.Get[*corev1.Pod](viewAt(rec, at), "default", name)
	require.True(t, ok)
	return pod.Spec.NodeName
}

// A machine without power is silent at once. It comes back as the same node, and restarts the same pods.
func TestCrash(t *testing.T) {
	rec := outages(t, "300s", "- {name: crash, at: 60s, for: 30s, crash: the node of db-1}")
	require.True(t, rec.Passed(), "%+v", rec.Violations)
	node := nodeOfPod(t, rec, 59*time.Second, "db-1")
	boot := find(rec, 0, "boot", "Machine", node)
	require.Greater(t, boot.At, 90*time.Second, "it boots after its power is back")
	for _, e := range rec.Events {
		require.False(t, e.Actor == "kubelet/"+node && e.At > 60*time.Second && e.At < boot.At, "%+v", e)
	}
	before, _ := store.Get[*corev1.Pod](viewAt(rec, 59*time.Second), "default", "db-1")
	after, _ := store.Get[*corev1.Pod](viewAt(rec, 300*time.Second), "default", "db-1")
	require.Equal(t, before.UID, after.UID)
	require.Equal(t, int32(1), after.Status.ContainerStatuses[0].RestartCount)
	require.Equal(t, "Unknown", after.Status.ContainerStatuses[0].LastTerminationState.Terminated.Reason)
	require.NotNil(t, find(rec, boot.At, "event", "Node", node), "the kubelet reports the reboot")
}

// One chain of causes leads from the power failure to the pod that stays terminating.
func TestCrashIsTheCause(t *testing.T) {
	rec := outages(t, "460s", "- {name: crash, at: 60s, crash: the node of db-1}")
	deleted := find(rec, 60*time.Second, "delete", "Pod", "db-1")
	require.Equal(t, []string{"begin Step", "crash Machine", "update Node", "update Node", "delete Pod"}, chain(rec, deleted.Seq))
	require.InDelta(t, 350+60, deleted.At.Seconds(), 15)
	unready := find(rec, 60*time.Second, "update", "Pod", "db-1")
	require.Equal(t, []string{"begin Step", "crash Machine", "update Node", "update Pod"}, chain(rec, unready.Seq))
	pod, _ := store.Get[*corev1.Pod](viewAt(rec, 460*time.Second), "default", "db-1")
	require.NotNil(t, pod.DeletionTimestamp, "it stays, terminating")
	require.Equal(t, corev1.PodRunning, pod.Status.Phase)
}

// A reboot takes as long as its step, by default a minute. The connections of its processes are closed, so that waiting clients notice.
func TestReboot(t *testing.T) {
	rec := outages(t, "200s", "- {name: reboot, at: 60s, reboot: the node of db-1}")
	node := nodeOfPod(t, rec, 59*time.Second, "db-1")
	require.Equal(t, 120*time.Second, find(rec, 0, "boot", "Machine", node).At.Truncate(time.Millisecond))
	pod, _ := store.Get[*corev1.Pod](viewAt(rec, 200*time.Second), "default", "db-1")
	require.True(t, condition.PodReady(pod))
	require.Equal(t, int32(1), pod.Status.ContainerStatuses[0].RestartCount)
	require.Nil(t, find(rec, 60*time.Second, "delete", "Pod", "db-1"))
}

// A kubelet whose Node object was deleted keeps running, but its reports fail. It creates a new Node only after a reboot.
func TestNodeObjectDeleted(t *testing.T) {
	rec := outages(t, "400s",
		"- {at: 60s, kubectl: delete node node-a-1 --wait=false}",
		"- {at: 200s, for: 20s, reboot: node node-a-1}")
	for _, at := range []time.Duration{61, 100, 199} {
		_, known := store.Get[*corev1.Node](viewAt(rec, at*time.Second), "", "node-a-1")
		require.False(t, known, "at %d s", at)
	}
	_, leased := store.Get[*coordinationv1.Lease](viewAt(rec, 199*time.Second), corev1.NamespaceNodeLease, "node-a-1")
	require.False(t, leased, "the lease is deleted with its node")
	refused := find(rec, 61*time.Second, "fail", "Node", "node-a-1")
	require.Equal(t, `nodes "node-a-1" not found`, refused.Detail)
	node, _ := store.Get[*corev1.Node](viewAt(rec, 400*time.Second), "", "node-a-1")
	require.True(t, condition.NodeReady(node))
	require.Empty(t, node.Spec.Taints)
	first, _ := store.Get[*corev1.Node](viewAt(rec, 59*time.Second), "", "node-a-1")
	require.NotEqual(t, first.UID, node.UID)
	lease, leased := store.Get[*coordinationv1.Lease](viewAt(rec, 400*time.Second), corev1.NamespaceNodeLease, "node-a-1")
	require.True(t, leased)
	require.Equal(t, node.UID, lease.OwnerReferences[0].UID)
}

// Nothing runs on a machine that is down, and it cannot go down again.
func TestDownTwice(t *testing.T) {
	rec := outages(t, "200s",
		"- {name: first, at: 60s, crash: zone zone-a}",
		"- {at: 70s, reboot: node node-a-1}",
		"- {at: 80s, heal: first}")
	require.Len(t, rec.Violations, 1)
	require.Contains(t, rec.Violations[0].Message, "node node-a-1 is already down")
	require.NotNil(t, find(rec, 80*time.Second, "boot", "Machine", "node-a-1"))
	require.NotNil(t, find(rec, 80*time.Second, "boot", "Machine", "node-a-2"))
	healed := outages(t, "200s", "- {at: 60s, crash: node node-b-1}", "- {at: 70s, heal: all}")
	require.NotNil(t, find(healed, 70*time.Second, "boot", "Machine", "node-b-1"))
}

// After a power failure, waiting clients get no response. After a shutdown, their connection is closed.
func TestPowerFailsSilently(t *testing.T) {
	for action, told := range map[string]bool{"crash": false, "reboot": true} {
		text := strings.Replace(abrupt(head("OrderedReady", 3)), "processStart: {", "disk: 100ms, processStart: {", 1)
		text = strings.Replace(text, "rate: 4, keys: 2, retries: 2", "rate: 15, keys: 2, retries: 0", 1)
		s, err := scenarios.Parse("silent.yaml", []byte("for: 63s\n"+text+"- {at: 60s, "+action+": the node of the primary of db}\n"), fstest.MapFS{})
		require.NoError(t, err)
		rec, resets, timeouts := run(t, s, 1), 0, 0
		for _, e := range rec.Events {
			if e.At >= 60*time.Second && e.Verb == "fail" && strings.HasPrefix(e.Name, "writer-") {
				resets += strings.Count(e.Detail, workload.ErrReset.Error())
				timeouts += strings.Count(e.Detail, workload.ErrTimeout.Error())
			}
		}
		require.Equal(t, told, resets > 0, action)
		require.Positive(t, timeouts, action)
	}
}

// Messages in transit to a machine that goes down do not arrive after its reboot.
func TestNothingReachesTheNextLife(t *testing.T) {
	text, _, _ := strings.Cut(head("OrderedReady", 3), "runs:")
	s, err := scenarios.Parse("life.yaml", []byte("for: 60s\n"+text), fstest.MapFS{})
	require.NoError(t, err)
	_, err = runWith(t.Context(), s, Options{Seed: 1}, func(w *watched) {
		w.Loop.Push(40*time.Second, func() {
			m := w.podNamed("db-1").Machine
			node, _ := store.Get[*corev1.Node](w.Store.View(), "", m.Place.Node)
			empty := store.Change{Kind: store.Node, Old: node, After: store.New().View(), Revision: m.Listed + 1}
			m.Deliver(empty, m.Life-1)
			_, known := store.Get[*corev1.Node](&m.Cache, "", node.Name)
			require.True(t, known)
			m.Deliver(empty, m.Life)
			_, known = store.Get[*corev1.Node](&m.Cache, "", node.Name)
			require.False(t, known)
		})
	})
	require.NoError(t, err)
}

// A pod that is force-deleted while its node is cut off runs twice until the kubelet learns of it, and the run reports this.
func TestDoubles(t *testing.T) {
	text := strings.Replace(head("OrderedReady", 3), "          volumeMounts: [{name: data, mountPath: /data}]\n    volumeClaimTemplates:\n"+
		"    - metadata: {name: data}\n      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n", "", 1)
	text, _, _ = strings.Cut(text, "runs:")
	steps := "for: 200s\nsteps:\n- {name: cut, at: 60s, for: 60s, partition: {from: the node of db-1, to: the control plane}}\n" +
		"- {name: force, at: 70s, kubectl: delete pod db-1 --force --grace-period=0}\n"
	scenario := func(more string) *scenarios.Scenario {
		s, err := scenarios.Parse("doubles.yaml", []byte(text+steps+more), fstest.MapFS{})
		require.NoError(t, err)
		return s
	}
	rec := run(t, scenario("breaks: [one-process-per-identity]\n"), 1)
	require.True(t, rec.Passed(), "%+v", rec.Violations)
	require.Len(t, rec.Broken, 1)
	require.Len(t, rec.Doubles, 1)
	double := rec.Doubles[0]
	require.Equal(t, "db-1", double.Pod)
	require.NotEqual(t, double.Nodes[0], double.Nodes[1])
	require.Equal(t, "cut", rec.Events[double.Apart-1].Name)
	require.Contains(t, chain(rec, double.Began), "remove Pod")
	require.Contains(t, chain(rec, double.Ended), "heal Step")
	require.Greater(t, double.Until, 120*time.Second)
	require.NotNil(t, find(rec, double.Until, "restore", "Invariant", "one-process-per-identity"))

	require.False(t, run(t, scenario(""), 1).Passed(), "an invariant that is not in breaks must hold")
	other := run(t, scenario("breaks: [one-process-per-identity, exclusive-volume]\n"), 1)
	require.False(t, other.Passed(), "an invariant in breaks must be violated")
	require.Contains(t, other.Violations[0].Message, "exclusive-volume")
}

// A kubelet renews its lease of 40 s every 10 s, and reports an unchanged status every 5 minutes.
func TestHeartbeats(t *testing.T) {
	rec := outages(t, "700s", "- {at: 1s, heal: all}")
	lease, _ := store.Get[*coordinationv1.Lease](viewAt(rec, 700*time.Second), corev1.NamespaceNodeLease, "node-a-2")
	require.Equal(t, int32(40), *lease.Spec.LeaseDurationSeconds)
	var renewals, reports []float64
	for _, e := range rec.Events {
		switch {
		case e.Actor != "kubelet/node-a-2" || e.Verb != "update" || e.At < 100*time.Second:
		case e.Kind == "Lease":
			renewals = append(renewals, e.At.Seconds())
		case e.Kind == "Node":
			reports = append(reports, e.At.Seconds())
		}
	}
	for i := range renewals[1:] {
		require.InDelta(t, 10, renewals[i+1]-renewals[i], 0.5)
	}
	require.Len(t, reports, 2)
	require.InDelta(t, 300, reports[1]-reports[0], 0.5)
}

// A pod that is stuck terminating because of a dead kubelet blocks its successor under either policy. Under OrderedReady it also blocks all
// other changes of the set.
func TestStuckTerminating(t *testing.T) {
	for policy, pods := range map[string]int{"OrderedReady": 3, "Parallel": 5} {
		text, _, _ := strings.Cut(head(policy, 3), "runs:")
		s, err := scenarios.Parse("stuck.yaml", []byte("for: 3000s\n"+text+"steps:\n"+
			"- {at: 60s, crash: the node of db-1}\n- {at: 500s, kubectl: scale statefulset/db --replicas=5}\n"), fstest.MapFS{})
		require.NoError(t, err)
		rec := run(t, s, 1)
		stuck, _ := store.Get[*corev1.Pod](viewAt(rec, 3000*time.Second), "default", "db-1")
		first, _ := store.Get[*corev1.Pod](viewAt(rec, 59*time.Second), "default", "db-1")
		require.NotNil(t, stuck.DeletionTimestamp)
		require.Equal(t, first.UID, stuck.UID)
		require.Len(t, rec.Pods, pods, policy)
	}
}

// A disruption budget that allows no disruptions affects only the eviction API: not a user's deletion, the StatefulSet controller, the taints
// of a dead node, or pod garbage collection.
func TestBudgetsBindOnlyEvictions(t *testing.T) {
	text, _, _ := strings.Cut(head("OrderedReady", 3), "runs:")
	budget := "- |\n  apiVersion: policy/v1\n  kind: PodDisruptionBudget\n  metadata: {name: none}\n  spec: {maxUnavailable: 0, selector: {matchLabels: {app: db}}}\n"
	s, err := scenarios.Parse("budget.yaml", []byte("for: 700s\n"+text+budget+"steps:\n"+
		"- {at: 60s, kubectl: evict db-2, fails: Cannot evict pod}\n"+
		"- {at: 61s, kubectl: delete pod db-2}\n"+
		"- {at: 100s, kubectl: scale statefulset/db --replicas=2}\n"+
		"- {at: 120s, crash: the node of db-1}\n"+
		"- {at: 600s, kubectl: taint nodes -l kubernetes.io/os=linux node.kubernetes.io/out-of-service=x:NoSchedule}\n"), fstest.MapFS{})
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), "%+v", rec.Violations)
	for _, deletion := range []struct {
		from        time.Duration
		verb, actor string
		pod         string
	}{
		{60 * time.Second, "delete", "kubectl", "db-2"},
		{100 * time.Second, "delete", "statefulset-controller", "db-2"},
		{120 * time.Second, "delete", "taint-eviction-controller", "db-1"},
		{600 * time.Second, "remove", "pod-garbage-collector", "db-1"},
	} {
		e := find(rec, deletion.from, deletion.verb, "Pod", deletion.pod)
		require.NotNil(t, e, "%+v", deletion)
		require.Equal(t, deletion.actor, e.Actor)
	}
}

// The language has the same invariants as the simulator.
func TestBreakable(t *testing.T) {
	var names []string
	for _, i := range invariants.Invariants() {
		names = append(names, i.Name)
	}
	require.Equal(t, append(names, "linearizable", "no-old-read", "no-acknowledged-write-lost", recovers), scenarios.Breakable)
}
