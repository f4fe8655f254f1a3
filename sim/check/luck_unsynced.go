package check

import (
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/invariants"
)

// exposed returns the shards whose last writes survive a run's power failure only if they happen to be synced, and the
// lag of their database.
func (b *Suite) exposed(r *run, l *layout) (shards []string, lag *software.Lag) {
	var gone []string
	switch r.drill.ID {
	case "node-power", twoNodes.ID:
		gone = l.in(nodes, r.nodes()...)
	case "zone-outage":
		gone = l.in(zones, r.what)
	case "blackout":
		gone = l.pods()
	}
	program, _ := b.base.Recognised(l.head)
	if gone == nil || program == nil || program.Lag == nil || b.base.SyncsEachWrite(l.head) || b.base.Caches(l.head) {
		return nil, nil
	}
	process := rules.ProcessOf(l.head.Runs)
	majority := lang.Settings[lang.Partitions](&process).Acknowledges == lang.AckMajority
	// Without a failover, a Redis primary returns with what it has synced, and its replicas copy that.
	keepsPrimaries := rules.KindOf(l.head.Runs) == software.RedisCluster && l.outvoted(gone)
	for i := range l.parts {
		shard := &l.parts[i]
		n := left(shard.Copies, gone)
		if n == 0 || majority && n < shard.Needs || keepsPrimaries && slices.Contains(gone, shard.Leader) {
			shards = append(shards, shard.Name)
		}
	}
	return shards, program.Lag
}

// beforeSync returns a run that was lucky to lose nothing, with its fault moved to just after a write to an
// exposed shard. Until then the two runs are the same, so that write occurs again.
func (p *played) beforeSync() (r run, ok bool) {
	if p.result.Exposed == "" {
		return run{}, false
	}
	written, ok := lastUnsynced(p.exposedWrites())
	if !ok {
		return run{}, false
	}
	r = p.run
	r.order, r.at = "the power fails just after a write", written.Truncate(time.Millisecond)+time.Millisecond
	r.early, r.steps = p.at-r.at, slices.Clone(r.steps)
	for i := range r.steps {
		r.steps[i].At -= r.early
	}
	return r, true
}

// lastUnsynced returns the last write that does not coincide with a sync. The simulated appendfsync everysec syncs one
// second after a write, which is just when a client with a steady rate may send another.
func lastUnsynced(writes []time.Duration) (at time.Duration, ok bool) {
	const jitter = 100 * time.Millisecond
	for _, write := range slices.Backward(writes) {
		syncsIt := func(earlier time.Duration) bool { return (earlier + time.Second - write).Abs() < jitter }
		if !slices.ContainsFunc(writes, syncsIt) {
			return write, true
		}
	}
	return 0, false
}

// exposedWrites returns when the exposed shards acknowledged writes before the drill.
func (p *played) exposedWrites() (all []time.Duration) {
	var exposed []string
	for i := range p.in.layouts {
		shards, _ := p.in.exposed(&p.run, &p.in.layouts[i])
		exposed = append(exposed, shards...)
	}
	for _, request := range p.rec.Requests {
		wrote := func(op invariants.Operation) bool {
			return op.Write && op.Outcome == invariants.Acknowledged && op.Return == request.Until
		}
		if request.Until < p.at && slices.Contains(exposed, request.Part) && slices.ContainsFunc(p.rec.History, wrote) {
			all = append(all, request.Until)
		}
	}
	return all
}
