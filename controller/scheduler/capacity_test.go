package scheduler

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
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

// The scores are those that upstream's TestVolumeBinding expects for these sizes (framework/plugins/volumebinding/volume_binding_test.go).
func TestStorageCapacityScores(t *testing.T) {
	w := newWorld(t, false)
	w.create(newNode("node-a", "a"), newNode("node-b", "b"))
	for class, size := range map[string]string{"fast": "50Gi", "slow": "100Gi"} {
		w.create(newClass(class, storagev1.VolumeBindingWaitForFirstConsumer), newVolume(class+"-a", class, "200Gi", "a"),
			newVolume(class+"-b", class, "100Gi", "b"), newClaim(class, class, func(c *corev1.PersistentVolumeClaim) {
				c.Spec.Resources.Requests[corev1.ResourceStorage] = *quantity(size)
			}))
	}
	trial := NewTrial(w.api().View())
	trial.scheduler.Gates = GatesOf(37)
	scores := func(claims ...string) []int64 {
		c, _ := trial.cycle(newPod("p", mounts(claims...)))
		return c.storageRoom([]*nodeInfo{c.nodes["node-a"], c.nodes["node-b"]})
	}
	require.Equal(t, []int64{75, 50}, scores("fast"))
	require.Equal(t, []int64{63, 25}, scores("fast", "slow"))
}
