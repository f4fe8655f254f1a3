package ring

import "slices"

// How a member finds the ring when it starts (apache/cassandra: gms/Gossiper.java, doShadowRound). Cassandra knows the others by their
// addresses alone. It looks up the names of the seeds when it starts, and then only for nodetool reloadseeds.

type (
	// shadowRound asks a member about the ring, without becoming known.
	shadowRound struct{}
	shadowReply struct {
		Table  []entry
		Down   []string
		Asking bool // the sender is in its own shadow round
	}
)

func (shadowRound) Routine() {}
func (shadowReply) Routine() {}

// lookUpSeeds keeps the seeds whose names resolve. A pod has its own name in /etc/hosts.
func (r *Ring) lookUpSeeds(done func()) {
	if !r.byAddress {
		r.resolved = r.seeds
		r.survey()
		done()
		return
	}
	var found []string
	each(r.seeds, func(seed string, done func(bool)) {
		r.Resolve(r.HostOf(seed), func(ips []string) {
			if len(ips) > 0 {
				r.Pin(seed, ips[0])
			}
			if len(ips) > 0 || seed == r.ID {
				found = append(found, seed)
			}
			done(true)
		})
	}, func(string) {
		r.resolved = found
		r.survey()
		done()
	})
}

// remember makes it reach members at the addresses that gossip has for them.
func (r *Ring) remember(entries []entry) {
	for _, e := range entries {
		if r.byAddress && e.Status != left && !r.superseded(e.HostID) {
			r.Pin(e.Pod, e.IP)
		}
	}
}

// isSeed reports whether it takes its place without streaming.
func (r *Ring) isSeed() bool {
	return slices.Contains(r.seeds, r.ID) && (!r.queues || r.seeds[0] == r.ID)
}

// joined reports whether its files are those of a member. A restart ends a decommission.
func (r *Ring) joined() bool { return r.self().Status == normal || r.self().Status == leaving }

// findRing begins the shadow round, which a seed ends by itself if nobody answers. Any other member exits then, even one with data.
func (r *Ring) findRing() {
	if r.Replace != "" && r.isSeed() && !r.joined() { // a seed cannot replace a node, so the person has named other seeds
		r.seeds = without(r.Listed(), []string{r.ID})
	}
	r.lookUpSeeds(func() {
		alone := len(without(r.contacts, []string{r.ID})) == 0
		switch {
		case len(r.resolved) == 0:
			r.Quit(seedsUnknown)
		case r.isSeed() && (alone || r.queues), r.joined() && !r.byAddress:
			r.takePlace()
		default:
			r.askRing()
		}
	})
}

func (r *Ring) askRing() {
	r.phase, r.alsoAsking = asking, nil
	r.attempt++
	r.SendAll(r.contacts, shadowRound{})
	switch {
	case r.isSeed():
		r.After(r.ringDelay, r.during(r.takePlace))
	case !r.queues:
		r.After(2*r.ringDelay, r.during(func() { r.Quit(noSeeds) }))
	}
}

func (r *Ring) answerRound(to string) {
	if r.phase == asking || r.phase == settling || r.phase == serving {
		r.Send(to, shadowReply{r.Table, r.down, r.phase == asking})
	}
}

// hearReply ends the shadow round, if the reply is that of a member or all seeds are starting too. A new member cannot have the address of
// an old one, unless it replaces that (Gossiper.isSafeForStartup).
func (r *Ring) hearReply(from string, m shadowReply) {
	if r.phase != asking || r.attempt == 0 {
		return
	}
	streams := !r.isSeed() && !r.joined()
	replaces := streams && (r.Replace != "" || r.replaces)
	hasAddress := func(e entry) bool { return e.IP == r.IP && e.HostID != r.HostID && e.Status == normal }
	switch r.via = from; {
	case m.Asking:
		if r.alsoAsking = append(r.alsoAsking, from); !streams && len(without(r.resolved, append(r.alsoAsking, r.ID))) == 0 {
			r.takePlace()
		}
	case !r.queues && !r.joined() && !replaces && slices.ContainsFunc(m.Table, hasAddress):
		r.Quit(r.addressTaken(m.Table))
	case streams:
		r.join(m)
	default:
		r.takePlace()
	}
}

// takePlace makes it a member at once. A seed never streams, so a new one owns its ranges without their data (StorageService.shouldBootstrap).
func (r *Ring) takePlace() {
	if !r.joined() {
		r.announce(r.newcomer(), normal)
	}
	r.settle()
}

// podsOf returns the pods of the members in a table, other than this one.
func (r *Ring) podsOf(table []entry) (pods []string) {
	for _, e := range table {
		if e.Status == normal && e.Pod != r.ID {
			pods = append(pods, e.Pod)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(pods)))
}
