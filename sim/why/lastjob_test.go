package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// copied is a database that a CronJob copies at 10:00, after IMAGE, ROOM, LIMIT and SCRIPT, and STEPS.
const copied = `
for: 20m
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: grows}, provisioner: disk.csi.statefulsim, allowVolumeExpansion: true}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: copies}, spec: {storageClassName: grows, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "postgres:16", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}}]
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: dump}
  spec: {schedule: "10 * * * *", jobTemplate: {spec: {SPEC backoffLimit: 0, template: {spec: {restartPolicy: Never, volumes: [{name: copies, persistentVolumeClaim: {claimName: copies}}],
    containers: [{name: c, image: "postgres:IMAGE", LIMIT command: [sh, -c, "SCRIPT"], volumeMounts: [{name: copies, mountPath: /copies}]}]}}}}}
runs: {db: {process: replicated, data: 4Gi}}
clients: [{name: app, writes: db, from: 1m, rate: 0.2}]
steps: [STEPS]
`

const (
	toStore  = "pg_dump -h db app | aws s3 cp - s3://dumps/app.sql"
	toStore2 = "pg_dumpall -h db > /tmp/all.sql && aws s3 cp /tmp/all.sql s3://dumps/all.sql"
	restore  = `{apiVersion: batch/v1, kind: Job, metadata: {name: restore}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: r, image: "postgres:16",
 command: [sh, -c, "aws s3 cp s3://dumps/app.sql - | psql -h db app"]}]}}}}`
)

// A Job that has failed for good, or is Complete although its command failed, is explained with its last error, and a cure lets another one do the work.
func TestJobsThatDidNotDoTheirWork(t *testing.T) {
	for name, c := range map[string]struct {
		spec, image, limit, script, steps string
		about                             string // what is asked about
		want                              expected
	}{
		"the kubelet evicts it": {limit: "resources: {limits: {ephemeral-storage: 1Gi}},", script: toStore2, about: "cronjob/dump", want: expected{
			"CronJob dump", "failing", "exceeds the total limit of containers 1Gi", "", "", `"limits":{"ephemeral-storage":"4Gi"}`}},
		"its tools are older than the server": {image: "15", script: toStore2, about: "dump", want: expected{
			"CronJob dump", "failing", "server version mismatch", "", "", `"image":"postgres:16"`}},
		"its claim is full": {script: "set -e; pg_dump -h db app > /copies/app.sql", about: "dump", want: expected{
			"CronJob dump", "failing", "no space left on device", "", "", `kubectl patch pvc copies -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}' && kubectl wait pv `}},
		"nobody has created its directory": {script: "pg_dump -h db app > /tmp/new/$(date +%F).sql", about: "dump", want: expected{
			"CronJob dump", "failing", "/tmp/new/2000-01-01.sql: no such directory", "", "", `"mkdir -p /tmp/new\npg_dump -h db app > /tmp/new/$(date`}},
		"its script hides the error": {script: "pg_dump -h db-replicas app | gzip > /copies/app.sql.gz", about: "dump", want: expected{
			"CronJob dump", "Complete, but did not work", "With set -eo pipefail", "", "", "pg_dump -h db app"}},
		"the credentials have expired": {script: toStore, steps: "{name: denied, at: 5m, objectStore: denied}", about: "dump", want: expected{
			"CronJob dump", "failing", "AccessDenied", "", "the step denied", "once the credentials are renewed"}},
		"the database was away": {script: "set -eo pipefail; " + toStore, steps: "{at: 9m, kubectl: scale sts/db --replicas=0}, {at: 12m, kubectl: scale sts/db --replicas=1}", about: "dump", want: expected{
			"CronJob dump", "failing", "", "a later Job succeeds", "", "kubectl create job dump-now --from=cronjob/dump   # tried: a Job of dump is complete"}},
		"it was over before it found a node": {spec: "activeDeadlineSeconds: 300, ", limit: "resources: {requests: {cpu: 99}},", script: toStore, about: "dump", want: expected{
			"CronJob dump", "failing", "exceeded its deadline. Its pod was Pending until then", "", "", "kubectl patch cronjob dump --type=json"}},
		"it restores tables that exist": {script: toStore, steps: "{at: 15m, kubectl: create -f restore.yaml}", about: "job/restore", want: expected{
			"Job restore", "Complete, but did not work", "relation already exists", "", "", `psql -h db app -c "DROP SCHEMA public CASCADE; CREATE SCHEMA public"`}},
	} {
		t.Run(name, func(t *testing.T) {
			if c.image == "" {
				c.image = "16"
			}
			rec := playWith(t, strings.NewReplacer("SPEC", c.spec, "IMAGE", c.image, "LIMIT", c.limit, "SCRIPT", c.script, "STEPS", c.steps).Replace(copied), map[string]string{"restore.yaml": restore})
			about, err := why.Named(rec, rec.Virtual, c.about)
			require.NoError(t, err)
			found := cure.Prove(t.Context(), rec, rec.Virtual, why.Of(rec, rec.Virtual, about))
			require.Len(t, found, 1, said(found))
			requireFinding(t, found, c.want)
			require.True(t, slices.ContainsFunc(found[0].Cure, func(c why.Cure) bool { return c.Tried || strings.Contains(c.Note, "so not tried") }), why.Lines(found[0].Cure))
		})
	}
}

func TestAMissingDirectoryMayLackItsVolume(t *testing.T) {
	for dir, want := range map[string]string{"/copies/new": "create the directory /copies/new on the volume", "/copies2": "mount a volume at /copies2"} {
		rec := playWith(t, strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", "pg_dump -h db app > "+dir+"/app.sql", "STEPS", "").Replace(copied), nil)
		found := why.At(rec, rec.Virtual)
		require.Len(t, found, 1)
		require.Contains(t, strings.Join(why.Lines(found[0].Cure), "\n"), want)
	}
}

// Nobody is told of a failure that a later Job has made up for, or of a CronJob that is suspended.
func TestJobsThatAreOver(t *testing.T) {
	for name, steps := range map[string]string{
		"a later Job has succeeded": "{at: 9m, for: 4m, objectStore: denied}, {at: 15m, kubectl: create job by-hand --from=cronjob/dump}",
		"the CronJob is suspended":  `{at: 9m, for: 4m, objectStore: denied}, {at: 15m, kubectl: "patch cronjob dump -p '{spec: {suspend: true}}'"}`,
	} {
		t.Run(name, func(t *testing.T) {
			rec := playWith(t, strings.NewReplacer("SPEC", "", "IMAGE", "16", "LIMIT", "", "SCRIPT", toStore, "STEPS", steps).Replace(copied), nil)
			require.Len(t, why.At(rec, seconds(14*60)), 1)
			require.Empty(t, why.At(rec, rec.Virtual))
		})
	}
}
