package check

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

const (
	aSchedule = `apiVersion: velero.io/v1
kind: Schedule
metadata: {name: nightly, namespace: velero}
spec: {schedule: "0 2 * * *", template: {includedNamespaces: [default]}}
`
	aSnapshot = `apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata: {name: disks}
driver: disk.csi.statefulsim
deletionPolicy: Delete
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: before-upgrade}
spec: {volumeSnapshotClassName: disks, source: {persistentVolumeClaimName: data-mysql-0}}
`
	aDump = `apiVersion: batch/v1
kind: CronJob
metadata: {name: dump}
spec:
  schedule: "0 1 * * *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: "mysql:8.4", env: [{name: MYSQL_PWD, value: change-me}], command: [bash, -c, mysqldump -h mysql --all-databases > /backups/all.sql]}]}}}}
`
)

// copied puts the database of the library through drills, with a copy of its data.
func copied(t *testing.T, runs, copy string) *Card {
	t.Helper()
	mysql, err := os.ReadFile("../../scenarios/manifests/mysql.yaml")
	require.NoError(t, err)
	return card(t, fstest.MapFS{"m.yaml": {Data: append(append(mysql, "\n---\n"...), copy...)}}, "m.yaml", Options{Seed: 1, Runs: []string{"mysql=" + runs}, Drills: []string{restoring}})
}

// A backup by Velero brings the database back, and so does a snapshot of its first volume, from which the replicas copy.
func TestCopiesAreRestored(t *testing.T) {
	heavy.Test(t)
	for copy, by := range map[string]string{aSchedule: "Schedule velero/nightly", aSnapshot: "VolumeSnapshot before-upgrade"} {
		c := copied(t, "replicated", copy)
		require.Equal(t, by, c.Copies[0].By)
		require.Len(t, c.Results, 2)
		r := c.Results[1]
		require.True(t, r.Survived(), "%+v", r)
		require.Zero(t, r.Lost)
		require.Greater(t, r.Services[0].Outage, 5.0, "the volumes were lost")
	}
}

// Two of three Raft members without their volumes are no majority: one snapshot does not bring them back.
func TestOneSnapshotIsNoMajority(t *testing.T) {
	heavy.Test(t)
	r := copied(t, "raft", aSnapshot).Results
	require.False(t, r[len(r)-1].Survived())
	require.True(t, r[len(r)-1].Leaderless)
}

// A dump is named, but no drill restores it. Without any copy, the card says that nothing brings the data back.
func TestCopiesWithoutDrill(t *testing.T) {
	c := copied(t, "replicated", aDump)
	require.Equal(t, "CronJob dump", c.Copies[0].By)
	require.Contains(t, c.Copies[0].Says, "It is meant to copy all data with mysqldump (0 1 * * *), so the backup is up to 24 h old.")
	require.Equal(t, restoring, c.NotRun[0].Drill)
	c = copied(t, "replicated", "")
	require.Contains(t, string(text(t, c, 400)), "mysql  If the volumes are lost, nothing in these files restores the data:")
}

const nothing = "If the volumes are lost, nothing in these files restores the data: "

// What a dump is worth depends on where it lies, what it copies, and whether it runs at all.
func TestWhatADumpIsWorth(t *testing.T) {
	heavy.Test(t)
	volume := func(source string) string {
		return strings.Replace(aDump, "restartPolicy: Never, ", "restartPolicy: Never, volumes: [{name: b, "+source+"}], ", 1)
	}
	mounted := func(job string) string {
		return strings.Replace(job, `image: "mysql:8.4",`, `image: "mysql:8.4", volumeMounts: [{name: b, mountPath: /backups}],`, 1)
	}
	script := strings.Replace(volume("configMap: {name: scripts}"), "command: [bash, -c, mysqldump -h mysql --all-databases > /backups/all.sql]",
		"command: [sh, /backups/run.sh]", 1) + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: scripts}\ndata: {run.sh: mysqldump -h mysql shop | aws s3 cp - s3://dumps/shop.sql}\n"
	claimed := strings.NewReplacer("restartPolicy: Never, ", "restartPolicy: Never, volumes: [{name: b, persistentVolumeClaim: {claimName: backups}}, {name: s, configMap: {name: scripts}}], ",
		`image: "mysql:8.4",`, `image: "mysql:8.4", volumeMounts: [{name: b, mountPath: /backups}, {name: s, mountPath: /scripts}],`,
		"command: [bash, -c, mysqldump -h mysql --all-databases > /backups/all.sql]", "command: [sh, /scripts/run.sh]").Replace(aDump) +
		"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: scripts}\ndata: {run.sh: 'DIR=/backups; mysqldump -h mysql --all-databases > \"$DIR/all.sql\"'}\n"
	for _, c := range []struct{ job, says, last string }{
		{mounted(volume("emptyDir: {}")), "an emptyDir, which is deleted with the Job's pod", nothing + "no backup outlives the volumes."},
		{mounted(volume("persistentVolumeClaim: {claimName: data-mysql-0}")), "one of the database's own volumes", nothing + "no backup outlives the volumes."},
		{mounted(volume("hostPath: {path: /var/dumps}")), "lost with that node", ""},
		{strings.Replace(aDump, "spec:\n", "spec:\n  suspend: true\n", 1), "is suspended", nothing + "no backup outlives the volumes."},
		{strings.Replace(aDump, `image: "mysql:8.4"`, `image: "google/cloud-sdk:slim"`, 1), "It makes no backup: its image google/cloud-sdk:slim has no mysqldump.", nothing + "no backup outlives the volumes."},
		{strings.Replace(aDump, "-h mysql ", "-h old-mysql ", 1), "", nothing + "CronJob dump backs up old-mysql, which does not exist."},
		{aDump, "in the container's filesystem, which is deleted", nothing + "no backup outlives the volumes."},
		{strings.Replace(aDump, "> /backups/all.sql", "> $TARGET/all.sql", 1), "sim cannot tell where the backup is stored.", ""},
		{claimed, "backup is on the claim backups", ""},
		{strings.Replace(claimed, "'DIR=/backups; mysqldump -h mysql --all-databases > \"$DIR/all.sql\"'", `"mysqldump -h mysql --all-databases > /backups/all.sql\n# aws s3 cp /backups/all.sql s3://dumps\n"`, 1), "backup is on the claim backups", ""},
		{strings.Replace(claimed, "DIR=/backups; ", "", 1), "sim cannot tell where the backup is stored.", ""},
		{mounted(script), "the databases that it names with mysqldump (0 1 * * *), so the backup is up to 24 h old. The backup goes to an object store", ""},
	} {
		all := copied(t, "replicated", c.job).Copies
		require.Contains(t, all[0].Says, c.says, c.job)
		if c.last != "" {
			require.Equal(t, c.last, all[len(all)-1].Says)
		} else {
			require.Len(t, all, 1)
		}
	}
}

// A Job that mounts a disk of the database runs only beside it.
func TestDumpTiedToANode(t *testing.T) {
	const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes: [{name: copies, persistentVolumeClaim: {claimName: copies}}]
      containers: [{name: db, image: "postgres:16", volumeMounts: [{name: copies, mountPath: /copies}]}]
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copies}, spec: {accessModes: [MODE], resources: {requests: {storage: 5Gi}}}}
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly}, spec: {schedule: '0 1 * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, volumes: [{name: c, persistentVolumeClaim: {claimName: copies}}],
  containers: [{name: c, image: 'postgres:16', volumeMounts: [{name: c, mountPath: /copies}], command: [sh, -c, 'pg_dumpall -h db-0.db > /copies/all.sql']}]}}}}}}
`
	for mode, tied := range map[string]bool{"ReadWriteOnce": true, "ReadWriteMany": false} {
		base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(strings.Replace(manifest, "MODE", mode, 1))}}, "check", []string{"m.yaml"}, usual(Options{}))
		require.NoError(t, err)
		says := base.copies()[0].Says
		require.Equal(t, tied, strings.Contains(says, "only while its pod runs on the same node as db-0: both mount the claim copies"), says)
		require.Equal(t, !tied, strings.Contains(says, "up to 24 h old"), says)
	}
}

func TestLongestGap(t *testing.T) {
	for schedule, want := range map[string]time.Duration{"0 1 * * *": 24 * time.Hour, "*/30 * * * *": 30 * time.Minute, "0 2 * * 1-5": 72 * time.Hour, "nonsense": 0} {
		require.Equal(t, want, longestGap(schedule), schedule)
	}
}

// Pods may show copies that these files do not make.
func TestCopiesElsewhere(t *testing.T) {
	for says, is := range map[string][2]string{
		"Velero backs up the files of data":      {"metadata: {labels: {app: db}}", "metadata: {labels: {app: db}, annotations: {backup.velero.io/backup-volumes: data}}"},
		"The container nightly may back up":      {"        - {name: exporter, image: \"exporter:1\",", "        - {name: nightly, image: \"example.com/backup:1\","},
		"The pods are configured with an object": {"CONTAINER", `image: "thanosio/thanos:v0.36.0", args: [receive, --objstore.config-file=/etc/s3.yaml]`},
		"Job nightly tells the database":         {"CONTAINER", `image: "cockroachdb/cockroach:v25.1.0"`},
		"nothing in these files restores the":    {"CONTAINER", `image: "mysql:8"`},
	} {
		manifest := strings.Replace(strings.Replace(asking, is[0], is[1], 1), "CONTAINER", `image: "mysql:8"`, 1) +
			`---
{apiVersion: batch/v1, kind: Job, metadata: {name: nightly}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main,
  image: cockroachdb/cockroach, command: [cockroach, sql, -e, "CREATE SCHEDULE daily FOR BACKUP INTO 's3://backups'"]}]}}}}`
		base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, usual(Options{}))
		require.NoError(t, err)
		require.Contains(t, base.copies()[0].Says, says)
	}
}
