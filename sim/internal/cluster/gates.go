package cluster

import (
	"statefulsim/controller/attachdetach"
	"statefulsim/controller/nodelifecycle"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/statefulset/reconcile"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/apiserver"
)

// The following functions convert a scenario's version of Kubernetes to the options of each component.

func setGates(k scenarios.Kubernetes) reconcile.Gates {
	gates := apiserver.StatefulSetGates(k)
	return reconcile.Gates{Gates: gates, StaleControllerConsistencyStatefulSet: k.Enabled("StaleControllerConsistencyStatefulSet")}
}

func schedulerGates(k scenarios.Kubernetes) scheduler.Gates {
	gates := scheduler.GatesOf(apiserver.Minor(k))
	gates.StorageCapacityScoring = k.Enabled("StorageCapacityScoring")
	return gates
}

func nodeGates(k scenarios.Kubernetes) nodelifecycle.Gates {
	return nodelifecycle.Gates{NodeControllerLeaseCircuitBreaker: k.Enabled("NodeControllerLeaseCircuitBreaker")}
}

func attachOptions(k scenarios.Kubernetes) attachdetach.Options {
	return attachdetach.Options{MultiAttachError: k.Number() < "1.37"}
}
