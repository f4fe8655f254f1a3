package check

import (
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/software"
)

// shutdown is the drill of a cluster that is switched off to save money, or moved. Unlike after a loss of power, the kubelets end the pods, and their
// sets have to create all of them again (pkg/controller/statefulset/stateful_set_control.go:processReplica).
var shutdown = Drill{ID: "shutdown", What: "all nodes shut down cleanly, those of the first pods 5 s before the others, and come back after 2 minutes",
	Why:  "Every pod is terminated and recreated, as after a nightly shutdown. With OrderedReady the first pod is alone until it is Ready: if that needs a quorum, it waits forever.",
	does: software.AllStopped, hits: everything, length: blip, steps: shutDown}

// shutDown ends the first pod of each set before the others. In that order an OrderedReady set has none of the others again when the nodes are back:
// it creates them only when the first one is Ready.
func shutDown(b *Suite, _ target) (steps []step) {
	for _, node := range b.firstNodes() {
		steps = append(steps, b.step(0, lang.PowerOff{Target: theNode(node)}).lasting(blip))
	}
	if b.base.OneNode { // no other is left
		return steps
	}
	return append(steps, b.step(shutdownLead, lang.PowerOff{Target: everyNode}).lasting(blip-shutdownLead))
}

// shutdownLead is how long before the others the first nodes shut down.
const shutdownLead = 5 * time.Second

// firstNodes returns the nodes of the first pod of each StatefulSet.
func (b *Suite) firstNodes() (nodes []string) {
	for _, t := range eachSet(b) {
		if node := b.places[t.set.Namespace+"/"+t.set.Pod(0)].node; node != "" {
			nodes = withNew(nodes, node)
		}
	}
	return nodes
}

// poweringOff returns the step for each node in a shutdown that begins with some nodes.
func (b *Suite) poweringOff(first []string) func(node string) step {
	return func(node string) step {
		if slices.Contains(first, node) {
			return b.step(0, lang.PowerOff{Target: theNode(node)})
		}
		return b.step(shutdownLead, lang.PowerOff{Target: theNode(node)})
	}
}
