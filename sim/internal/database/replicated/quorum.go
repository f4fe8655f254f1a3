package replicated

import (
	"math"
	"strconv"

	coordinationv1 "k8s.io/api/coordination/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
)

// acknowledge acknowledges the writes that enough instances have.
func (i *Instance) acknowledge() {
	if i.options.Mode == scenarios.Sync {
		i.resize()
	}
	for len(i.pending) > 0 && i.enough(i.pending[0].index) {
		first := i.pending[0]
		i.pending = i.pending[1:]
		first.answer(nil, nil)
	}
}

// SetChanged makes a primary recompute how many instances must have its writes.
func (i *Instance) SetChanged() {
	if i.primary {
		i.host.Because(i.host.Causing(), i.Actor(), i.acknowledge)
	}
}

// enough reports whether enough instances have an entry to acknowledge it.
func (i *Instance) enough(index int) bool {
	switch i.options.Mode {
	case scenarios.Sync:
		return i.quorum(index, i.told.replicas) && i.quorum(index, i.resizing) && i.quorum(index, i.replicas())
	case scenarios.SemiSync:
		return i.relaxed || i.having(index, math.MaxInt) > 0
	}
	return true
}

// having counts the replicas with an ordinal below a bound that have an entry.
func (i *Instance) having(index, below int) (n int) {
	for ordinal, has := range i.has {
		if has > index && ordinal < below {
			n++
		}
	}
	return n
}

// quorum reports whether enough of this many ordinals have an entry. Of none, none are needed.
func (i *Instance) quorum(index, replicas int) bool {
	below := replicas
	if set := i.host.Set(); set != nil {
		below += identity.Start(set)
	}
	have := i.having(index, below)
	if identity.Ordinal(i.Pod) < below {
		have++
	}
	return replicas == 0 || have >= needed(i.options, replicas)
}

// replicas returns the present replicas of its set, or 0 if the set was deleted.
func (i *Instance) replicas() int {
	if set := i.host.Set(); set != nil {
		return identity.Replicas(set)
	}
	return 0
}

// resize changes the number of replicas in the Lease after the set was scaled, once enough instances have all entries. Until then, a write
// also needs enough of the former replicas. So a primary elected with either number has every acknowledged write.
func (i *Instance) resize() {
	want := i.replicas()
	if i.resizing != 0 || want == 0 || want == i.told.replicas || !i.quorum(len(i.log.entries)-1, want) {
		return
	}
	i.resizing = want
	i.propose(i.life)
}

// propose sends the change to the API server, and retries until it is done or the instance is no longer the primary.
func (i *Instance) propose(life int) {
	told, want := i.told, i.resizing
	if i.over(life) || want == 0 {
		return
	}
	i.host.Call("lease", func(api *store.Client) func() {
		_, done := i.all.updateLease(api, i.Set, told, func(lease *coordinationv1.Lease) {
			if i.all.leadershipOf(lease).changes == told.changes { // otherwise this is an old call, and the change was already made
				lease.Annotations[replicasAnnotation] = strconv.Itoa(want)
				lease.Annotations[changesAnnotation] = strconv.Itoa(told.changes + 1)
			}
		})
		return func() {
			if done && !i.over(life) && i.told.changes == told.changes {
				i.told.replicas, i.told.changes, i.resizing = want, told.changes+1, 0
				i.acknowledge()
			}
		}
	})
	i.host.After(workload.Retry, func() { i.propose(life) })
}

// needed returns how many of a set's instances must have a write, with synchronous replication.
func needed(o scenarios.Replication, replicas int) int {
	if o.SyncReplicas > 0 {
		return o.SyncReplicas
	}
	return replicas/2 + 1
}
