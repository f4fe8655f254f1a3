package lang_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A snapshot whose class is missing, or belongs to a driver without volumes, is never taken.
func TestSnapshotsThatNobodyTakes(t *testing.T) {
	const snapshot = "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: s}, spec: {volumeSnapshotClassName: c, source: {persistentVolumeClaimName: data}}}"
	class := func(driver string) string {
		return "\n---\n{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: c}, driver: " + driver + ", deletionPolicy: Delete}"
	}
	warned := func(manifest string) (all []string) {
		for _, w := range parseWith(t, manifest).Warnings {
			all = append(all, w.What)
		}
		return all
	}
	require.Equal(t, []string{`no manifest has the VolumeSnapshotClass "c", so the snapshot is never taken`}, warned(snapshot))
	require.Equal(t, []string{`the VolumeSnapshotClass "c" is for the driver "ebs.csi.aws.com", which no StorageClass uses, so the snapshot is never taken, without an error`},
		warned(snapshot+class("ebs.csi.aws.com")))
	require.Empty(t, warned(snapshot+class("disk.csi.statefulsim")))
}
