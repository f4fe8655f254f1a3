package kubectl

import (
	"strings"
	"testing"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
)

func TestDescribeSnapshot(t *testing.T) {
	snapshot := &volumesnapshotv1.VolumeSnapshot{}
	snapshot.Namespace, snapshot.Name, snapshot.UID = "default", "nightly", "u-1"
	snapshot.Spec.Source.PersistentVolumeClaimName = new("data")
	snapshot.Status = &volumesnapshotv1.VolumeSnapshotStatus{ReadyToUse: new(false)}
	lines := Describe(store.New().View(), snapshot, nil, time.Unix(0, 0))
	require.Equal(t, strings.TrimSpace(`
Name:         nightly
Namespace:    default
Labels:       <none>
Annotations:  <none>
API Version:  snapshot.storage.k8s.io/v1
Kind:         VolumeSnapshot
Metadata:
  UID:  u-1
Spec:
  Source:
    Persistent Volume Claim Name:  data
Status:
  Ready To Use:  false
Events:          <none>`), strings.Join(lines, "\n"))
}
