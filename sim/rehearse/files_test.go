package rehearse

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/jobs"
)

// nightly is a Job with a script, which has the Secret keys at /keys, a share at /nas and the claim b at /b.
func nightly(image, script string) string {
	return `- {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {password: pw, ca.pem: x}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: nas}, spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteMany], storageClassName: nas, nfs: {server: nas, path: /a}}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: nas}, spec: {accessModes: [ReadWriteMany], storageClassName: nas, resources: {requests: {storage: 5Gi}}}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: nightly-backup}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never,
    volumes: [{name: k, secret: {secretName: keys}}, {name: nas, persistentVolumeClaim: {claimName: nas}}, {name: b, persistentVolumeClaim: {claimName: b}}],
    containers: [{name: c, image: "` + image + `", command: [bash, -ec, 'sleep 130; ` + script + `'],
      volumeMounts: [{name: k, mountPath: /keys}, {name: nas, mountPath: /nas}, {name: b, mountPath: /b}]}]}}}}`
}

// checkNightly runs each script, and looks whether its Job ends well, and what it says.
func checkNightly(t *testing.T, of access, image string, completes bool, says map[string]string) {
	for script, want := range says {
		t.Run(script, func(t *testing.T) {
			of.more, of.dump = nightly(image, script), "true"
			rec, said := of.play(t), ""
			for i := range rec.Events {
				if e := &rec.Events[i]; jobs.Name(e.Name) == "nightly-backup" {
					said += e.Detail + "\n"
				}
			}
			require.Contains(t, said, want)
			require.Equal(t, completes, jobs.In(rec.Events)[0].End == jobs.Complete, said)
		})
	}
}

func TestPasswordFromAFile(t *testing.T) {
	const dump, assumed = " pg_dump -h db -U postgres shop > /b/x", "is assumed to have the right user and password"
	checkNightly(t, access{env: "{name: POSTGRES_PASSWORD, value: pw}"}, "postgres:16", true, map[string]string{
		`PGPASSWORD="${PGPASSWORD:-$(< /keys/password)}"` + dump:         assumed,
		`export PGPASSWORD=$(tr -d x < /keys/password);` + dump:          assumed,
		`read -r PGPASSWORD < /keys/password; export PGPASSWORD;` + dump: assumed,
	})
}

func TestDirectoriesOfAShare(t *testing.T) {
	const assumed = "the directory /nas/pg is assumed to exist on the share of the PersistentVolume nas"
	checkNightly(t, access{}, "postgres:16", true, map[string]string{
		"pg_dump -h db shop > /nas/pg/x": assumed, "pg_dump -h db shop -f /nas/pg/x": assumed, "cd /nas/pg; pg_dump -h db shop > x": assumed})
	checkNightly(t, access{}, "postgres:16", false, map[string]string{
		"pg_dump -h db shop > /b/pg/x": "no such directory", "pg_dump -h db shop > /nas/$(date +%F)/x": "no such directory"})
}

func TestUnboundVariables(t *testing.T) {
	const dump = "; pg_dump -h db shop > /b/x"
	checkNightly(t, access{}, "postgres:16", false, map[string]string{"set -u; echo $DEBUG" + dump: "DEBUG: unbound variable", "set -u; echo $own" + dump: "own: unbound variable"})
	checkNightly(t, access{}, "postgres:16", true, map[string]string{
		"set -u; echo $PGDATA $HOSTNAME ${DEBUG:-}" + dump: "", "set -u; . /etc/env.sh; echo $DEBUG" + dump: "DEBUG is assumed to be set"})
	checkAccess(t, map[string]access{"another image": {image: "tools:1", dump: "set -o nounset; echo $DEBUG" + dump, says: `"DEBUG: unbound variable" unless the image sets`}})
}

func TestOptionsForTLS(t *testing.T) {
	mongo := access{server: "mongo:7"}
	checkNightly(t, mongo, "mongo:7", false, map[string]string{
		"mongodump -h db --sslCAFile=/keys/ca.pem--gzip --archive=/b/x": "the Secret keys has no key ca.pem--gzip", "mongodump -h db --config /keys/c --archive=/b/x": "has no key c"})
	checkNightly(t, mongo, "mongo:7", true, map[string]string{
		"mongodump -h db --ssl --sslCAFile /keys/ca.pem --archive=/b/x": "TLS is not simulated: mongodump runs without --ssl and --sslCAFile",
		"mongodump --uri mongodb://db/?tls=true --archive=/b/x":         "mongodump runs without tls"})
}

func TestSnapshotOfSeveralMembers(t *testing.T) {
	const says = "snapshot must be requested to one selected node"
	checkNightly(t, access{}, "etcd:v3.5.9", false, map[string]string{
		"etcdctl --endpoints=a:2379,b:2379 snapshot save /b/x": says, "ETCDCTL_ENDPOINTS=a:2379,b:2379 etcdctl snapshot save /b/x": says})
}

func TestLoginWithoutUsers(t *testing.T) {
	const dump = "mongodump -h db -u root -p pw --archive=/b/x"
	checkAccess(t, map[string]access{
		"turned off": {server: "mongo:7", env: `{name: ALLOW_EMPTY_PASSWORD, value: "yes"}`, dump: dump, says: "has no user root", advice: "remove the user and the password"},
		"not known":  {server: "mongo:7", dump: dump, passes: true, says: "the user root is assumed to exist"},
	})
}

func TestNothingToCopy(t *testing.T) {
	checkNightly(t, access{server: "mongo:7"}, "tools:1", true, map[string]string{
		"mongodump -h nowhere -o /b/d || true; mongorestore -h db /b/d":               "mongorestore finds no collection in /b/d",
		"mariadb-backup --backup --target-dir=/tmp/d; cd /tmp; restic -r /r backup d": "what writes the files that restic copies is not simulated",
		"mongodump -h db --archive=/b/x; mc ilm add far/b":                            "mc ilm is not simulated"})
	checkNightly(t, access{server: "mongo:7"}, "tools:1", false, map[string]string{
		"mongorestore -h db $MORE --archive=$(ls /b/*.gz | head -1)": "the name of the file to restore is empty"})
}

func TestBackupThatNeverStarts(t *testing.T) {
	checkAccess(t, map[string]access{"no Secret": {own: "env: [{name: A, valueFrom: {secretKeyRef: {name: gone, key: a}}}]", says: `1 Job could not start its pod: secret "gone" not found`}})
}

func TestDeletedSnapshotOfVelero(t *testing.T) {
	s, err := scenarios.Parse("pruned.yaml", []byte(`
for: 8m
manifests:
- {apiVersion: v1, kind: Namespace, metadata: {name: velero}}
- {apiVersion: velero.io/v1, kind: BackupStorageLocation, metadata: {name: default, namespace: velero}, spec: {provider: aws, default: true, objectStorage: {bucket: b}}}
- {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: c, labels: {velero.io/csi-volumesnapshot-class: "true"}}, driver: disk.csi.statefulsim, deletionPolicy: Delete}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "postgres:17", volumeMounts: [{name: data, mountPath: /data}]}]}},
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
files:
  backup.yaml: [{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default]}}]
runs: {db: replicated}
clients: [{name: app, writes: db, from: 1m, rate: 0.2}]
steps:
- {at: 2m, kubectl: create -f backup.yaml}
- {name: prunes, at: 121s, kubectl: delete volumesnapshot --all --wait=false}
drill:
  disaster: {at: 4m, dropTable: the primary of db}
  runbook: {notice: 1s, decide: 1s, verify: 1s}
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, Judge(rec).Text(&text))
	require.Contains(t, text.String(), "not found (the step prunes deleted it at 121 s)")
}
