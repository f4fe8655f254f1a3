package why_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A set that was restored without its claims gets empty ones. The answer says what kept the claims out of the backup, or out of the restore.
func TestRestoresThatLeaveOutClaims(t *testing.T) {
	const (
		whole = "includedNamespaces: [default]"
		class = `- {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: disks, labels: {velero.io/csi-volumesnapshot-class: "true"}}, driver: disk.csi.statefulsim, deletionPolicy: Retain}`
	)
	for name, c := range map[string]struct{ before, backup, restore, detail, cure string }{
		"only the set has the label": {"label sts/db keep=yes", whole + ", labelSelector: {matchLabels: {keep: yes}}", "",
			"the backup b has StatefulSet db without its claim files-db-0: its label selector keep=yes matches neither the claim nor its pod", "add the label to the pod template"},
		"only some resources": {"label sts/db keep=yes", whole + ", includedResources: [statefulsets, services]", "",
			"its resources do not include persistentvolumeclaims (includedResources: statefulsets, services)", "include persistentvolumeclaims"},
		"claims are excluded": {"label sts/db keep=yes", whole + ", excludedNamespaceScopedResources: [pvc]", "",
			"its resources do not include persistentvolumeclaims (excludedNamespaceScopedResources: pvc)", "include persistentvolumeclaims"},
		"the claim has the label that excludes it": {"label pvc/files-db-0 velero.io/exclude-from-backup=true", whole, "",
			"the claim has the label velero.io/exclude-from-backup=true", "remove the label"},
		"the restore leaves it out": {"label sts/db keep=yes", whole, ", includedResources: [statefulsets, services]",
			"the backup b has the claim files-db-0, but the restore r left it out: its resources do not include persistentvolumeclaims", "tried: db-0 has its data back"},
	} {
		t.Run(name, func(t *testing.T) {
			steps := "- {at: 100s, kubectl: " + c.before + "}\n- {at: 3m, kubectl: delete sts/db}\n- {at: 4m, kubectl: delete pvc files-db-0}\n- {at: 5m, kubectl: create -f restore.yaml}"
			rec := playWith(t, strings.NewReplacer("NOTES", "", "UNTIL", "90s", "STEPS", steps, "manifests:", "manifests:\n"+class).Replace(rescue), map[string]string{
				"backup.yaml":  "{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {" + strings.ReplaceAll(c.backup, "keep: yes", `keep: "yes"`) + "}}",
				"restore.yaml": "{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b" + c.restore + "}}",
			})
			found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			require.Len(t, found, 1, said(found))
			requireFinding(t, found, expected{"Pod db-0", "has no data", "none of the 30 writes from before Restore velero/r is back", "", "", c.cure})
			require.Contains(t, strings.Join(found[0].Details, "\n"), c.detail)
			require.Contains(t, fmt.Sprint(why.Unrestored(rec)), c.detail)
		})
	}
}
