package cluster

import (
	"statefulsim/sim/workload"
)

// Databases lists the kinds whose programs share nothing and have no goroutines.
var Databases = []workload.Kind{}
