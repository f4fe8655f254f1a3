package ring

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"statefulsim/sim/trace"
)

// The steps of a join are those of apache/cassandra: service/StorageService.java (prepareToJoin, joinTokenRing, bootstrap).

// settleTime is how long a member watches gossip before it opens its port for clients (gms/Gossiper.java, waitToSettle).
const settleTime = 8 * time.Second

// replaceFlags are the flags with which a new member takes the place of a dead one, in Cassandra and in ScyllaDB.
var replaceFlags = []string{"*replace*address*", "*replace*node*first*boot"}

// newcomer returns the member's own entry. A volume without a host ID gets a new one.
func (r *Ring) newcomer() entry {
	if r.HostID == "" {
		r.HostID = fmt.Sprintf("%08x", r.Draw("host ID", 1<<30))
	}
	return entry{HostID: r.HostID, Pod: r.ID, Tokens: r.HostID, Born: cmp.Or(r.self().Born, r.Host.Now())}
}

// enlist makes it one of the members that its configuration lists. A further server of MinIO is no member; other software registers itself.
func (r *Ring) enlist() {
	r.HostID, r.phase, r.resolved = r.ID, serving, r.seeds
	pods := r.Listed()
	if !r.erasure {
		pods = append(pods, r.ID)
	}
	var table []entry
	for _, pod := range pods {
		table = append(table, entry{HostID: pod, Pod: pod, Tokens: pod, Status: normal})
	}
	r.merge(table)
	if r.self().Status == "" {
		r.Quit(r.unlisted())
		return
	}
	if r.survey(); r.erasure {
		r.dial()
	} else {
		r.spread()
	}
}

func (r *Ring) settle() {
	r.phase = settling
	r.announce(r.self(), normal)
	r.After(settleTime, func() {
		if r.phase == settling {
			r.phase = serving
		}
	})
}

// during returns a function that runs f unless the member has begun anew or gone on to another phase since.
func (r *Ring) during(f func()) func() {
	attempt, phase := r.attempt, r.phase
	return func() {
		if r.attempt == attempt && r.phase == phase {
			f()
		}
	}
}

// join announces the member's tokens, unless another member is on the move. Two that ask at the same instant do not see each other.
func (r *Ring) join(m shadowReply) {
	self := r.newcomer()
	for _, e := range m.Table {
		moves := (e.Status == booting || e.Status == leaving) && e.Pod != r.ID && !slices.Contains(m.Down, e.HostID)
		if moves && !r.queues {
			r.Quit(notAlone)
		}
		if moves {
			return
		}
	}
	r.merge(m.Table)
	if dead, found := r.predecessor(m.Down); found {
		self.Tokens, self.Replaces = dead.Tokens, dead.HostID
	}
	r.phase = joining
	r.announce(self, booting)
	r.After(r.ringDelay, r.during(r.bootstrap))
}

// predecessor returns the dead member that it is told to replace.
func (r *Ring) predecessor(down []string) (dead entry, found bool) {
	pod := r.Replace
	if pod == "" && r.replaces {
		pod = r.ID
	}
	for _, id := range r.now.members {
		if e := r.entry(id); e.Pod == pod && (pod == r.ID || slices.Contains(down, id)) {
			return e, true
		}
	}
	return entry{}, false
}

// bootstrap streams the member's ranges, and then makes it their owner.
func (r *Ring) bootstrap() {
	for _, id := range r.those(r.hands) {
		if !r.up(id) {
			r.Quit(r.sourceDown(id))
			return
		}
	}
	var failure error
	finish := r.during(func() {
		if failure != nil {
			r.Quit(&trace.Trouble{Says: failure.Error()})
			return
		}
		if dead := r.self().Replaces; dead != "" {
			r.announce(r.entry(dead), left)
		}
		r.settle()
	})
	r.stream("the data of its ranges", trace.Bootstrapped{}, r.hands, func(id string, place uint32) bool { return id == r.HostID && r.gains(id, place) }, func(err error) {
		failure = err
		finish()
	})
}

// hands reports whether a member streams a place to this one. That has to be the owner that gives the place up, so that the new owners have
// all that the old ones had (dht/RangeStreamer.java). If none does, or that one is being replaced, it is those that are up.
func (r *Ring) hands(id string, place uint32) bool {
	if !r.gains(r.HostID, place) {
		return false
	}
	owners := r.owners(r.now, place)
	if gone := without(owners, r.owners(r.next, place)); len(gone) > 0 && r.self().Replaces == "" {
		return slices.Contains(gone, id)
	}
	return slices.Contains(owners, id) && r.up(id)
}
