package world

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// onLocalPath runs a backup of a pod with a volume of local-path, with annotations of the class and more fields of the Backup, and then further steps.
func onLocalPath(t *testing.T, class, backup, pod, steps string) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("local.yaml", []byte(`for: 10m
runs: {db: replicated}
manifests:
- manifests/velero.yaml
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: here, annotations: {`+class+`}}, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
   template: {metadata: {labels: {app: db}, annotations: {`+pod+`}}, spec: {containers: [{name: c, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}},
   volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: here, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
files:
  backup.yaml: [{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default], `+backup+`}}]
  restore.yaml: [{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b}}]
steps: [{at: 80s, kubectl: apply -f backup.yaml}, `+steps+`]
`), manifests(t))
	require.NoError(t, err)
	return run(t, s, 1)
}

func mentions(rec *record.Recording, text string) bool {
	return slices.ContainsFunc(rec.Events, func(e trace.Event) bool { return strings.Contains(e.Detail, text) })
}

func TestVeleroAndLocalPath(t *testing.T) {
	rec := onLocalPath(t, "", "", "", "")
	require.True(t, mentions(rec, "is not a CSI volume"))
	require.False(t, mentions(rec, "VolumeSnapshotClass"), "no class of snapshots can help")

	const files, doubt = "defaultVolumesToFsBackup: true", "By default it is hostPath"
	require.True(t, mentions(onLocalPath(t, "", files, "", ""), doubt))
	require.False(t, mentions(onLocalPath(t, "defaultVolumeType: local", files, "", ""), doubt))
}

func TestTheTimeoutOfARestoreHook(t *testing.T) {
	const hook = `post.hook.restore.velero.io/command: '["sleep", "60"]', post.hook.restore.velero.io/`
	const restore = "{at: 3m, kubectl: delete sts db}, {at: 4m, kubectl: apply -f restore.yaml}"
	require.True(t, mentions(onLocalPath(t, "", "", hook+"timeout: 5m", restore), "Velero ignores the annotation post.hook.restore.velero.io/timeout"))
	require.Contains(t, phases(onLocalPath(t, "", "", hook+"exec-timeout: 5m", restore), "Restore", "velero/r"), "Completed")
}
