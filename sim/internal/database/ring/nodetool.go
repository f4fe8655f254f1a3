package ring

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

const replaceCommand = "cassandra -Dcassandra.replace_address_first_boot="

// Command runs nodetool, or restarts a join with the flag that replaces a dead member. Pods stand for addresses and host IDs.
func (r *Ring) Command(command string, done func(error)) {
	words := strings.Fields(command)
	gossiped := func(err error) { r.After(time.Second, func() { done(err) }) } // a round of gossip later, all know the result
	is := func(verb string) bool { return len(words) > 1 && words[0] == "nodetool" && words[1] == verb }
	switch {
	case r.listed:
		done(r.Unknown(command))
	case workload.Typed(command).Sends(replaceFlags...):
		_, pod, _ := strings.Cut(command, "=")
		done(r.replace(pod))
	case is("drain"):
		r.whenMember(done, func() { r.drain(func() { done(nil) }) })
	case is("reloadseeds"):
		r.whenMember(done, func() { r.lookUpSeeds(func() { r.spread(); gossiped(nil) }) })
	case is("repair"):
		r.whenMember(done, func() { r.repair(slices.Contains(words, "-pr"), done) })
	case is("decommission"):
		r.whenMember(done, func() { r.decommission(slices.Contains(words, "--force") || slices.Contains(words, "-f"), done) })
	case is("removenode") && len(words) == 3:
		r.whenMember(done, func() { r.remove(r.podNamed(words[2]), gossiped) })
	default:
		done(r.Unknown(command, "nodetool repair [-pr]", "nodetool decommission [--force]", "nodetool removenode POD", "nodetool drain",
			"nodetool reloadseeds", replaceCommand+"POD"))
	}
}

func (r *Ring) podNamed(name string) string {
	_, pod := trace.SplitName(name)
	return trace.Name(r.Pod.Namespace, pod)
}

// whenMember runs a command that needs a member of the ring. If the process has only just started, the command waits for gossip to settle.
func (r *Ring) whenMember(done func(error), run func()) {
	check := func() {
		if r.phase != serving || r.self().Status == left {
			done(errors.New(r.ID + " is no normal member of the ring: " + r.Status().Trouble.Says))
			return
		}
		run()
	}
	if r.phase == asking || r.phase == settling {
		r.After(settleTime+1, check)
		return
	}
	check()
}

func (r *Ring) replace(pod string) error {
	switch status := r.self().Status; {
	case pod == "":
		return errors.New("name the pod of the dead member: " + replaceCommand + "POD")
	case status != "" && status != booting:
		return errors.New("cannot replace an address with a node that is already bootstrapped")
	}
	r.Replace = r.podNamed(pod)
	r.Save(systemFile, r.saved)
	if r.phase == joining {
		r.askRing()
	}
	return nil
}

// drain closes the port for clients, tells the others, and syncs the files.
func (r *Ring) drain(done func()) {
	if r.phase != asking && r.phase != drained {
		r.SendAll(r.contacts, shutdown{r.HostID, r.Began})
	}
	r.phase = drained
	r.mark()
	r.hints.Sync(nil)
	r.log.Sync(done)
}

// stopTransports is what the default commit_failure_policy and disk_failure_policy do (service/DefaultFSErrorHandler.java). A member that
// has not started yet exits.
func (r *Ring) stopTransports() {
	switch r.phase {
	case serving:
		r.SendAll(r.contacts, shutdown{r.HostID, r.Began})
		r.phase, r.diskFailed = drained, true
	case asking, joining, settling:
		r.Quit(noSpace)
	}
}

// repair makes all owners of the member's ranges agree; with primary, only of the ranges that end at its own tokens.
func (r *Ring) repair(primary bool, done func(error)) {
	shares := func(id string, place uint32) bool {
		owners := r.owners(r.now, place)
		return slices.Contains(owners, id) && slices.Contains(owners, r.HostID) && (!primary || owners[0] == r.HostID)
	}
	r.stream("the differences that a repair found", trace.Repaired{}, shares, shares, done)
}

// decommission hands the member's rows to their next owners, and leaves the ring (service/StorageService.java).
func (r *Ring) decommission(force bool, done func(error)) {
	switch members := len(r.next.members); {
	case r.self().Status != normal || r.phase == drained:
		done(errors.New(r.ID + " is no normal member of the ring"))
	case members < 2:
		done(errors.New("no other normal nodes in the ring; decommission would be pointless"))
	case members <= r.copies && !force:
		done(fmt.Errorf("not enough live nodes to maintain the replication factor (RF = %d, N = %d); --force ignores that", r.copies, members))
	default:
		r.handOver(r.self(), func(id string, _ uint32) bool { return id == r.HostID }, done)
	}
}

// remove takes a dead member out of the ring. The next owners of its ranges get them from the copies that are left.
func (r *Ring) remove(pod string, done func(error)) {
	problem := errors.New("the ring has no member in " + pod)
	for _, id := range r.now.members {
		if e := r.entry(id); e.Pod == pod && r.up(id) {
			problem = errors.New(pod + " is alive and owns this ID; use decommission to remove it from the ring")
		} else if e.Pod == pod {
			r.handOver(e, func(id string, place uint32) bool { return r.up(id) && r.owns(r.now, id, place) }, done)
			return
		}
	}
	done(problem)
}

// handOver announces that a member leaves, streams its ranges to their next owners, and announces that it has left.
func (r *Ring) handOver(e entry, gives filter, done func(error)) {
	r.announce(e, leaving)
	gets := func(id string, place uint32) bool {
		return r.gains(id, place) && r.owns(r.now, e.HostID, place) && r.entry(id).Status != booting
	}
	r.After(r.ringDelay, func() {
		r.stream("the ranges of "+r.name(e.HostID)+" for their next owners", nil, gives, gets, func(err error) {
			if err != nil {
				r.announce(e, normal)
			} else {
				r.announce(e, left)
			}
			done(err)
		})
	})
}
