package rehearse

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// rehearse runs a drill on a database with a writer and a reader.
func rehearse(t *testing.T, process, text string) *Report {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(`
for: 20m
manifests: [manifests/mysql.yaml]
runs: {mysql: `+process+`}
clients: [{name: writer, writes: mysql-primary, from: 60s}, {name: reader, reads: mysql-primary, from: 60s}]
`+text), os.DirFS("../../scenarios"))
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return Judge(rec)
}

func minutes(n float64) Seconds { return Seconds(n * float64(time.Minute)) }

// One volume is lost. The replicas have the data, so nothing is lost, and clients hardly notice. People take most of the time.
func TestReplicasBringTheDataBack(t *testing.T) {
	r := rehearse(t, scenarios.Replicated, `
drill:
  disaster: {at: 5m, kubectl: delete pvc data-mysql-0 --wait=false}
  loses: 0s
  takes: 15m
  runbook:
    notice: 1m
    decide: 2m
    provision: kubectl delete pod mysql-0
    start: kubectl rollout status statefulset/mysql --timeout=5m
    verify: 5m
`)
	require.True(t, r.Passed, "%+v", r)
	require.Equal(t, minutes(5), r.At)
	require.Zero(t, r.Loss.Writes)
	require.Greater(t, r.Loss.Of, 200)
	require.Equal(t, []string{"notice", "decide", "provision", "start", "verify"}, names(r))
	require.InDelta(t, time.Minute, time.Duration(r.Phases[0].Took), 10)
	require.InDelta(t, 8*time.Minute+20*time.Second, time.Duration(r.Took), float64(20*time.Second))
}

// All claims are deleted. The set starts again with empty volumes: its status is fine, but the data is gone.
func TestNothingBringsTheDataBack(t *testing.T) {
	r := rehearse(t, scenarios.Raft, `
drill:
  disaster: {at: 5m, kubectl: delete pvc --all --wait=false}
  runbook:
    notice: 1m
    decide: 1m
    provision: kubectl delete pod mysql-0 mysql-1 mysql-2
    start: kubectl rollout status statefulset/mysql --timeout=5m
    verify: 1m
`)
	require.True(t, r.Recovered, "%+v", r)
	require.True(t, r.Loss.Everything)
	require.Greater(t, r.Loss.Later, 50, "clients wrote until the pods were deleted")
	require.False(t, r.Passed)
	require.Contains(t, r.Reasons(), "the data was not recovered")
}

// The only disk is lost. The process still runs and has its files open, and afterwards it cannot start, but neither brings any data back.
func TestTheOnlyDiskIsLost(t *testing.T) {
	for _, runbook := range []string{"{notice: 1m, decide: 1m}", "{notice: 1m, decide: 1m, start: kubectl scale statefulset/mysql --replicas=0}"} {
		r := rehearse(t, scenarios.Replicated, `
steps: [{at: 4m, kubectl: scale statefulset/mysql --replicas=1}]
drill:
  disaster: {at: 10m, disk: {target: mysql-0, fault: lost}}
  loses: 15m
  runbook: `+runbook)
		require.True(t, r.Loss.Everything, "%+v", r.Loss)
		require.InDelta(t, 180, r.Loss.OnDisk, 10, "the claims of the pods that were scaled away have what was written until then")
		require.False(t, r.Goals[0].Met, "all data is lost, even if it was younger than the goal")
		require.False(t, r.Passed)
	}
}

// Nobody starts the database again after the disaster. The data is on its disks, but no client can have it.
func TestNobodyServesTheData(t *testing.T) {
	r := rehearse(t, scenarios.Replicated, `
drill:
  disaster: {at: 5m, kubectl: scale statefulset/mysql --replicas=0}
  loses: 15m
  runbook: {notice: 1m, decide: 1m}
`)
	require.True(t, r.Loss.Everything)
	require.Equal(t, r.Loss.Of, r.Loss.OnDisk)
	require.Contains(t, r.Loss.String(), "are still on a disk, but no member of the database serves them")
	require.False(t, r.Goals[0].Met)
}

// kubectl only says that it waited in vain for a Job. The report adds the error of the Job's container.
func TestErrorOfAJob(t *testing.T) {
	r := rehearse(t, scenarios.Replicated, `
files:
  restore.yaml:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: restore}
    spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: load, image: "mysql:8.4", command: [sh, -c, "mysql -h mysql-primary < /tmp/no.sql"]}]}}}
drill:
  disaster: {at: 5m, dropTable: the primary of mysql}
  runbook:
    notice: 1m
    decide: 1m
    copy: |
      kubectl create -f restore.yaml
      kubectl wait job/restore --for=condition=complete --timeout=2m
`)
	require.Equal(t, "error: timed out waiting for the condition on jobs/restore", r.Failure.Error)
	require.Regexp(t, "^container restore-[a-z0-9]{5}/load: .*/tmp/no.sql", r.Failure.Container)
}

// A runbook ends at the first line that fails. The report names it, and the lines after it.
func TestRunbookFails(t *testing.T) {
	r := rehearse(t, scenarios.Replicated, `
drill:
  disaster: {at: 5m, kill: mysql-0}
  takes: 1h
  runbook:
    notice: 1m
    decide: 1m
    start:
      - kubectl wait pod/mysql-0 --for=condition=Gone --timeout=30s
      - kubectl get pods
    verify: 1m
`)
	require.False(t, r.Passed)
	require.Equal(t, &Failure{
		Line:       Line{At: "test.yaml:14:9", Does: "kubectl wait pod/mysql-0 --for=condition=Gone --timeout=30s"},
		Error:      "error: timed out waiting for the condition on pods/mysql-0",
		NotReached: []Line{{"test.yaml:15:9", "kubectl get pods"}, {"test.yaml:16:13", "people need 60 s to verify"}},
	}, r.Failure)
	require.Equal(t, []string{"notice", "decide"}, names(r))

	r = rehearse(t, scenarios.Replicated, "drill: {disaster: {at: 15m, kill: mysql-0}, runbook: {notice: 4m, decide: 4m}}")
	require.Contains(t, r.Failure.Error, "the step had not finished when the run ended")
	require.Equal(t, "people need 4 min to decide", r.Failure.Does)
}

// The copy is restored into a set of its own, and the Service then leads clients there. What counts is the data that they find.
func TestRestoredBeside(t *testing.T) {
	r := rehearse(t, "replicated, restored: replicated", `
files:
  nightly.yaml:
  - {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: snapshots}, driver: disk.csi.statefulsim, deletionPolicy: Retain}
  - {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: nightly}, spec: {volumeSnapshotClassName: snapshots, source: {persistentVolumeClaimName: data-mysql-0}}}
  beside.yaml:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data-restored-0}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: nightly}}
  - {apiVersion: v1, kind: Service, metadata: {name: restored}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: restored}, ports: [{port: 3306}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: restored}
    spec:
      serviceName: restored
      selector: {matchLabels: {app: restored}}
      template:
        metadata: {labels: {app: restored}}
        spec: {containers: [{name: mysql, image: "mysql:8.4", ports: [{name: mysql, containerPort: 3306}], readinessProbe: {tcpSocket: {port: 3306}}, volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
steps: [{at: 3m, kubectl: apply -f nightly.yaml}]
drill:
  disaster: {at: 5m, dropTable: {target: the primary of mysql, table: k3}}
  runbook:
    notice: 1m
    decide: 1m
    copy: kubectl create -f beside.yaml
    start: kubectl rollout status statefulset/restored --timeout=10m
    switch: |
      kubectl patch service mysql-primary --type=merge -p '{"spec":{"selector":{"app.kubernetes.io/name":null,"app":"restored"}}}'
      # connections that are open stay where they are
      kubectl scale statefulset mysql --replicas=0
    verify: 5m
`)
	require.True(t, r.Passed, "%+v", r)
	require.InDelta(t, 2*time.Minute, time.Duration(r.Loss.Span), float64(4*time.Second))
	require.InDelta(t, 110, r.Loss.Later, 20, "what was written to the other tables of the old set until the switch")
}

// The manual's example can be copied: it is complete, and its restore meets the goals. So do its other disasters strike.
func TestExampleOfTheManual(t *testing.T) {
	page, err := os.ReadFile("../../docs/backups.md")
	require.NoError(t, err)
	_, example, found := strings.Cut(string(page), "```yaml drill\n")
	require.True(t, found)
	example, rest, _ := strings.Cut(example, "```\n")
	for i, disaster := range regexp.MustCompile("(?m)^\\| `(\\{at: .*\\})` \\|").FindAllStringSubmatch(rest, -1) {
		text := strings.Replace(example, "{at: 50m, dropTable: the primary of shop}", disaster[1], 1)
		s, err := scenarios.Parse("drill.yaml", []byte(text), os.DirFS(t.TempDir()))
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		r := Judge(rec)
		require.True(t, r.Struck, disaster[1])
		require.True(t, i > 0 || r.Passed, "%s: %+v", disaster[1], r)
	}
}

func names(r *Report) (all []string) {
	for _, p := range r.Phases {
		all = append(all, p.Name)
	}
	return all
}

func write(at int, value string) invariants.Operation {
	return invariants.Operation{Key: "k", Value: value, Write: true, Return: time.Duration(at)}
}

// The recovery point is the newest write that is back together with all before it, even if later ones are back too.
func TestRecoveryPoint(t *testing.T) {
	history := []invariants.Operation{write(10, "a"), write(40, "d"), write(20, "b"), write(30, "c"), write(60, "e"), {Key: "k", Value: "f", Write: true, Outcome: invariants.Unknown}}
	lost := func(all ...int) *sim.Recording {
		rec := &sim.Recording{History: history}
		for _, i := range all {
			rec.Lost = append(rec.Lost, sim.LostWrite{Key: "k", Value: history[i].Value, At: history[i].Return})
		}
		return rec
	}
	require.Equal(t, Loss{Known: true, Point: 50, Of: 4}, lossAt(lost(), 50))
	require.Equal(t, Loss{Known: true, Writes: 1, Point: 20, Span: 30, Of: 4, Later: 1}, lossAt(lost(3, 4), 50))
	require.Equal(t, Loss{Known: true, Writes: 1, Span: 50, Of: 4}, lossAt(lost(0), 50))
	require.Equal(t, Loss{Known: true, Writes: 4, Span: 50, Of: 4, Everything: true}, lossAt(lost(0, 1, 2, 3), 50))
	require.False(t, lossAt(&sim.Recording{}, 50).Known)
}

// Data that comes back but was never written there belongs to somebody else. Deleted data can come back, too.
func TestWrongData(t *testing.T) {
	rec := &sim.Recording{Scenario: &scenarios.Scenario{Clients: []scenarios.Client{{Name: "app"}}}, History: []invariants.Operation{write(10, "mine")}}
	read := func(at int, value string) {
		rec.History = append(rec.History, invariants.Operation{Key: "k", Value: value, Call: time.Duration(at) * time.Second, Return: time.Duration(at) * time.Second})
	}
	read(20, "mine")
	read(21, "")
	read(5, "before the disaster")
	require.Empty(t, wrongData(rec, 10*time.Second))
	read(9, "")
	require.Equal(t, []string{"client app read k=mine at 20 s, which had been deleted"}, wrongData(rec, 10*time.Second))
	rec.History = rec.History[:len(rec.History)-1]
	read(30, "theirs")
	read(31, "theirs")
	require.Equal(t, []string{"client app read k=theirs at 30 s, which no client had written there"}, wrongData(rec, 10*time.Second))
	for _, value := range strings.Split("abcdefg", "") {
		read(40, value)
	}
	require.Len(t, wrongData(rec, 0), 6)
}

// With a runbook, clients are served again when the last outage that began before its end is over; without one, when the longest is over.
func TestServedAgain(t *testing.T) {
	rec := &sim.Recording{Scenario: &scenarios.Scenario{Clients: make([]scenarios.Client, 1)}}
	const s = time.Second
	var last time.Duration
	for _, q := range []struct {
		at int
		of invariants.Outcome
	}{{5, 0}, {8, 1}, {10, 0}, {20, 1}, {30, 0}, {40, 2}, {70, 0}, {80, 1}, {81, 0}} {
		rec.Requests = append(rec.Requests, sim.Request{From: last + s, Until: time.Duration(q.at) * s, Outcome: q.of})
		last = time.Duration(q.at) * s
	}
	for _, c := range []struct{ disaster, ended, served time.Duration }{{15, 25, 30}, {15, 35, 70}, {15, 72, 81}, {15, 15, 70}, {90, 95, 90}} {
		require.Equal(t, c.served*s, measure.Of(rec).ServedAgain(c.disaster*s, c.ended*s), "%+v", c)
	}
	rec.Requests = append(rec.Requests, sim.Request{From: 82 * s, Until: 90 * s, Outcome: invariants.Failed})
	r := new(Report)
	r.noteDown(rec, measure.Of(rec), 15*s)
	require.Len(t, r.Unserved, 1)
}

func TestReports(t *testing.T) {
	r := &Report{Scenario: "shop, trap", Seed: 3, Disaster: []string{"kubectl delete pvc --all"}, Struck: true, At: minutes(30),
		Loss:    Loss{Known: true, Writes: 1200, Span: minutes(12.5), Of: 2000, Later: 1},
		Wrong:   []string{"client app read k=x at 30 s, which no client had written there"},
		Phases:  []Phase{{"notice", minutes(5), true}, {"copy", minutes(40), false}},
		Failure: &Failure{Line: Line{"restore.yaml:4:3", "kubectl apply -f a_b.yaml"}, Error: "error: no", NotReached: []Line{{"restore.yaml:5:3", "kubectl get pods"}}},
		Goals:   []Goal{{"loses", 0, false}, {"takes", minutes(60), false}}}
	var text, markdown strings.Builder
	require.NoError(t, r.Text(&text))
	require.Equal(t, `Rehearsal shop, trap, seed 3
FAIL  the runbook cannot be completed; clients read wrong data; data-loss goal missed (zero); recovery-time goal missed (at most 60 min)

Disaster
  at 1800 s: kubectl delete pvc --all

Data
  the last 12 min 30 s are lost: 1,200 of 2,000 acknowledged writes; 1 write that was acknowledged after the disaster is lost too
  wrong: client app read k=x at 30 s, which no client had written there

Time
  notice                   5 min  assumed
  copy                    40 min
  not recovered

The runbook fails at restore.yaml:4:3
  $ kubectl apply -f a_b.yaml
  error: no
  not reached: kubectl get pods
`, text.String())
	require.NoError(t, r.Markdown(&markdown))
	require.Contains(t, markdown.String(), "| notice (assumed) | 5 min |\n")
	require.Contains(t, markdown.String(), `kubectl apply -f a\_b.yaml`)
	data, err := json.Marshal(r)
	require.NoError(t, err)
	again := new(Report)
	require.NoError(t, json.Unmarshal(data, again))
	require.Equal(t, r, again)
}
