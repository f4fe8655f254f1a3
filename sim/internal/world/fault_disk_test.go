package world

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/trace"
)

// spoilt runs three peers, and calls do at a time.
func spoilt(t *testing.T, lasts string, at time.Duration, do func(w *watched)) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("spoilt.yaml", []byte("for: "+lasts+"\n"+head("OrderedReady", 3)+"- {at: 1s, heal: all}\n"), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := runWith(context.Background(), s, Options{Seed: 5}, func(w *watched) {
		w.Loop.Push(at, func() { w.Because(0, "spoiler", func() { do(w) }) })
	})
	require.NoError(t, err)
	return rec
}

// spoil begins a fault of a pod's disks, and undoes it after a time.
func (w *watched) spoil(pod string, fault string, by, lasts time.Duration) {
	undo, err := w.injector.Inject(scenarios.Disk{Target: scenarios.Target{Kind: scenarios.TargetPod, Name: pod, Text: pod}, Fault: fault, By: by}, "spoil "+fault, w.Cause)
	w.must(nil, err)
	w.Loop.Push(w.Now()+lasts, undo)
}

// primary returns the name of the set's present primary.
func (w *watched) primary() string { return w.Failovers.PrimaryOf(w.setNamed("db")).Sandbox.Pod.Name }

func matching(r *record.Recording, test func(e *trace.Event) bool) (found []*trace.Event) {
	for i := range r.Events {
		if test(&r.Events[i]) {
			found = append(found, &r.Events[i])
		}
	}
	return found
}

func panics(e *trace.Event) bool { return e.Verb == "panic" }

func restarted(rec *record.Recording, pod string) int {
	at := slices.IndexFunc(rec.Pods, func(p record.PodState) bool { return p.Name == pod })
	return int(rec.Pods[at].Restarts)
}

// requireRecovered requires that all pods are ready at the end and no invariant was violated.
func requireRecovered(t *testing.T, rec *record.Recording) {
	t.Helper()
	require.Empty(t, rec.Violations)
	require.Len(t, rec.Pods, 3)
	for _, pod := range rec.Pods {
		require.True(t, pod.Ready, pod.Name)
	}
}

// TestDisksFailAndHeal makes the primary's disk fail for a time. No acknowledged write may be lost, everything must recover, and the same
// seed must give the same trace.
func TestDisksFailAndHeal(t *testing.T) {
	for fault, exits := range map[string]string{
		"full":       "failed to save current term: no space left on device",
		"readOnly":   "failed to save current term: read-only file system",
		"lost":       "failed to save current term: input/output error",
		"slow":       "",
		"lyingFsync": "",
	} {
		t.Run(fault, func(t *testing.T) {
			var primary string
			do := func(w *watched) {
				primary = w.primary()
				w.spoil(primary, fault, 30*time.Millisecond, 20*time.Second)
			}
			rec := spoilt(t, "120s", 40*time.Second, do)
			requireRecovered(t, rec)
			died := matching(rec, panics)
			require.Equal(t, exits != "", len(died) > 0)
			if exits != "" {
				require.Equal(t, exits, died[0].Detail)
				require.Equal(t, "spoil", rec.Events[died[0].Cause-1].Verb)
				require.GreaterOrEqual(t, restarted(rec, primary), 1)
			}
			require.Equal(t, rec.Hash, spoilt(t, "120s", 40*time.Second, do).Hash)
		})
	}
}

// TestReadOnlyDiskCrashLoops checks that a process that cannot open its log exits repeatedly with code 2.
func TestReadOnlyDiskCrashLoops(t *testing.T) {
	rec := spoilt(t, "100s", 40*time.Second, func(w *watched) {
		w.spoil("db-2", "readOnly", 0, time.Hour)
		w.podNamed("db-2").Processes["db"].Crash("Error")
	})
	died := matching(rec, panics)
	require.Greater(t, len(died), 2)
	require.Equal(t, "open the log: read-only file system", died[0].Detail)
	require.NotEmpty(t, matching(rec, func(e *trace.Event) bool { return e.Reason == "BackOff" && e.Name == "db-2" }))
	require.Empty(t, rec.Violations)
}

// TestCorruptDiskIsFoundAtTheNextStart checks that a process that already has its log open continues.
func TestCorruptDiskIsFoundAtTheNextStart(t *testing.T) {
	rec := spoilt(t, "120s", 40*time.Second, func(w *watched) {
		w.spoil("db-2", "corrupt", 0, time.Second)
		w.Loop.Push(60*time.Second, func() { w.podNamed("db-2").Processes["db"].Crash("Error") })
	})
	died := matching(rec, panics)
	require.Greater(t, len(died), 1)
	require.Greater(t, died[0].At, 60*time.Second)
	require.Equal(t, "open the log: checksum error: file corrupt", died[0].Detail)
}

// TestPowerLossUnderALie checks that after a power failure a peer has only the data from before its disk began to lie, while a reboot loses
// nothing. The peer is cut off before it restarts, so that the others cannot update it.
func TestPowerLossUnderALie(t *testing.T) {
	for _, reboot := range []bool{false, true} {
		var began, found uint64
		spoilt(t, "160s", 40*time.Second, func(w *watched) {
			victim := w.podNamed("db-2")
			began = w.lastIndex("db-2")
			w.spoil("db-2", "lyingFsync", 0, time.Hour)
			w.Loop.Push(55*time.Second, func() {
				w.Network.Cut("alone", network.Side{Pods: []string{victim.Place.Pod}}, network.Side{Pods: []string{"default/db-0", "default/db-1"}}, network.Side{}, false)
				victim.Machine.GoDown(cluster.Outage{Step: "power", Reboot: reboot})
				w.Loop.Push(60*time.Second, victim.Machine.Restore)
			})
			w.Loop.Push(155*time.Second, func() { found = w.lastIndex("db-2") })
		})
		require.NotZero(t, began)
		if reboot {
			require.Greater(t, found, began+20)
		} else {
			require.Equal(t, began, found)
		}
	}
}

// lastIndex returns the last index in the log of a pod's peer.
func (w *watched) lastIndex(pod string) uint64 {
	for _, r := range w.Raft.Live() {
		if r.ID == pod {
			return r.Status().LastIndex
		}
	}
	return 0
}

// TestStorageFailsAndHeals makes the detach or the attach of a volume fail while its pod moves.
func TestStorageFailsAndHeals(t *testing.T) {
	heavy.Test(t)
	for _, operation := range []string{"attach", "detach", "provision"} {
		for _, how := range []string{"fails", "hangs"} {
			t.Run(operation+" "+how, func(t *testing.T) {
				at := 40 * time.Second
				if operation == "provision" {
					at = time.Millisecond
				}
				do := func(w *watched) {
					undo, err := w.injector.Inject(scenarios.Storage{Operation: operation, How: how}, "spoil", w.Cause)
					w.must(nil, err)
					w.Loop.Push(at+30*time.Second, undo)
					if operation != "provision" {
						w.must(nil, w.API().Delete(store.Key{Kind: store.Pod, Namespace: "default", Name: "db-2"}, store.DeleteOptions{}))
						w.cordon(w.podNamed("db-2").Place.Node)
					}
				}
				rec := spoilt(t, "130s", at, do)
				requireRecovered(t, rec)
				code := map[string]string{"fails": "code = Internal desc = failed to " + operation, "hangs": "code = DeadlineExceeded"}[how]
				reason := map[string]string{"provision": "ProvisioningFailed"}[operation]
				if operation == "attach" {
					reason = "FailedAttachVolume"
				}
				if reason != "" {
					require.NotEmpty(t, matching(rec, func(e *trace.Event) bool { return e.Reason == reason && strings.Contains(e.Detail, code) }))
				}
				if how == "hangs" {
					require.Equal(t, rec.Hash, spoilt(t, "130s", at, do).Hash)
				}
			})
		}
	}
}

// cordon makes a node unschedulable.
func (w *watched) cordon(name string) {
	node, _ := store.Get[*corev1.Node](w.Store.View(), "", name)
	next := node.DeepCopy()
	next.Spec.Unschedulable = true
	w.must(w.API().Update(next))
}

// TestAMendedDiskDoesWhatItWasAsked checks that no operation waits longer than the disk is slow, however slow it was.
func TestAMendedDiskDoesWhatItWasAsked(t *testing.T) {
	for _, runs := range []string{"raft", "{process: replicated, replication: async}"} {
		t.Run(runs, func(t *testing.T) {
			s, err := scenarios.Parse("hung.yaml", []byte(`
for: 200s
manifests:
  - {apiVersion: v1, kind: Service, metadata: {name: db-primary}, spec: {selector: {app: db, role: primary}, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 80}]}}
  - |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      serviceName: db
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: db, image: "db:1", ports: [{containerPort: 80}]}]}
      volumeClaimTemplates:
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
runs: {db: `+runs+`}
clients: [{name: writer, writes: db-primary, from: 60s}]
steps: [{at: 80s, for: 60s, disk: {target: the primary of db, fault: slow, by: 1h}}]
expect:
  - {name: nothing is written meanwhile, finally: client.writer.maxOutageSeconds >= 59.0}
  - {name: all goes on at once, finally: client.writer.maxOutageSeconds < 65.0}
`), fstest.MapFS{})
			require.NoError(t, err)
			rec := run(t, s, 3)
			require.True(t, rec.Passed(), "%v %v", rec.Expectations, rec.Violations)
		})
	}
}

// Raft answers heartbeats outside its main goroutine, so slow disks of followers do not make them silent for the leader.
func TestSlowFollowersAreHeardOf(t *testing.T) {
	rec := spoilt(t, "3m", 90*time.Second, func(w *watched) {
		for _, p := range w.MembersOf(w.setNamed("db")) {
			if pod := p.Sandbox.Pod.Name; pod != w.primary() {
				w.spoil(pod, "slow", 900*time.Millisecond, time.Minute)
			}
		}
	})
	require.Empty(t, rec.Failovers)
	requireRecovered(t, rec)
}
