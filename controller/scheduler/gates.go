package scheduler

// Gates are the differences between the schedulers of Kubernetes' versions. A version is its latest patch release: the first releases of
// 1.34 also named the taint that a pod does not tolerate.
type Gates struct {
	// TellsPreemption adds to a pod's message that other pods are deleted for it.
	TellsPreemption bool
	// TellsOfDevices adds to the message that the pod has no claim for a device that could be given up
	// (framework/plugins/dynamicresources/dynamicresources.go:PostFilter).
	TellsOfDevices bool
	// ScoresBalanceAfter prefers the node whose use of CPU and memory is most even with the pod, not the one that it improves most
	// (framework/plugins/noderesources/balanced_allocation.go:balancedResourceScorer).
	ScoresBalanceAfter bool
	// StorageCapacityScoring is the feature gate with that name: see storageRoom.
	StorageCapacityScoring bool
}

// GatesOf returns the differences for Kubernetes 1.minor.
func GatesOf(minor int) Gates {
	return Gates{TellsPreemption: minor >= 37, TellsOfDevices: minor < 37, ScoresBalanceAfter: minor < 36, StorageCapacityScoring: minor >= 37}
}
