package simtest

import (
	"cmp"
	"fmt"
	"os"
	"time"

	"statefulsim/sim/simtest/internal/patch"
)

// PatchesVariable is the variable of the environment that switches simtest's patches of Go's runtime and standard
// library: "on" (the default), "net" for only those that lead package net to the pods, or "off". With "off", programs
// need Options.InjectedDialer.
const PatchesVariable = "SIMTEST_PATCHES"

func chosenPatches() (patch.Mode, error) {
	switch mode := cmp.Or(patch.Mode(os.Getenv(PatchesVariable)), patch.On); mode {
	case patch.On, patch.NetOnly, patch.Off:
		return mode, nil
	default:
		return "", fmt.Errorf("%s=%q is not valid: use on, net or off", PatchesVariable, mode)
	}
}

// hooks returns what the patched code calls while the cluster with a seed runs.
func hooks(seed uint64) patch.Hooks {
	const spread = 0x9e3779b97f4a7c15 // so that the next seed is not just a nanosecond ahead
	return patch.Hooks{
		Dial:        dialContext,
		LookupHost:  lookupHost,
		CheckSocket: forbidden,
		Random:      cryptoStream.fill,
		// The order changes with time, so that a program that depends on it still shows that.
		MapSeed: func() uint64 { return seed*spread + uint64(time.Now().UnixNano()) },
	}
}

// replays returns how often to replay a finding, and logs why. It returns 0 if the seed decides the whole run.
func (c *Cluster) replays() int {
	c.t.Helper()
	const times = 5
	why := c.world.patches.Unrepeatable
	if why == nil {
		return 0
	}
	c.t.Logf("simtest: one seed can give different runs, because %v. Each finding is replayed %d times.", why, times)
	return times
}
