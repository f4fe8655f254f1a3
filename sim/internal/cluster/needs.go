package cluster

import (
	"fmt"
	"strconv"
	"time"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// How long a program waits for the set that it needs: at first, and once it is read-only. Both are assumptions.
const (
	needTimeout      = 3 * time.Second
	needTimeoutAgain = 500 * time.Millisecond
)

// need is what a process knows about the set without which it takes no writes.
type need struct {
	names *network.Cache
	unmet bool // at its last attempt
}

// write passes a write to the program, once the set that it needs has shown that it has a quorum.
func (p *Process) write(request any, answer workload.Reply) {
	set := p.Sandbox.Runs.Needs
	if set == "" || p.Sandbox.Runs.Is().Divides {
		p.Program.Serve(request, answer)
		return
	}
	p.askNeeded(set, func(err error) {
		p.whenRunning(func() {
			if p.Ended {
				return
			}
			if p.tellNeed(set, err); err != nil {
				answer(nil, fmt.Errorf("read-only: it needs %s, which has no quorum or cannot be reached", set))
				return
			}
			p.Program.Serve(request, answer)
		})
	})
}

// Needed implements workload.Needer.
func (s *seat) Needed(done func(error)) {
	if set := s.p.Sandbox.Runs.Needs; set != "" {
		s.p.askNeeded(set, done)
		return
	}
	done(nil)
}

// AskNeeded is Needed with a request of the program's own. Without such a set the answer is nil.
func (s *seat) AskNeeded(request any, done workload.Reply) {
	if set := s.p.Sandbox.Runs.Needs; set != "" {
		s.p.sendNeeded(set, request, done)
		return
	}
	done(nil, nil)
}

func (p *Process) askNeeded(set string, done func(error)) {
	p.sendNeeded(set, workload.Read{Key: "session"}, func(_ any, err error) { done(err) })
}

// sendNeeded sends a request to all members of a set, by their names. One answer suffices, since a member without a quorum gives none.
func (p *Process) sendNeeded(set string, request any, done workload.Reply) {
	c, s := p.cluster(), p.Sandbox
	if p.need.names == nil {
		p.need.names = network.NewCache(CachedNames)
	}
	roster := c.roster(store.Key{Kind: store.StatefulSet, Namespace: s.Pod.Namespace, Name: set})
	open, over, timeout := roster.Replicas, false, needTimeout
	if p.need.unmet {
		timeout = needTimeoutAgain
	}
	answered := func(answer any, err error) {
		if open--; !over && (err == nil || open <= 0) {
			over = true
			done(answer, err)
		}
	}
	if open == 0 {
		answered(nil, workload.ErrNoSuchHost)
	}
	for i := range roster.Replicas {
		host := set + "-" + strconv.Itoa(roster.Start+i) + "." + roster.Service + "." + s.Pod.Namespace + ".svc.cluster.local"
		p.resolve(p.need.names, host, func(ips []string, err error) {
			if err != nil {
				answered(nil, err)
				return
			}
			p.request(ips[0], "session", request, timeout, answered)
		})
	}
}

// tellNeed records that the process turns read-only, or takes writes again.
func (p *Process) tellNeed(set string, err error) {
	if p.need.unmet == (err != nil) {
		return
	}
	p.need.unmet = err != nil
	e := trace.Event{Verb: trace.VerbAwait, Kind: trace.KindContainer, Name: p.Name(), Detail: "no longer for " + set + ", and takes writes again", Level: trace.Headline}
	if err != nil {
		e.Detail = "for a quorum of " + set + ", and refuses writes: " + err.Error()
	}
	p.cluster().Tell(e)
}
