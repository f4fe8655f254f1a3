package cloud

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/steps"
)

// KubeletUpgrade is how long it takes to install and restart the kubelet of a drained node. This is an assumption.
const KubeletUpgrade = time.Minute

const (
	readyLook = time.Second // how often an upgrade checks whether a new node is Ready
	lastGrace = time.Minute // how long pods that are deleted after a failed drain may take to end; an assumption
)

// replacement is an upgrade of nodes in progress.
type replacement struct {
	fleet  *Fleet
	in     *cluster.Cluster
	step   string
	errand *steps.Errand

	how          scenarios.ReplaceNodes
	left, spares []*cluster.Machine
	surging      int64   // the nodes in progress that got their new machine first …
	unavailable  int64   // … and the others
	zone         string  // of the node that began last
	blocked      []error // of the nodes that stay cordoned
}

// replaceNodes starts to replace nodes. As in any cloud, there can be only one upgrade at a time.
func (f *Fleet) replaceNodes(a scenarios.ReplaceNodes, step string) error {
	machines, err := f.present(a.Target)
	switch {
	case err != nil:
		return err
	case f.upgrade != nil && !f.upgrade.errand.Over():
		return fmt.Errorf("nodes are already being replaced by %s", f.upgrade.step)
	}
	switch a.Order {
	case "zones":
		slices.SortStableFunc(machines, func(a, b *cluster.Machine) int {
			return cmp.Compare(a.Place.Zone, b.Place.Zone)
		})
	case "random":
		drawn := func(m *cluster.Machine) uint64 { return f.cluster.Dice.At("upgrade", m.Place.Node, 0) }
		slices.SortStableFunc(machines, func(a, b *cluster.Machine) int { return cmp.Compare(drawn(a), drawn(b)) })
	}
	f.upgrade = &replacement{
		errand: f.schedule.BeginErrand(step), step: step, fleet: f, in: f.cluster, how: a, left: machines,
	}
	f.upgrade.addSpares()
	return nil
}

// addSpares adds the extra nodes, zone by zone from a drawn one, and then begins.
func (r *replacement) addSpares() {
	if r.how.Spare == 0 {
		r.begin()
		return
	}
	var models []*cluster.Machine
	for _, m := range r.left {
		if !slices.ContainsFunc(models, func(other *cluster.Machine) bool { return other.Place.Zone == m.Place.Zone }) {
			models = append(models, m)
		}
	}
	first := r.in.Dice.Choose("upgrade", "zone", len(models))
	for i := range int(r.how.Spare) {
		model := models[(first+i)%len(models)]
		r.add(model, r.in.FreeName(model.Place.Node+"-spare-", 1), func(m *cluster.Machine) {
			if r.spares = append(r.spares, m); len(r.spares) == int(r.how.Spare) {
				r.begin()
			}
		})
	}
}

func (r *replacement) begin() {
	if !r.how.Cordon {
		r.next()
		return
	}
	var names []string
	for _, m := range r.left {
		names = append(names, m.Place.Node)
	}
	r.fleet.typed("cordon "+strings.Join(names, " "), r.step, func(error) { r.next() })
}

// next begins with as many nodes as may go now, or ends the upgrade.
func (r *replacement) next() { r.later(r.order) }

// later calls f as a part of the step, unless the upgrade is over.
func (r *replacement) later(f func()) {
	if !r.errand.Over() {
		r.in.Because(r.in.Cause, "step", f)
	}
}

func (r *replacement) order() {
	for len(r.left) > 0 && !r.errand.Over() {
		old, busy := r.left[0], r.surging+r.unavailable
		if busy >= r.how.Surge+r.how.Unavailable || busy > 0 && r.how.Order == "zones" && old.Place.Zone != r.zone {
			return
		}
		if r.left, r.zone = r.left[1:], old.Place.Zone; !old.Gone {
			r.replace(old)
		}
	}
	switch {
	case r.errand.Over() || r.surging+r.unavailable > 0:
	case len(r.blocked) > 0: // the spare nodes stand in for these
		r.stop()
	case len(r.spares) > 0:
		spare := r.spares[0]
		r.spares = r.spares[1:]
		r.retire(spare, r.next, func() { spare.Delete(r.step, false); r.next() })
	default:
		r.errand.Done()
	}
}

// replace takes one node through the upgrade.
func (r *replacement) replace(old *cluster.Machine) {
	if r.surging < r.how.Surge {
		r.surging++
		done := func() { r.surging--; r.next() }
		r.add(old, r.fleet.successor(old.Place.Node), func(*cluster.Machine) {
			r.retire(old, done, func() { old.Delete(r.step, false); done() })
		})
		return
	}
	r.unavailable++
	done := func() { r.unavailable--; r.next() }
	r.retire(old, done, func() { r.renew(old, done) })
}

// renew brings a drained node back, or another in its place.
func (r *replacement) renew(old *cluster.Machine, done func()) {
	name := old.Place.Node
	uncordon := func() {
		r.whenReady(name, func() { r.fleet.typed("uncordon "+name, r.step, func(error) { done() }) })
	}
	switch {
	case r.how.Machine == "reimaged":
		old.Reimage(r.step, uncordon)
	case r.how.Machine == "kept" && old.Down != nil:
		done() // nobody can upgrade it
	case r.how.Machine == "kept":
		r.in.After(KubeletUpgrade, func() { r.later(func() { old.RestartKubelet(); uncordon() }) })
	default:
		old.Delete(r.step, false)
		r.add(old, r.fleet.successor(name), func(*cluster.Machine) { done() })
	}
}

// add adds a machine like another, and waits until it is Ready.
func (r *replacement) add(like *cluster.Machine, name string, then func(*cluster.Machine)) {
	r.in.JoinLike(like, name, 0, func(m *cluster.Machine) { r.whenReady(name, func() { then(m) }) })
}

// whenReady waits until a node is Ready according to the API server.
func (r *replacement) whenReady(name string, then func()) {
	node, ok := store.Get[*corev1.Node](r.in.Store.View(), "", name)
	switch {
	case r.errand.Over():
	case ok && condition.NodeReady(node) && !slices.ContainsFunc(node.Spec.Taints, notReady):
		then()
	default:
		r.in.After(readyLook, func() { r.whenReady(name, then) })
	}
}

func notReady(t corev1.Taint) bool { return t.Key == corev1.TaintNodeNotReady }

// retire drains an old node, and then calls drained. If the drain fails, the upgrade does that all the same, calls
// skipped, or stops.
func (r *replacement) retire(old *cluster.Machine, skipped, drained func()) {
	name := old.Place.Node
	soak := func(error) {
		if r.how.Soak == 0 {
			r.later(drained)
		} else {
			r.in.After(r.how.Soak, func() { r.later(drained) })
		}
	}
	r.fleet.drain(name, r.how.Timeout, r.step, func(err error) {
		r.later(func() {
			switch {
			case err == nil || r.how.Then == "force":
				soak(nil)
			case r.how.Then == "delete":
				r.fleet.typed(drainLine(name, lastGrace)+" --disable-eviction", r.step, soak)
			default:
				r.blocked = append(r.blocked, fmt.Errorf("node %s could not be drained: %w", name, err))
				if len(r.blocked) > int(r.how.Blocked) {
					r.stop()
				} else {
					skipped()
				}
			}
		})
	})
}

// stop fails the upgrade, and interrupts its other drains.
func (r *replacement) stop() {
	r.fleet.terminals.InterruptAll(r.step)
	err := r.blocked[0]
	if len(r.blocked) > 1 {
		err = errors.Join(r.blocked...)
	}
	r.errand.Fail(err)
}

// successor returns the name of the node that replaces another: node-a-v2 for node-a, and node-a-v3 for that.
func (f *Fleet) successor(name string) string {
	if m := versioned.FindStringSubmatch(name); m != nil {
		name = m[1]
	}
	return f.cluster.FreeName(name+"-v", 2)
}

var versioned = lazy.Regexp(`^(.+)-v[0-9]+$`)
