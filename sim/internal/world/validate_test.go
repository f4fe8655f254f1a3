package world

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/validation"
)

// A claim that the storage refuses is a warning: the API server accepts it.
func TestWarnsOfClaimsThatStayPending(t *testing.T) {
	warned := func(class, mode string) (where []int) {
		s, err := scenarios.Parse("claims.yaml", []byte(`for: 1m
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: ebs.csi.aws.com}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: files}, provisioner: efs.csi.aws.com}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: `+class+`, accessModes: [`+mode+`], resources: {requests: {storage: 1Gi}}}
`), fstest.MapFS{})
		require.NoError(t, err)
		for _, w := range validation.Warnings(s) {
			if strings.Contains(w.What, "stays Pending") {
				where = append(where, w.Pos.Line)
			}
		}
		return where
	}
	require.Equal(t, []int{13}, warned("disks", "ReadWriteMany"))
	require.Empty(t, warned("disks", "ReadWriteOnce"))
	require.Empty(t, warned("files", "ReadWriteMany"))
}
