package lang_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDataSourcesWithoutEffect(t *testing.T) {
	const head, size = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], ", "resources: {requests: {storage: 1Gi}}}}"
	for source, want := range map[string]string{
		"dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}": "",
		"dataSource: {kind: PersistentVolumeClaim, name: s}":                             "",
		"dataSource: {kind: VolumeSnapshot, name: s}":                                    "Kubernetes drops a VolumeSnapshot without its apiGroup, so the volume will be empty",
		"dataSource: {apiGroup: v1, kind: PersistentVolumeClaim, name: s}":               "Kubernetes drops a PersistentVolumeClaim with an apiGroup, so the volume will be empty",
		"dataSource: {apiGroup: example.com, kind: Book, name: s}":                       `Kubernetes drops a dataSource of the kind "Book", so the volume will be empty`,
		"dataSourceRef: {apiGroup: example.com, kind: Book, name: s}":                    `no volume populator for the kind "Book" is simulated, so the claim stays Pending`,
		"dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s, namespace: prod}": "Kubernetes drops a dataSourceRef with a namespace unless " +
			"an alpha feature gate is on, so the volume will be empty",
	} {
		t.Run(source, func(t *testing.T) {
			s := parseWith(t, head+source+", "+size)
			if want == "" {
				require.Empty(t, s.Warnings)
				return
			}
			require.Len(t, s.Warnings, 1)
			require.Equal(t, want, s.Warnings[0].What)
			require.Equal(t, 1, s.Warnings[0].Pos.Line)
		})
	}
}
