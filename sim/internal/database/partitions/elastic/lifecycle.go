package elastic

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/trace"
)

// The watermarks of a disk, in percent (DiskThresholdSettings.java): no new replicas, shards move away, no writes.
const (
	lowWatermark  = 85
	highWatermark = 90
	floodStage    = 95
)

func (a *allocator) above(n *node, percent, more int64) bool {
	return n.Capacity > 0 && a.used[n.Disk]+more > n.Capacity/100*percent
}

// watchDisks looks at the disks every 30 s (cluster.info.update.interval). Only ingest fills them.
func (s *Server) watchDisks(r *reign) {
	if s.Ingest > 0 {
		s.during(r, 30*time.Second, func() {
			s.submit(func(st *state) error { s.flood(st); return nil }, nil)
			s.watchDisks(r)
		})
	}
}

// flood blocks every index with a shard on a full node, until all its nodes are below the high watermark (DiskThresholdMonitor.java).
func (s *Server) flood(st *state) {
	a := s.allocator(st)
	for i := range st.Indices {
		ix, limit := &st.Indices[i], int64(floodStage)
		if ix.Flooded {
			limit = highWatermark
		}
		full := find(st.Nodes, func(n *node) bool {
			return a.above(n, limit, 0) && slices.ContainsFunc(ix.Shards, func(sh shard) bool { return sh.on(n.Disk) != nil })
		})
		if full != nil && !ix.Flooded {
			s.Tell(trace.Headline, trace.VerbLog, "", "blocks writes to "+ix.Name+": the disk of "+full.Name+" is above the flood-stage watermark")
		}
		if ix.Flooded != (full != nil) { // a blocked index does not grow
			ix.Base, ix.Since = ix.size(a.now), a.now
		}
		ix.Flooded = full != nil
	}
}

// policy is the lifecycle of a data stream that takes the ingest.
type policy struct {
	Stream       string
	Generation   int
	Rollover     time.Duration
	Warm, Delete time.Duration // after the rollover; never if the policy has no such phase
	Allocates    bool          // the warm phase has an action that waits for all copies before the index moves
}

const never time.Duration = -1

// putPolicy also stands for the template and the data stream that use the policy.
func putPolicy(s *Server, st *state, c call) error {
	has := func(prefix string) (found bool) {
		for key := range c.body {
			found = found || strings.HasPrefix(key, "policy.phases."+prefix)
		}
		return found
	}
	age := func(phase string) time.Duration {
		if !has(phase) {
			return never
		}
		return duration(c.body["policy.phases."+phase+".min_age"], 0)
	}
	p := policy{Stream: c.names[0], Rollover: duration(c.body["policy.phases.hot.actions.rollover.max_age"], 0), Warm: age("warm"), Delete: age("delete"),
		Allocates: has("warm.actions.allocate") || has("warm.actions.shrink")}
	switch {
	case s.fork:
		return errors.New("OpenSearch has Index State Management instead, which is not simulated")
	case p.Rollover == 0:
		return errors.New("a policy needs policy.phases.hot.actions.rollover.max_age; other conditions are not simulated")
	case st.Policy != nil:
		p.Stream, p.Generation = st.Policy.Stream, st.Policy.Generation
		st.Policy = &p
	default:
		st.Policy = &p
		s.rollOver(st)
	}
	return nil
}

// rollOver sends the ingest to a new index, with a shard for each hot node, and as many replicas as the index before it.
func (s *Server) rollOver(st *state) {
	copies, hot := 2, 0
	for i := range st.Indices {
		if ix := &st.Indices[i]; ix.Stopped == 0 && (ix.Managed || ix.Name == clientIndex) {
			ix.Stopped, copies = s.Host.Now(), ix.Copies
		}
	}
	for _, n := range st.Nodes {
		if n.Hot {
			hot++
		}
	}
	p := *st.Policy
	p.Generation++
	ix := s.create(st, fmt.Sprintf("%s-%06d", p.Stream, p.Generation), max(hot, 1), copies)
	ix.Managed, ix.Rate, st.Policy = true, s.Ingest/int64(len(ix.Shards)), &p
	s.note("rolls over to %s", ix.Name)
}

// pollLifecycle looks at the indices every 10 minutes. It wakes each minute at least, to see whether that interval was changed.
func (s *Server) pollLifecycle(r *reign, last time.Duration) {
	interval := max(time.Second, duration(s.setting(s.applied, pollKey), 10*time.Minute))
	if now := s.Host.Now(); now-last >= interval {
		if last = now; s.applied.Policy != nil {
			s.submit(func(st *state) error { s.runLifecycle(st); return nil }, nil)
		}
	}
	s.during(r, min(interval, time.Minute), func() { s.pollLifecycle(r, last) })
}

func (s *Server) runLifecycle(st *state) {
	a, p, rolls := s.allocator(st), st.Policy, false
	for i := range st.Indices {
		ix := &st.Indices[i]
		if !ix.Managed || ix.Stopped == 0 {
			rolls = rolls || ix.Managed && a.now-ix.Born >= p.Rollover
			continue
		}
		step := a.step(ix)
		if step != ix.Step && strings.HasPrefix(step, "check-") && ix.colour() != green {
			s.Tell(trace.Headline, trace.VerbLog, "", "holds "+ix.Name+" in the lifecycle step "+step+": waiting for all shard copies to be active")
		}
		ix.Step = step
	}
	st.Indices = slices.DeleteFunc(st.Indices, func(ix index) bool {
		if ix.Step == "delete" {
			s.note("deletes %s", ix.Name)
		}
		return ix.Step == "delete"
	})
	if rolls {
		s.rollOver(st)
	}
}

// step takes a rolled index as far as it can go. The warm phase does not end while the index is yellow (AllocationRoutedStep.java,
// DataTierMigrationRoutedStep.java), so the delete phase does not begin.
func (a *allocator) step(ix *index) string {
	p, age := a.Policy, a.now-ix.Stopped
	if p.Warm != never && ix.Step != "complete" {
		misplaced := func(sh shard) bool {
			return slices.ContainsFunc(sh.Copies, func(c placed) bool { return c.Stage == started && !a.suits(ix, a.onDisk(c.Disk)) })
		}
		switch {
		case age < p.Warm:
			return ""
		case p.Allocates && !ix.Warm && ix.colour() != green:
			return "check-allocation"
		}
		if ix.Warm = true; ix.colour() != green || slices.ContainsFunc(ix.Shards, misplaced) {
			return "check-migration"
		}
	}
	if p.Delete != never && age >= p.Delete {
		return "delete"
	}
	return "complete"
}
