package world

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// onClass returns a world of the process whose volumes have a StorageClass with these parameters.
func onClass(process, parameters string) string {
	world := strings.Replace(head("Parallel", 3), "runs: {db: {process: raft, snapshotThreshold: 20, snapshotInterval: 5s, trailingLogs: 10}}", "runs: {db: {process: "+process+", data: 1Gi}}", 1)
	world = strings.Replace(world, "spec: {accessModes: [ReadWriteOnce], ", "spec: {storageClassName: bought, accessModes: [ReadWriteOnce], ", 1)
	return strings.Replace(world, "manifests:\n", `manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: bought}, provisioner: ebs.csi.aws.com, parameters: `+parameters+`}
`, 1)
}

// dump copies the primary's data from a time on, and returns how long that took. do is called before.
func dump(t *testing.T, text string, at time.Duration, do func(w *watched)) (rec *record.Recording, took time.Duration) {
	t.Helper()
	text = "for: 120s\n" + text + "- {name: start, at: 1s, heal: all}\nexpect:\n- {name: credits, eventually: 'claims.exists(c, c.throttled)', after: start, within: 118s}\n"
	s, err := scenarios.Parse("dump.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err = runWith(context.Background(), s, Options{Seed: 3}, func(w *watched) {
		w.Loop.Push(at, func() {
			do(w)
			p := w.Failovers.PrimaryOf(w.setNamed("db"))
			read := workload.ReadCopy{Copy: workload.Copy{Process: p.Birth}, Bytes: 1 << 30}
			w.Request(p.Sandbox.Place, p.Sandbox.IP(), "dump", read, time.Hour, func(_ any, err error) {
				require.NoError(t, err)
				took = w.Now() - at
			})
		})
	})
	require.NoError(t, err)
	return rec, took
}

// slowestWrite returns the longest time that a write took which began in a period and was acknowledged.
func slowestWrite(rec *record.Recording, from, until time.Duration) (slowest time.Duration) {
	for _, op := range rec.History {
		if op.Write && op.Call >= from && op.Call < until && op.Return > 0 {
			slowest = max(slowest, op.Return-op.Call)
		}
	}
	return slowest
}

// A dump reads a database page by page, and its clients wait for the same disk.
func TestDumpSharesTheDisk(t *testing.T) {
	rec, took := dump(t, onClass("replicated", "{type: gp3}"), 40*time.Second, func(*watched) {})
	require.InDelta(t, 65536/3000., took.Seconds(), 1)
	require.Greater(t, slowestWrite(rec, 41*time.Second, 60*time.Second), 15*time.Millisecond)
	require.Less(t, slowestWrite(rec, 65*time.Second, 110*time.Second), 15*time.Millisecond)
	again, _ := dump(t, onClass("replicated", "{type: gp3}"), 40*time.Second, func(*watched) {})
	requireSameTrace(t, rec, again)
}

// A gp2 disk without credits is slow. The trace and the conditions say so.
func TestCreditsRunOut(t *testing.T) {
	rec, took := dump(t, onClass("replicated", "{type: gp2}"), 40*time.Second, func(w *watched) {
		for _, disk := range w.DisksOf(w.Failovers.PrimaryOf(w.setNamed("db")).Sandbox.Pod) {
			w.Disks.Transfer(disk, w.Now()-30*time.Minute, 0, 5_400_000+30*60*100-10_000)
		}
	})
	require.Zero(t, took, "it is not done after 80 s")
	told := matching(rec, func(e *trace.Event) bool { return e.Verb == trace.VerbThrottle })
	require.Len(t, told, 1)
	require.Equal(t, "its I/O credits are used up: 100 operations a second instead of 3000", told[0].Detail)
	require.True(t, rec.Passed())
}

// Raft's writes use the disk of their pod, from goroutines of raft. Such runs are repeatable, too.
func TestRaftOnBoughtDisks(t *testing.T) {
	run := func() *record.Recording {
		s, err := scenarios.Parse("raft.yaml", []byte("for: 60s\n"+onClass("raft", "{type: gp3}")+"- {at: 30s, kill: the primary of db}\n"), fstest.MapFS{})
		require.NoError(t, err)
		rec, err := Run(context.Background(), s, Options{Seed: 4})
		require.NoError(t, err)
		return rec
	}
	rec := run()
	require.Greater(t, rec.Clients[0].Acknowledged, 50)
	requireSameTrace(t, rec, run())
}

// A volume that grows gets the speed of its new size.
func TestGrownVolumesAreFaster(t *testing.T) {
	text := strings.Replace(onClass("plain", "{type: gp2}"), "provisioner:", "allowVolumeExpansion: true, provisioner:", 1)
	s, err := scenarios.Parse("grows.yaml", []byte("for: 90s\n"+text+`- {at: 40s, kubectl: "patch pvc data-db-0 -p '{\"spec\": {\"resources\": {\"requests\": {\"storage\": \"100Gi\"}}}}'"}`+"\n"), fstest.MapFS{})
	require.NoError(t, err)
	var speeds []int64
	_, err = runWith(context.Background(), s, Options{Seed: 3}, func(w *watched) {
		for _, at := range []time.Duration{39 * time.Second, 89 * time.Second} {
			w.Loop.Push(at, func() {
				pod, _ := store.Get[*corev1.Pod](w.Store.View(), "default", "db-0")
				speed, _ := w.Disks.Speed(w.DisksOf(pod)[0])
				speeds = append(speeds, speed.Earns)
			})
		}
	})
	require.NoError(t, err)
	require.Equal(t, []int64{100, 300}, speeds)
}

// A cloud makes a volume from a snapshot at once. The trace says how long it stays slow, and when that ends.
func TestRestoredVolumesAreSlowAtFirst(t *testing.T) {
	runs, err := scenarios.Load("restored-volume-is-slow", scenarios.Choice{})
	require.NoError(t, err)
	rec, err := Run(context.Background(), runs[0], Options{Seed: 3})
	require.NoError(t, err)
	bound := matching(rec, func(e *trace.Event) bool { return e.Reason == "ProvisioningSucceeded" && e.At > 216*time.Second })
	require.Len(t, bound, 1)
	require.Less(t, bound[0].At, 222*time.Second, "8 GiB are not copied first")
	told := matching(rec, func(e *trace.Event) bool { return e.Verb == trace.VerbFetch })
	require.Len(t, told, 2)
	require.Equal(t, trace.ReasonBlocksMissing, told[0].Reason)
	require.Equal(t, trace.ReasonRecovered, told[1].Reason)
	require.InDelta(t, 8*1024/50., (told[1].At - bound[0].At).Seconds(), 1)
}
