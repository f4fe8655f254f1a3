package scheduler

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	storagev1 "k8s.io/api/storage/v1"
)

// node-a has a little more CPU left, and node-b the larger volume.
func TestStorageCapacityByVersion(t *testing.T) {
	for minor, want := range map[int]string{36: "node-a", 37: "node-b"} {
		w := newWorld(t, true)
		w.scheduler.Gates = GatesOf(minor)
		w.create(newNode("node-a", "a"), newNode("node-b", "b"), newClass("local", storagev1.VolumeBindingWaitForFirstConsumer))
		w.place(newPod("x", asks("500m", "0")), "node-b")
		w.create(newVolume("small", "local", "10Gi", "a"), newVolume("large", "local", "100Gi", "b"), newClaim("data", "local"))
		w.create(newPod("p", mounts("data")))
		w.run(time.Minute)
		require.Equal(t, want, w.pod("p").Spec.NodeName, minor)
	}
}
