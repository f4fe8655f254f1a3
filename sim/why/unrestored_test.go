package why_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// rescue restores a database from the files that Velero has copied: SPEC is that of the restore, NOTES are annotations of the pods, and STEPS come between.
const rescue = `
for: 12m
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
      metadata: {labels: {app: db}, annotations: {NOTES}}
      spec: {containers: [{name: db, image: "postgres:17", readinessProbe: {exec: {command: [pg_isready]}}, volumeMounts: [{name: files, mountPath: /data}]}]}
    volumeClaimTemplates: [{metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: replicated}
clients: [{name: app, writes: db, from: 1m, until: UNTIL}]
steps:
- {at: 2m, kubectl: create -f backup.yaml}
STEPS
`

// What a restore has not brought back is explained in Velero's words, also if the database works without it.
func TestRestoreWithoutData(t *testing.T) {
	const (
		byHand = "backup.velero.io/backup-volumes: files"
		gone   = "- {at: 3m, kubectl: delete sts/db}\n- {at: 4m, kubectl: delete pvc files-db-0}\n- {at: 5m, kubectl: create -f restore.yaml}"
		scaled = "- {at: 3m, kubectl: scale sts/db --replicas=0}\n- {at: 4m, kubectl: delete pvc files-db-0}\n- {at: 5m, kubectl: create -f restore.yaml}\n- {at: 6m, kubectl: scale sts/db --replicas=1}"
	)
	for name, c := range map[string]struct {
		notes, until, spec, steps string
		detail                    string
		want                      []expected
	}{
		"all is back": {byHand, "90s", "", gone, "", nil},
		"the annotation names the claim": {"backup.velero.io/backup-volumes: files-db-0", "90s", "", gone, "No volume named files-db-0 found in pod default/db-0, skipping", []expected{
			{"Pod db-0", "has no data", "none of the 30 writes from before Restore velero/r is back", "", "", "has to name the volume: files"}}},
		"only the claim is restored": {byHand, "90s", ", includedResources: [persistentvolumeclaims, persistentvolumes]", scaled, "created the claim but not the pod", []expected{
			{"Pod db-0", "has no data", "", "", "", "tried: db-0 has its data back"}}},
		"only the claim is restored, and names its volume": {byHand, "90s", ", includedResources: [persistentvolumeclaims]", scaled, "", []expected{
			{"Pod db-0", "Pending", "", "", "", "# fix PersistentVolumeClaim files-db-0 first"},
			{"PersistentVolumeClaim files-db-0", "Pending", "There is no volume pvc-", "", "", "kubectl apply -f r-with-pods.yaml"}}},
		"the claim exists": {byHand, "90s", "", "- {at: 3m, dropTable: db-0}\n- {at: 5m, kubectl: create -f restore.yaml}", "PVC already exists. Skip restore this PVC.", []expected{
			{"Pod db-0", "has no data", "", "", "", "tried: db-0 has its data back"}}},
		"the set deletes the restored pod": {byHand, "90s", "", scaled, "was deleted before Velero could restore its files", []expected{
			{"Pod db-0", "has no data", "", "", "", "# fix Restore velero/r first"},
			{"Restore velero/r", "InProgress", "db-0 was deleted first", "Velero gives up", "", "# restart Velero's server"}}},
		"the hook with the dump is ended": {`pre.hook.backup.velero.io/command: '["sh", "-c", "sleep 60; pg_dump -U postgres > /tmp/dump"]', pre.hook.backup.velero.io/timeout: "300"`, "90s", "", gone,
			`timed out after 30s. Unable to parse provided timeout 300, using default: time: missing unit in duration "300"`, []expected{
				{"Pod db-0", "has no data", "", "", "", "add a unit to the hook's timeout, such as 300s"}}},
		"the database writes meanwhile": {byHand, "3m", "", gone, "copied the files of files-db-0 between 120", []expected{
			{"Pod db-0", "", "they were copied while the database was writing", "", "", "# restore a consistent copy"}}},
	} {
		t.Run(name, func(t *testing.T) {
			rec := playWith(t, strings.NewReplacer("NOTES", c.notes, "UNTIL", c.until, "STEPS", c.steps).Replace(rescue), map[string]string{
				"backup.yaml":  "{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default], snapshotVolumes: false}}",
				"restore.yaml": "{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b" + c.spec + "}}",
			})
			found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			require.Len(t, found, len(c.want), said(found))
			if c.detail != "" {
				require.Contains(t, strings.Join(found[0].Details, "\n"), c.detail)
				require.Contains(t, fmt.Sprint(why.Unrestored(rec)), c.detail)
			}
			for _, want := range c.want {
				requireFinding(t, found, want)
			}
		})
	}
}
