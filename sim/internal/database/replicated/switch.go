package replicated

import (
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// TakeOver makes the primary of its set hand over to the instance: the primary accepts no more writes, waits until the instance has all
// entries, and asks the operator for the change.
func (i *Instance) TakeOver(primary workload.Member) error {
	if primary == nil {
		return i.promote()
	}
	old, ok := primary.(*Instance)
	if !ok || i.log == nil || i.host.Ended() || !i.caughtUp || i.halted != nil {
		return errors.New("pod " + i.ID + " cannot take over: it does not follow the primary")
	}
	if i.options.Failover == scenarios.FailoverNever {
		return errors.New("pod " + i.ID + " cannot take over: its set has failover: never")
	}
	i.host.Because(i.host.Causing(), old.Actor(), func() { old.yield(i.Pod) })
	return nil
}

// promote makes the instance the primary of a set that has none, as somebody does by hand who accepts that what it lacks is lost.
func (i *Instance) promote() error {
	o := i.all.operator
	if !i.Options.MayLose() {
		return errors.New("pod " + i.ID + " cannot be promoted: its set may lose no write, and has no primary until enough instances answer")
	}
	if i.log == nil || i.host.Ended() || i.stopping || !i.log.state.Member {
		return errors.New("pod " + i.ID + " cannot be promoted: it has no data, or does not run")
	}
	lease, known := leaseOf(o.plane.API().View(), i.Set)
	if !known || o.gone() {
		return errors.New("pod " + i.ID + " cannot be promoted: the operator, which tells the others of it, does not run")
	}
	o.decide(i.Set, o.all.leadershipOf(lease), i.Pod.Name, i.Pod.Name+" was promoted by hand")
	return nil
}

// The timing of a primary that hands over without stopping.
const (
	yieldLook    = 10 * time.Millisecond // how often it checks whether the heir has all entries
	yieldTimeout = 10 * time.Second      // when it continues as the primary if the handover has failed
)

// yield stops accepting writes, and hands over when the heir has all entries.
func (i *Instance) yield(heir *corev1.Pod) {
	life := i.life
	i.yielding = true
	i.stand(trace.Lost{Why: "it hands over to " + trace.Name(heir.Namespace, heir.Name)})
	i.host.After(yieldTimeout, func() {
		if !i.over(life) {
			i.yielding = false
			i.stand(trace.Lost{})
		}
	})
	var look func()
	look = func() {
		switch {
		case i.over(life) || !i.yielding || i.stopping:
		case i.has[identity.Ordinal(heir)] < len(i.log.entries):
			i.host.After(yieldLook, look)
		default:
			i.handOver(heir.Name, func() {})
		}
	}
	look()
}
