package story

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// outages maps the verbs of events to the reasons why a machine is down.
var outages = map[string]string{trace.VerbCrash: "no power", trace.VerbReboot: "reboots", trace.VerbShutDown: "is off", trace.VerbTerminate: "is gone"}

// machine handles an event about a machine that went down or came back.
func (b *laneBuilder) machine(e *record.Event) {
	b.down[e.Name] = e.Verb
	delete(b.cutBy, e.Name)
	if e.Verb == trace.VerbCrash || e.Verb == trace.VerbShutDown {
		cause := b.rec.Event(e.Cause)
		for cause != nil && cause.Kind != trace.KindStep {
			cause = b.rec.Event(cause.Cause)
		}
		if cause != nil {
			b.cutBy[e.Name] = cause.Name
		}
	}
	b.node(e.Name)
}

// powerOn handles the end of a step. The machines that it has kept without power boot from now on, although the trace has an event only when
// they are up.
func (b *laneBuilder) powerOn(step string) {
	for name, by := range b.cutBy {
		if by == step {
			delete(b.cutBy, name)
			b.down[name] = trace.VerbReboot
			b.node(name)
		}
	}
}

// node handles an event about a node or its machine.
func (b *laneBuilder) node(name string) {
	node, ok := store.Get[*corev1.Node](b.view, "", name)
	if down := outages[b.down[name]]; down != "" && (ok || b.down[name] != trace.VerbTerminate) { // the lane of a deleted machine ends with its Node
		b.become(b.nodes, name, Failed, down)
		return
	}
	if !ok {
		b.end(b.nodes, name)
		return
	}
	state, text := nodeState(node)
	b.become(b.nodes, name, state, text)
}

// nodeState returns the state of a node whose machine is running.
func nodeState(node *corev1.Node) (state State, text string) {
	state, text = Serving, "Ready"
	switch ready := condition.Node(&node.Status, corev1.NodeReady); {
	case ready == nil:
		state, text = Unready, "not Ready"
	case ready.Status != corev1.ConditionTrue:
		state, text = Unready, "not Ready: "+string(ready.Status)
	case node.Spec.Unschedulable:
		state = Apart
	}
	if node.Spec.Unschedulable {
		text += ", cordoned"
	}
	return state, text
}
