package rehearse

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// night is a database whose tables are deleted at 130 min, a CronJob that copies it each hour, and a Job that restores the copy.
type night struct {
	image, runs      string // of the database
	tools            string // the image of the Jobs
	copies, restores string // their scripts
	mounts           string // the claim that both mount at /copies
	more             string // more manifests
}

func (n night) rehearse(t *testing.T) *Report {
	t.Helper()
	return Judge(n.play(t))
}

func (n night) play(t *testing.T) *sim.Recording {
	t.Helper()
	job := func(script string) string {
		return fmt.Sprintf(`{backoffLimit: 0, template: {spec: {restartPolicy: Never, volumes: [{name: copies, persistentVolumeClaim: {claimName: %s}}, {name: scratch, emptyDir: {sizeLimit: 2Gi}}],
      containers: [{name: c, image: %q, command: [bash, -c, %q], volumeMounts: [{name: copies, mountPath: /copies}, {name: scratch, mountPath: /scratch}]}]}}}`, n.mounts, n.tools, script)
	}
	text := `
for: 3h
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{name: a, port: 3306}, {name: b, port: 5432}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copies}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "` + n.image + `", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: copy}, spec: {schedule: "0 * * * *", jobTemplate: {spec: ` + job(n.copies) + `}}}
` + n.more + `
files:
  restore.yaml: [{apiVersion: batch/v1, kind: Job, metadata: {name: restore}, spec: ` + job(n.restores) + `}]
runs: {db: ` + n.runs + `}
clients: [{name: app, writes: db, from: 1m, rate: 0.2}]
drill:
  disaster: {at: 130m, dropTable: the primary of db}
  runbook: {notice: 1m, decide: 1m, copy: [kubectl create -f restore.yaml, kubectl wait job/restore --for=condition=complete --timeout=20m], verify: 1m}
`
	s, err := scenarios.Parse("night.yaml", []byte(text), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}

// A report names the copy that should have been restored, or what has deleted the last one.
func TestWhichCopyWasRestored(t *testing.T) {
	const dump = "mysqldump -h db --all-databases > /copies/$(date +%H).sql"
	clean := `- {apiVersion: batch/v1, kind: CronJob, metadata: {name: clean}, spec: {schedule: "5 2 * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
    volumes: [{name: copies, persistentVolumeClaim: {claimName: copies}}],
    containers: [{name: c, image: busybox, command: [sh, -c, "find /copies -name '*.sql' -delete"], volumeMounts: [{name: copies, mountPath: /copies}]}]}}}}}}`
	for _, c := range []struct{ restores, more, says string }{
		{"mysql -h db < /copies/01.sql", "", "Job restore restores the copy from 3"},
		{"mysql -h db < /copies/01.sql", "", "s: /copies/02.sql on the claim copies"},
		{"mysql -h db < /copies/02.sql", "", ""},
		{"mysql -h db < /copies/02.sql", clean, "CronJob clean deleted the last one, /copies/02.sql on the claim copies"},
	} {
		rec := night{"mysql:8.4", "replicated", "mysql:8.4", dump, c.restores, "copies", c.more}.play(t)
		says := ""
		for _, reason := range whyMissing(rec, 130*time.Minute, nil) {
			says += reason.String() + "\n"
		}
		require.Contains(t, says, c.says)
		require.Equal(t, c.says == "", says == "", says)
	}
}

// mongorestore only inserts: a report says what is assumed of the documents that were written meanwhile.
func TestRestoreBesideNewDocuments(t *testing.T) {
	for drop, assumed := range map[string]bool{"": true, "--drop ": false} {
		r := night{"mongo:7", "replicated", "mongo:7", "mongodump --host db:3306 --archive=/copies/a", "sleep 60; mongorestore " + drop + "--host db:3306 --archive=/copies/a", "copies", ""}
		rec := r.play(t)
		for i := range rec.Events { // as if clients had written again before
			if load, is := rec.Events[i].Data.(trace.Loaded); is && drop == "" {
				load.Merged = true
				rec.Events[i].Data = load
			}
		}
		require.Equal(t, assumed, strings.Contains(strings.Join(Judge(rec).Trust, "\n"), "mongorestore skips such duplicates"))
	}
}

// A report says why a copy was missing or empty, and which tools are not simulated.
func TestWhyDataIsNotBack(t *testing.T) {
	small, large := "replicated", "{process: replicated, data: 3Gi}"
	dump, load := "mysqldump -h db --all-databases > /copies/$(date +%H).sql", "mysql -h db < $(ls -t /copies/*.sql | head -n 1)"
	for name, c := range map[string]struct {
		night
		passes bool
		says   string
	}{
		"a good copy": {night{"mysql:8.4", small, "mysql:8.4", dump, load, "copies", ""}, true, ""},
		"a server that is newer than its tools": {night{"postgres:16.1", small, "postgres:15", "pg_dump -h db shop > /copies/shop.sql", "psql -h db -f /copies/shop.sql shop", "copies", ""}, false,
			"why: CronJob copy made no copy before the disaster. All 2 Jobs failed: pg_dump: error: aborting because of server version mismatch: server version: 16.1; pg_dump version: 15"},
		"a script that hides the error": {night{"postgres:16.1", small, "postgres:15", "pg_dump -h db shop > /copies/shop.sql || echo failed", "psql -h db -f /copies/shop.sql shop", "copies", ""}, false,
			"why: CronJob copy made no copy before the disaster. All 2 Jobs are Complete although their command failed: pg_dump: error: aborting"},
		"a full volume": {night{"mysql:8.4", large, "mysql:8.4", dump, load, "copies", ""}, false,
			"why: CronJob copy made its last copy 69 min 26 s before the disaster. 1 later Job failed: mysqldump: Got errno 28 on write: no space left on device"},
		"a scratch volume that is too small": {night{"mysql:8.4", large, "mysql:8.4", "mysqldump -h db --all-databases > /scratch/a && aws s3 cp /scratch/a s3://a/a", "aws s3 cp s3://a/a - | mysql -h db", "copies", ""}, false,
			`All 2 Jobs failed: the kubelet evicts its pod: Usage of EmptyDir volume "scratch" exceeds the limit "2Gi"`},
		"a host that does not exist": {night{"mysql:8.4", small, "mysql:8.4", "mysqldump -h other --all-databases | gzip > /copies/a.gz", "zcat /copies/a.gz | mysql -h db", "copies", ""}, false,
			"why: Job restore restores nothing: its input is empty"},
		"a tool that is not simulated": {night{"postgres:17", small, "pgbackrest:2", "pgbackrest --stanza=db backup", "pgbackrest --stanza=db restore", "copies", ""}, false,
			"not simulated: Job restore: pgbackrest is not simulated"},
		"an archive of the files": {night{"postgres:17", small, "alpine:3", "tar czf - /copies | aws s3 cp - s3://a/b.tgz", "aws s3 cp s3://a/b.tgz - | tar xz -C /copies", "data-db-0", ""}, false,
			"not simulated: Job restore: copying the files of the database on data-db-0 is not simulated"},
		"clients of a Deployment that is scaled to 0": {night{"postgres:12", small, "postgres:12", "pg_dump -h db shop > /copies/shop.sql", "dropdb -h db shop && createdb -h db shop && psql -h db -f /copies/shop.sql shop", "copies",
			"- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:1'}]}}}}"}, false,
			"why: the client app stays connected although web is scaled to 0: if it stands for these pods, set the key deployment under clients in the scenario"},
	} {
		t.Run(name, func(t *testing.T) {
			r := c.rehearse(t)
			var text strings.Builder
			require.NoError(t, r.Text(&text))
			require.Equal(t, c.passes, r.Passed, text.String())
			require.Contains(t, text.String(), c.says)
			require.Zero(t, r.Loss.Later, "nobody can write to a table that does not exist")
		})
	}
}

// A recovery without a target repeats the whole log, and with it the mistake.
func TestRecoveryRepeatsTheMistake(t *testing.T) {
	r := rehearse(t, "{process: replicated, archive: backups/mysql}, restored: {process: replicated, recoverFrom: backups/mysql}", `
files:
  beside.yaml:
  - {apiVersion: v1, kind: Service, metadata: {name: restored}, spec: {clusterIP: None, selector: {app: restored}, ports: [{port: 3306}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: restored}
    spec:
      serviceName: restored
      selector: {matchLabels: {app: restored}}
      template: {metadata: {labels: {app: restored}}, spec: {containers: [{name: mysql, image: "mysql:8.4", volumeMounts: [{name: data, mountPath: /data}]}]}}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
drill:
  disaster: {at: 5m, dropTable: the primary of mysql}
  runbook:
    notice: 1m
    decide: 2m
    copy: kubectl create -f beside.yaml
    start: kubectl rollout status statefulset/restored --timeout=5m
    switch: |
      kubectl patch service mysql-primary --type=merge -p '{"spec":{"selector":{"app.kubernetes.io/name":null,"app":"restored"}}}'
      kubectl scale statefulset mysql --replicas=0
    verify: 1m
`)
	require.True(t, r.Loss.Everything)
	require.Len(t, r.Why, 1)
	require.Contains(t, r.Why[0], "the log deletes all tables at 300.0")
}

// Velero's warnings say why a drill brings nothing back, though backup and restore are Completed.
func TestVeleroSaysWhy(t *testing.T) {
	for spec, says := range map[string]string{
		"snapshotVolumes: false": "the backup b has no data of the claim files-db-0. Its log says: No volume named other found in pod default/db-0, skipping",
		"defaultVolumesToFsBackup: true, includedResources: [persistentvolumes, persistentvolumeclaims]": "the backup b has no data of the claim files-db-0, so restoring it cannot bring the data back. " +
			"Velero copies files only while it backs up a pod that has mounted them, but its resources do not include pods (includedResources: persistentvolumes, persistentvolumeclaims)",
	} {
		r := restoredByVelero(t, spec)
		require.True(t, r.Loss.Everything)
		require.Equal(t, []string{says}, r.Why)
	}
}

// restoredByVelero restores a database from a backup with this spec.
func restoredByVelero(t *testing.T, spec string) *Report {
	t.Helper()
	s, err := scenarios.Parse("velero.yaml", []byte(`
for: 20m
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: velero}}
- {apiVersion: velero.io/v1, kind: BackupStorageLocation, metadata: {name: default, namespace: velero}, spec: {provider: aws, default: true, objectStorage: {bucket: b}}}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}, annotations: {backup.velero.io/backup-volumes: other}}
      spec: {containers: [{name: db, image: "postgres:17", readinessProbe: {exec: {command: [pg_isready]}}, volumeMounts: [{name: files, mountPath: /data}]}]}
    volumeClaimTemplates: [{metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
files:
  backup.yaml: [{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default], `+spec+`}}]
  restore.yaml: [{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b}}]
runs: {db: replicated}
clients: [{name: app, writes: db, from: 1m, until: 2m}]
steps: [{at: 3m, kubectl: create -f backup.yaml}]
drill:
  disaster: {at: 5m, kubectl: delete sts/db pvc/files-db-0}
  runbook: {notice: 1m, decide: 1m, copy: kubectl create -f restore.yaml, verify: 1m}
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return Judge(rec)
}

// A copy comes back to one member of a database that runs, and that follows another one, which has no data.
func TestRestoreBesideRunningMembers(t *testing.T) {
	r := rehearse(t, "{process: replicated}", `
files:
  copy.yaml:
  - {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: disks, annotations: {snapshot.storage.kubernetes.io/is-default-class: "true"}}, driver: disk.csi.statefulsim, deletionPolicy: Delete}
  - {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: copy}, spec: {source: {persistentVolumeClaimName: data-mysql-0}}}
  claim.yaml:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-mysql-0}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: copy}}}
steps: [{at: 4m, kubectl: create -f copy.yaml}]
drill:
  disaster: {at: 5m, dropTable: the primary of mysql}
  takes: 15m
  runbook:
    notice: 1m
    decide: 1m
    copy: [kubectl delete pvc data-mysql-0 --wait=false, kubectl delete pod mysql-0 --wait=false, kubectl wait pvc/data-mysql-0 --for=delete --timeout=2m, kubectl create -f claim.yaml]
    verify: 1m
`)
	require.True(t, r.Loss.Everything, "%+v", r)
	require.False(t, r.Goals[0].Met, "clients are served, but without the data")
	require.Contains(t, strings.Join(r.Why, "\n"), "with the data of VolumeSnapshot copy, followed mysql-")
}
