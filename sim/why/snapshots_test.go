package why_test

import (
	"strings"
	"testing"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const (
	ofSnapshots = "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: "
	copyOfWeb   = ofSnapshots + "nightly}, spec: {volumeSnapshotClassName: copies, source: {persistentVolumeClaimName: data-web-0}}}"
	noClass     = "no class named copies"
)

// A snapshot without its class is never taken. It keeps its claim, and what is to be made from it waits.
func TestSnapshotsThatAreNotTaken(t *testing.T) {
	s := setting{class: "-", replicas: "1", length: "300s", steps: `{at: 60s, name: copy, kubectl: create -f nightly.yaml}`}
	other := "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: unclassed}, spec: {source: {persistentVolumeClaimName: data-web-0}}}"
	rec := playWith(t, s.yaml(), map[string]string{"nightly.yaml": copyOfWeb + "\n---\n" + other})
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"VolumeSnapshot nightly", "not ready", noClass, "", "the step copy", "kubectl apply -f copies.yaml   # tried: nightly is ready"})
	requireFinding(t, found, expected{"VolumeSnapshot unclassed", "not ready", "needs a default class", "", "the step copy", "kubectl apply -f snapshots.yaml   # tried: unclassed is ready"})
}

// What is deleted stays while it has finalizers: a claim for a snapshot that is not ready, a snapshot for its group, anything else for an owner that does nothing.
func TestDeletedObjectsThatStay(t *testing.T) {
	const good = "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: good}, driver: disk.csi.statefulsim, deletionPolicy: Delete}"
	s := setting{class: "-", replicas: "1", length: "300s",
		more: "- " + good + "\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: kept, finalizers: [example.com/owner]}, data: {}}\n" +
			"- {apiVersion: v1, kind: Namespace, metadata: {name: old}}\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: kept, namespace: old, finalizers: [example.com/owner]}, data: {}}\n" +
			"- {apiVersion: groupsnapshot.storage.k8s.io/v1, kind: VolumeGroupSnapshotClass, metadata: {name: groups}, driver: disk.csi.statefulsim, deletionPolicy: Delete}",
		steps: `{at: 30s, kubectl: create -f group.yaml}, {at: 99s, kubectl: delete namespace old --wait=false}, {at: 100s, kubectl: delete configmap kept --wait=false},
  {at: 101s, kubectl: delete volumesnapshot --all --wait=false}, {at: 102s, kubectl: create -f nightly.yaml}, {at: 150s, kubectl: scale sts/web --replicas=0}, {at: 170s, kubectl: delete pvc data-web-0 --wait=false}`}
	rec := playWith(t, s.yaml(), map[string]string{
		"group.yaml":   "{apiVersion: groupsnapshot.storage.k8s.io/v1, kind: VolumeGroupSnapshot, metadata: {name: all}, spec: {volumeGroupSnapshotClassName: groups, source: {selector: {matchLabels: {app: web}}}}}",
		"nightly.yaml": copyOfWeb + "\n---\n" + ofSnapshots + "taken}, spec: {volumeSnapshotClassName: good, source: {persistentVolumeClaimName: data-web-0}}}",
	})
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"ConfigMap kept", "Terminating", "example.com/owner", "", "", "kubectl patch configmap kept"})
	requireFinding(t, found, expected{"Namespace old", "Terminating", "everything in it", "", "", "# fix ConfigMap old/kept first"})
	requireFinding(t, found, expected{"PersistentVolumeClaim data-web-0", "Terminating", "a snapshot of it is not ready, here nightly", "", "", "tried: data-web-0 is gone"})
	for i := range found {
		if found[i].State == "Terminating" && strings.HasPrefix(found[i].Object, "VolumeSnapshot ") {
			requireFinding(t, found, expected{found[i].Object, "Terminating", "only with its group, here all", "", "", `"Retain"}}' && kubectl delete volumegroupsnapshot all   # tried: `})
			return
		}
	}
	t.Fatal("no snapshot of the group is kept")
}

// A restored pod lacks a claim that its backup could not save. The cure backs it up again.
func TestAClaimThatWasNotBackedUp(t *testing.T) {
	s := setting{class: "-", replicas: "1", length: "500s",
		more:  "- {apiVersion: velero.io/v1, kind: BackupStorageLocation, metadata: {name: default, namespace: velero}, spec: {provider: aws, default: true, objectStorage: {bucket: velero}}}",
		steps: `{at: 60s, name: backup, kubectl: create -f backup.yaml}, {at: 200s, kubectl: create -f restore.yaml}`}
	rec := playWith(t, s.yaml(), map[string]string{
		"backup.yaml":  "{apiVersion: velero.io/v1, kind: Backup, metadata: {name: b, namespace: velero}, spec: {includedNamespaces: [default]}}",
		"restore.yaml": "{apiVersion: velero.io/v1, kind: Restore, metadata: {name: r, namespace: velero}, spec: {backupName: b, excludedResources: [statefulsets.apps], namespaceMapping: {default: other}}}",
	})
	requireFinding(t, cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual)),
		expected{"Pod other/web-0", "Pending", "restored from the backup b, which lacks the claim data-web-0", "", "the step backup", "kubectl apply -f velero-snapshots.yaml && "})
}
