package scheduler

import (
	"math"

	"statefulsim/controller/volumebinding/pv"
)

// storageRoom prefers the node on which the pod's claims get the existing volumes that they fill least. Each class counts alike. A volume
// that has to be provisioned does not count, as with a driver that publishes no CSIStorageCapacity
// (framework/plugins/volumebinding/volume_binding.go:Score, scorer.go; apis/config/v1/defaults.go:SetDefaults_VolumeBindingArgs).
func (c *cycle) storageRoom(nodes []*nodeInfo) []int64 {
	if !c.gates.StorageCapacityScoring || len(c.volumes.delayed) == 0 {
		return nil
	}
	type use struct{ requested, capacity int64 }
	scores := make([]int64, len(nodes))
	for i, n := range nodes {
		promised, _ := c.volumes.promises(c, n)
		classes := map[string]use{}
		for _, p := range promised {
			if p.volume != nil {
				class := pv.ClassOf(p.claim)
				u := classes[class]
				classes[class] = use{u.requested + p.claim.Spec.Resources.Requests.Storage().Value(), u.capacity + p.volume.Spec.Capacity.Storage().Value()}
			}
		}
		var sum int64
		for _, u := range classes {
			if u.requested < u.capacity {
				sum += maxScore - u.requested*maxScore/u.capacity
			}
		}
		scores[i] = int64(math.Round(float64(sum) / float64(max(len(classes), 1))))
	}
	return scores
}
