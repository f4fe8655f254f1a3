package world

import (
	"context"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// The tests of package live use these helpers. They are in package world_test, because live imports world.
var (
	Head             = head
	MustRun          = run
	RequireSameTrace = requireSameTrace
)

// RunWithBug is Run with a function that plants a bug in the first cluster.
func RunWithBug(
	ctx context.Context, s *scenarios.Scenario, o Options, plant func(*cluster.Cluster),
) (*record.Recording, error) {
	return runWith(ctx, s, o, func(c *watched) { plant(c.Cluster) })
}
