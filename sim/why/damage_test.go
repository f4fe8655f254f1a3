package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// While a database lacks its data, the answer never says to make another copy of it, or to wait for the next one.
func TestNoCopyOfNothing(t *testing.T) {
	text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", "pg_dump -h db app | gzip > /copies/$(date +%H%M).sql.gz", `"10 * * * *"`, `"*/5 * * * *"`, "storage: 1Gi", "storage: 50Gi",
		"STEPS", "{at: 908s, kill: db-0}, {at: 16m, dropTable: db-0}").Replace(copied)
	rec := playWith(t, text, nil)
	for _, f := range cure.Prove(t.Context(), rec, seconds(17*60), why.At(rec, seconds(17*60))) {
		require.Contains(t, f.Cure[0].Line(), `kubectl patch cronjob dump -p '{"spec":{"suspend":true}}'   # right away: its next Job, at 1200 s, copies db without its data`, f.Object)
		require.NotContains(t, strings.Join(why.Lines(f.Cure), "\n"), "kubectl create job")
		require.NotContains(t, strings.Join(why.Lines(f.Cure), "\n"), "# wait")
		if f.Object == "CronJob dump" {
			require.Equal(t, "a Job succeeds after db has its data back", f.Until)
			return
		}
	}
	t.Fatal("nothing is said of the CronJob")
}

// A CronJob that has been failing since before the loss copies nothing next time, either: its own trouble is to be cured after the restore.
func TestCopiesThatFailedBefore(t *testing.T) {
	text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", "set -e; pg_dump -h db-ro app > /copies/$(date +%H%M).sql", `"10 * * * *"`, `"*/5 * * * *"`, "storage: 1Gi", "storage: 50Gi",
		"manifests:\n", "manifests:\n- {apiVersion: v1, kind: Service, metadata: {name: db-ro}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}\n",
		"STEPS", "{at: 7m, kubectl: delete service db-ro}, {at: 16m, dropTable: db-0}").Replace(copied)
	rec := playWith(t, text, nil)
	all := ""
	for _, f := range cure.Prove(t.Context(), rec, seconds(17*60), why.At(rec, seconds(17*60))) {
		all += f.Object + "\n" + strings.Join(why.Lines(f.Cure), "\n") + "\n"
	}
	require.NotContains(t, all, "without its data")
	require.Contains(t, all, "CronJob dump\n# restore db first   # then fix this too\n")
	require.Contains(t, all, "pg_dump -h db app")
}

// Writes that wait for a dump are put down to it, whoever is asked about.
func TestDumpsThatLock(t *testing.T) {
	text := strings.NewReplacer("postgres:16", "mysql:8.4", "postgres:IMAGE", "mysql:8.4", "SPEC", "", "LIMIT", "", "SCRIPT", "mysqldump -h db app > /copies/app.sql", "storage: 1Gi", "storage: 50Gi",
		"storage: 9Gi", "storage: 50Gi", "data: 4Gi", "data: 20Gi", "steps: [STEPS]", "expect: [{name: quick, always: client.app.maxOutageSeconds < 40.0}, {name: short, finally: client.app.maxOutageSeconds < 40.0}]").Replace(copied)
	rec := playWith(t, text, nil)
	for _, name := range []string{"db", "cronjob/dump"} {
		about, err := why.Named(rec, seconds(650), name)
		require.NoError(t, err)
		found := cure.Prove(t.Context(), rec, seconds(650), why.Of(rec, seconds(650), about))
		requireFinding(t, found, expected{"StatefulSet db", "takes no writes", "A dump of CronJob dump has locked the tables of db", "the dump is complete", "", "mysqldump --single-transaction -h db"})
		require.Contains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "# wait   # tried: db serves its clients")
	}

	require.Empty(t, why.At(rec, rec.Virtual))
	require.Regexp(t, `^"quick" failed at 6\d\d\S* s: --at 6\d\ds shows .*\nclient app got no answer from 60\d\S* s to \d+\S* s: --at 640s shows`, strings.Join(why.Earlier(rec), "\n"))
}

// The log that an archive does not take is told before it fills the volume, and the damage that it did then outlasts its cause.
func TestLogThatNobodyArchives(t *testing.T) {
	text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", "true", "storage: 9Gi", "storage: 5Gi", "data: 4Gi", "data: 4Gi, archive: dumps/log, archiveTimeout: 10s",
		"STEPS", "{at: 2m, name: denied, for: 15m, objectStore: {fault: denied, bucket: dumps}}").Replace(copied)
	rec := playWith(t, text, nil)
	requireFinding(t, why.At(rec, seconds(300)), expected{"StatefulSet db", "archives nothing", "cannot be recovered to any later point in time", "its volume is full, in about 8 min", "the step denied", "renew the archive's credentials"})

	require.Contains(t, why.At(rec, seconds(900))[0].Cure[0].Line(), "lets the database start; also renew the archive's credentials", "the short report shows the first cure alone")
	found := cure.Prove(t.Context(), rec, seconds(900), why.At(rec, seconds(900)))
	requireFinding(t, found, expected{"Pod db-0", "", "failing since 12", "", "the step denied", `"storage":"10Gi"`})

	found = cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"Pod db-0", "", "That failure is over, but the pending segments have filled the volume", "", "the step denied", "the database then archives the segments"})
	require.NotContains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "gains time")
}

// A member that still starts is in no deadlock, and a database has a leader once enough of them have started.
func TestMembersThatStart(t *testing.T) {
	rec := setting{raft: true, class: "-", steps: `{at: 60s, name: large, slowStart: {target: the pods of web, by: 10m}}, {at: 61s, kubectl: delete pod web-0 web-1 web-2 --wait=false}`}.run(t)
	found := why.At(rec, seconds(150))
	require.NotContains(t, strings.Join(said(found), "\n"), "deadlock")
	requireFinding(t, found, expected{"Pod web-0", "Running, not Ready", "", "its process has started", "the step large", ""})
	requireFinding(t, found, expected{"StatefulSet web", "no leader", "0 of 3 members running", "enough of its members have started", "", ""})
}

// An upgrade of the nodes takes the second member while the first still starts. Before that a budget is offered, and waiting has its price; afterwards a note says what was missing.
func TestDrainsWithoutABudget(t *testing.T) {
	s := setting{process: "{process: raft, leaves: false}", class: "-", length: "500s", more: "clients: [{name: app, writes: web, from: 30s}]",
		steps: `{at: 60s, slowStart: {target: the pods of web, by: 4m}}, {at: 61s, name: upgrade, replaceNodes: every node}`}
	rec := s.run(t)
	at := slices.IndexFunc(rec.Events, func(e sim.Event) bool { return e.Kind == "Pod" && e.Verb == "delete" })
	look := rec.Events[at].At + seconds(45)
	f := cure.Prove(t.Context(), rec, look, why.At(rec, look))[0]
	require.Contains(t, f.Cure[0].Line(), "kubectl apply -f web-budget.yaml   # tried: web-")
	require.Regexp(t, `# wait   # tried: .* but clients get no answer for 4 min`, strings.Join(why.Lines(f.Cure), "\n"))

	notes := strings.Join(why.Unprotected(rec, nil), "\n")
	require.Regexp(t, `the drain of node-\w+ evicted web-\d while web-\d was not Ready, so web had no majority\. No PodDisruptionBudget selects these pods`, notes)
	s.more = budget("maxUnavailable: 1") + "\n" + s.more
	require.Empty(t, why.Unprotected(s.run(t), nil))
}

// A pod keeps the priority that it was created with: a new default class sets new pods above old ones of the same set.
func TestEvictedByTheirOwnKind(t *testing.T) {
	f := proved(t, setting{cluster: `node: {cpu: "2"}`, container: `resources: {requests: {cpu: 1500m}}`, steps: `{at: 60s, name: newcomer, kubectl: apply -f again.yaml}`,
		file: `{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: medium}, value: 100, globalDefault: true}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: new}, spec: {serviceName: new, selector: {matchLabels: {app: new}}, template: {metadata: {labels: {app: new}},
 spec: {containers: [{name: new, image: "new:1", resources: {requests: {cpu: 1500m}}}]}}}}`}, "Pod web-0")
	require.Regexp(t, `evicted web-0, which had priority 0, to make room for \w+-\d, which has 100\. A pod keeps the priority .* from PriorityClass medium, which became the default at 60 s\.`, f.Rule)
	require.Contains(t, strings.Join(why.Lines(f.Cure), "\n"), "kubectl scale statefulset new --replicas=0   # tried: web-0 is Ready")
}

// Without a readinessProbe an update goes on past a pod that crashes. What a step of the scenario does to a pod by its name, no other template ends.
func TestUpdatesThatNothingStops(t *testing.T) {
	text := strings.Replace(setting{steps: `{at: 60s, name: new, kubectl: set image statefulset/web web=web:2}, {name: bad-2, when: 'now > 60.0 && pod["web-2"].terminating', crashLoop: web-2},
 {name: bad-1, when: 'now > 60.0 && pod["web-1"].terminating', crashLoop: web-1}`}.yaml(), "readinessProbe: {exec: {command: [ready]}, periodSeconds: 1}", "", 1)
	rec := playWith(t, text, nil)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	at := slices.IndexFunc(found, func(f why.Finding) bool { return f.Object == "StatefulSet web" })
	require.Contains(t, strings.Join(found[at].Details, "\n"), "the update did not stop at web-2: without a readinessProbe a container is Ready as soon as it runs")
	require.Contains(t, strings.Join(why.Lines(found[0].Cure), "\n"), "if the new template makes the container exit; not tried: the step bad-1 (crashLoop: web-1) applies to any template")
}

// A claim that was deleted comes back with the data of its snapshot, whether its pod waits for it or its set is scaled to 0.
func TestSnapshotsOfDeletedClaims(t *testing.T) {
	for replicas, object := range map[string]string{"1": "Pod db-0", "0": "Service db"} {
		text := strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", "true", "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}}]", "",
			"containers: [{name: db,", "volumes: [{name: data, persistentVolumeClaim: {claimName: own}}], containers: [{name: db,",
			"runs:", "- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: own}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}}\nruns:",
			"STEPS", "{at: 2m, kubectl: apply -f snapshot.yaml}, {at: 10m, kubectl: scale sts/db --replicas=0}, {at: 11m, name: mistake, kubectl: delete pvc own}, {at: 12m, kubectl: scale sts/db --replicas="+replicas+"}").Replace(copied)
		rec := playWith(t, text, map[string]string{"snapshot.yaml": `{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: daily}, driver: disk.csi.statefulsim, deletionPolicy: Delete}
---
{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: monday}, spec: {volumeSnapshotClassName: daily, source: {persistentVolumeClaimName: own}}}`})
		found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
		require.Equal(t, object, found[0].Object, said(found))
		require.Contains(t, found[0].Cure[0].Line(), "kubectl apply -f own.yaml")
		require.Contains(t, found[0].Cure[0].Line(), "# tried: db")
		require.Contains(t, found[0].Cure[0].Line(), "restored from snapshot monday")
	}
}
