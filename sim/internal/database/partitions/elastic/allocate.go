package elastic

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"
)

// concurrent is both node_concurrent_recoveries (ThrottlingAllocationDecider.java) and cluster_concurrent_rebalance.
const concurrent = 2

// allocator is one pass of AllocationService.java over a state.
type allocator struct {
	*state
	now          time.Duration
	enable       string
	names, hosts string // those that are excluded
	bug          string
	zones        int // over how many it spreads the copies of a shard; 0: it does not

	load, incoming, outgoing map[string]int // by node ID
	used                     map[string]int64
	moving                   int
	wake                     time.Duration // when the first delay ends
}

func (s *Server) allocator(st *state) *allocator {
	a := &allocator{state: st, now: s.Host.Now(), enable: cmp.Or(s.setting(st, enableKey), "all"), names: s.setting(st, excludeKey), hosts: s.setting(st, hostKey),
		bug: s.Bug, load: map[string]int{}, incoming: map[string]int{}, outgoing: map[string]int{}, used: map[string]int64{}}
	if s.aware {
		a.zones = max(s.forced, st.countZones())
	}
	st.eachShard(func(_ ref, ix *index, sh *shard) {
		for _, c := range sh.Copies {
			a.book(ix, sh, c)
		}
	})
	return a
}

func (a *allocator) book(ix *index, sh *shard, c placed) {
	if c.Stage == away {
		return
	}
	a.load[c.Disk]++
	a.used[c.Disk] += ix.size(a.now)
	if c.Stage == initializing && !sh.Fresh {
		a.incoming[c.Disk]++
		a.outgoing[sh.Primary]++
	}
	if c.Replaces != "" {
		a.load[c.Replaces]--
		a.moving++
	}
}

func (s *Server) reroute(st *state) {
	a, r := s.allocator(st), s.reign
	st.eachShard(a.findPrimary)
	st.eachShard(a.findReplicas)
	st.eachShard(a.moveAway)
	// cluster.routing.allocation.allow_rebalance is always from 8.16 on (github.com/elastic/elasticsearch/pull/111015), and else indices_all_active.
	if a.enable == "all" && (!s.fork && s.release >= 81600 || st.colour() == green) {
		st.eachShard(a.rebalance)
	}
	if r.wake != nil {
		r.wake.Cancel()
	}
	if a.wake > 0 {
		r.wake = s.After(a.wake-a.now, func() {
			if s.reign == r {
				s.submit(nil, nil)
			}
		})
	}
}

// setPrimary begins a new primary term. Recoveries from the old primary fail.
func (sh *shard) setPrimary(disk string, version uint64) {
	sh.Primary, sh.Term = disk, version
	sh.cancel(func(placed) bool { return true })
}

// cancel ends recoveries. A node that had a copy before still has that.
func (sh *shard) cancel(which func(placed) bool) {
	for i := range sh.Copies {
		if c := &sh.Copies[i]; c.Stage == initializing && which(*c) {
			c.Stage, c.Replaces = away, ""
		}
	}
	sh.drop(func(c placed) bool { return c.Stage == away && c.Left == 0 })
}

// findPrimary promotes the replica on the newest node (RoutingNodes.java), or else opens a copy that is in sync (PrimaryShardAllocator.java). No
// setting forbids either.
func (a *allocator) findPrimary(_ ref, ix *index, sh *shard) {
	if sh.Primary != "" {
		return
	}
	var best *placed
	for i := range sh.Copies {
		c := &sh.Copies[i]
		if a.onDisk(c.Disk) != nil && (c.InSync || a.bug == bugPromotesStale) && (best == nil || a.before(c, best)) {
			best = c
		}
	}
	if best == nil && a.bug == bugStartsEmpty {
		sh.Fresh, sh.Copies = true, nil
	}
	if best != nil {
		if best.Stage == away {
			best.Stage, best.ID, best.InSync = started, a.Version, true
			a.book(ix, sh, *best)
		}
		sh.setPrimary(best.Disk, a.Version)
	} else if n := a.lightest(ix, sh, ""); sh.Fresh && a.enable != "none" && n != nil {
		sh.setPrimary(n.Disk, a.Version)
		a.assign(ix, sh, n, "")
	}
}

func (a *allocator) before(c, other *placed) bool {
	return cmp.Or(cmp.Compare(c.Stage, other.Stage), cmp.Compare(a.onDisk(c.Disk).Release, a.onDisk(other.Disk).Release)) > 0
}

// findReplicas prefers a node that still has the shard. For a node that has left it waits (ReplicaShardAllocator.java).
func (a *allocator) findReplicas(_ ref, ix *index, sh *shard) {
	if sh.leader() == nil {
		return
	}
	missing := a.trim(ix, sh)
	if a.enable != "all" {
		return
	}
	for _, c := range slices.Clone(sh.Copies) {
		switch n, until := a.onDisk(c.Disk), c.Left+ix.Delay; {
		case c.Stage != away || missing <= 0:
		case n != nil && a.allows(ix, sh, n, ""):
			missing--
			a.recover(ix, sh, n, "")
		case n == nil && until > a.now:
			missing--
			a.wake = min(cmp.Or(a.wake, until), until)
		}
	}
	for range missing {
		a.recover(ix, sh, a.lightest(ix, sh, ""), "")
	}
}

// trim drops the copies that a shard no longer needs, and returns how many it lacks.
func (a *allocator) trim(ix *index, sh *shard) (missing int) {
	surplus := sh.count(started) - ix.Copies
	if surplus >= 0 {
		sh.drop(func(c placed) bool {
			if c.Stage == started && c.Disk != sh.Primary {
				surplus--
				return surplus >= 0
			}
			return c.Stage != started && c.Replaces == ""
		})
	}
	missing = ix.Copies
	for _, c := range sh.Copies {
		if c.Stage != away && c.Replaces == "" {
			missing--
		}
	}
	return missing
}

func (a *allocator) moveAway(_ ref, ix *index, sh *shard) {
	for _, c := range sh.Copies {
		may := a.enable == "all" || a.enable == "primaries" && c.Disk == sh.Primary
		if !may || c.Stage != started || sh.count(initializing) > 0 {
			continue
		}
		if n := a.onDisk(c.Disk); !a.suits(ix, n) || a.above(n, highWatermark, 0) || a.crowds(ix, sh, n, c.Disk) {
			a.recover(ix, sh, a.lightest(ix, sh, c.Disk), c.Disk)
		}
	}
}

// rebalance evens out the numbers of shards. It moves none that lacks a copy (RebalanceOnlyWhenActiveAllocationDecider.java). The real balancer also
// weighs indices, sizes and write load.
func (a *allocator) rebalance(_ ref, ix *index, sh *shard) {
	if a.moving >= concurrent || sh.count(started) < max(ix.Copies, len(sh.Copies)) {
		return
	}
	from := slices.MaxFunc(sh.Copies, func(x, y placed) int { return cmp.Compare(a.load[x.Disk], a.load[y.Disk]) })
	if to := a.lightest(ix, sh, from.Disk); to != nil && a.load[from.Disk] > a.load[to.Disk]+1 {
		a.recover(ix, sh, to, from.Disk)
	}
}

// suits is FilterAllocationDecider.java and DataTierAllocationDecider.java.
func (a *allocator) suits(ix *index, n *node) bool {
	tier := n.Hot
	if ix.Warm && slices.ContainsFunc(a.Nodes, func(n node) bool { return n.Warm }) {
		tier = n.Warm
	}
	return tier && !matches(a.names, path.Base(n.Name)) && !matches(a.hosts, n.Host)
}

func matches(patterns, value string) bool {
	return patterns != "" && value != "" && slices.ContainsFunc(strings.Split(patterns, ","), func(pattern string) bool {
		is, _ := path.Match(strings.TrimSpace(pattern), value)
		return is
	})
}

// allows adds SameShardAllocationDecider.java, DiskThresholdDecider.java, and NodeVersionAllocationDecider.java: an older node might not read the
// files of the primary.
func (a *allocator) allows(ix *index, sh *shard, n *node, replaces string) bool {
	if c := sh.on(n.Disk); c != nil && c.Stage != away || !a.suits(ix, n) || a.crowds(ix, sh, n, replaces) {
		return false
	}
	return sh.Fresh || !n.Release.older(a.onDisk(sh.Primary).Release) && !a.above(n, lowWatermark, 0) && !a.above(n, highWatermark, ix.size(a.now))
}

func (a *allocator) lightest(ix *index, sh *shard, replaces string) (best *node) {
	if sh.Primary == "" && !sh.Fresh {
		return nil
	}
	for i := range a.Nodes {
		if n := &a.Nodes[i]; (best == nil || a.load[n.Disk] < a.load[best.Disk]) && a.allows(ix, sh, n, replaces) {
			best = n
		}
	}
	return best
}

// recover has a node, if there is one, copy a shard from its primary, unless either is busy with others.
func (a *allocator) recover(ix *index, sh *shard, n *node, replaces string) {
	if n != nil && a.incoming[n.Disk] < concurrent && a.outgoing[sh.Primary] < concurrent {
		a.assign(ix, sh, n, replaces)
	}
}

// assign lets a node that has the shard fetch only what it has missed.
func (a *allocator) assign(ix *index, sh *shard, n *node, replaces string) {
	c := sh.on(n.Disk)
	if c != nil {
		c.Bytes = ix.grown(c.Left, a.now)
	} else {
		sh.Copies = append(sh.Copies, placed{Node: n.Name, Disk: n.Disk, Bytes: ix.size(a.now)})
		c = &sh.Copies[len(sh.Copies)-1]
	}
	c.ID, c.Stage, c.Replaces = a.Version, initializing, replaces
	a.book(ix, sh, *c)
}

// What nodes tell the master about copies (ShardStateAction.java). Only a report from the present primary term counts.
type (
	copyRef struct {
		Shard    ref
		Term, ID uint64
		Disk     string
	}
	shardStarted copyRef
	markStale    copyRef
)

func (s *Server) changeCopy(m copyRef, change func(st *state, sh *shard, c *placed)) {
	if s.reign == nil {
		return
	}
	s.submit(func(st *state) error {
		if _, sh := st.shard(m.Shard); sh != nil && sh.Term == m.Term {
			if c := sh.on(m.Disk); c != nil && c.ID == m.ID && c.Stage != started {
				change(st, sh, c)
			}
		}
		return nil
	}, nil)
}

func (m markStale) reach(s *Server, _ string) {
	s.changeCopy(copyRef(m), func(_ *state, _ *shard, c *placed) { c.InSync = false })
}

func (m shardStarted) reach(s *Server, _ string) {
	s.changeCopy(copyRef(m), func(st *state, sh *shard, c *placed) {
		if c.Stage != initializing {
			return
		}
		from := c.Replaces
		c.Stage, c.InSync, c.Replaces, sh.Fresh = started, true, "", false
		if sh.drop(func(old placed) bool { return old.Disk == from }); from == sh.Primary {
			sh.setPrimary(m.Disk, st.Version)
		}
	})
}
