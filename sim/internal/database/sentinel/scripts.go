package sentinel

import (
	"strconv"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// This file has what a pod does around its processes: the files that they rewrite, the start script and the preStop hook.

// file is a rewritten configuration file.
type file[T any] struct {
	Owner   string // the container or the pod that has it; "" is the volume
	Content T
}

func (p *Process) owner(keeper string) string {
	switch keeper {
	case lang.KeptByContainer:
		return strconv.Itoa(p.Birth)
	case lang.KeptByPod:
		return string(p.Pod.UID) + " " + p.IP // a new sandbox runs the init containers again
	}
	return ""
}

// load reads a rewritten file, and reports whether it has lasted.
func load[T any](p *Process, name, keeper string) (content T, lasted bool) {
	var f file[T]
	if !p.Read(name, &f) || f.Owner != p.owner(keeper) {
		return content, false
	}
	return f.Content, true
}

// rewrite replaces a file. Redis and Sentinel only log it if they cannot.
func rewrite[T any](p *Process, name, keeper string, content T) {
	if keeper != lang.KeptByContainer && p.Host.Disk().Fault(true) == nil {
		p.Save(name, file[T]{p.owner(keeper), content})
	}
}

// search is a start script that looks for the primary.
type search struct {
	*Process
	asked int
}

// mostQuestions is how often a script asks for the primary, once a second. It is an assumption: scripts differ.
const mostQuestions = 3

func (s *search) tick() {
	if s.search != s {
		return
	}
	s.After(time.Second, s.tick)
	if s.asks && s.asked < mostQuestions {
		s.asked++
		s.ask()
		return
	}
	first := s.servers()[0]
	if s.server != nil && !s.server.started {
		s.server.begin(address{Pod: first})
	}
	if s.sentinel == nil || s.sentinel.started {
		s.found(address{})
		return
	}
	s.locate(first, func(at address, known bool) {
		if known && s.search == s {
			s.found(at)
		}
	})
}

// ask asks the Sentinels in its own pod, behind its Service and in other sets.
func (s *search) ask() {
	question := getMasterAddr{s.Birth}
	s.SendAt(s.IP, question)
	s.Discover(func(ips []string) {
		for _, ip := range ips {
			s.SendAt(ip, question)
		}
	})
	for _, pod := range s.pods(true) {
		if s.SetOf(pod).Set != s.Set.Name {
			s.Send(pod, question)
		}
	}
}

// found starts what has waited for the primary's address.
func (s *search) found(primary address) {
	s.search = nil
	if s.server != nil && !s.server.started {
		s.server.begin(primary)
	}
	if s.sentinel != nil && !s.sentinel.started {
		s.sentinel.monitor(primary)
	}
}

// locate finds the address of a pod in the form in which Sentinels remember it.
func (p *Process) locate(pod string, done func(at address, known bool)) {
	switch {
	case p.byName:
		done(address{Pod: pod}, true)
	case pod == p.ID:
		done(address{pod, p.IP}, true)
	default:
		p.Resolve(p.HostOf(pod), func(ips []string) {
			if len(ips) == 0 {
				done(address{}, false)
				return
			}
			done(address{pod, ips[0]}, true)
		})
	}
}

// pods returns the pods of the sets that run only Sentinels, or those of the others.
func (p *Process) pods(sentinels bool) (all []string) {
	for _, r := range p.Database {
		if (r.Options.Joins != "") != sentinels {
			continue
		}
		for i := range max(r.Replicas, 1) {
			all = append(all, trace.Name(p.Pod.Namespace, r.Set+"-"+strconv.Itoa(r.Start+i)))
		}
	}
	return all
}

// servers returns the pods with a server, from the first ordinal on.
func (p *Process) servers() []string {
	if all := p.pods(false); all != nil {
		return all
	}
	return []string{p.ID} // sets of Sentinels that join each other
}

// hookWaits returns how long the preStop hook waits for its failover: 10 s less than the grace period (bitnami/charts:
// bitnami/redis/templates/scripts-configmap.yaml, prestop-sentinel.sh).
func (p *Process) hookWaits() time.Duration {
	if !p.handsOver {
		return 0
	}
	grace := 30 * time.Second
	if seconds := p.Pod.Spec.TerminationGracePeriodSeconds; seconds != nil {
		grace = time.Duration(*seconds) * time.Second
	}
	return max(grace-10*time.Second, time.Second)
}

// await calls then when something holds, or when the time is over. It looks once a second.
func (p *Process) await(limit time.Duration, holds func() bool, then func()) {
	if limit <= 0 || holds() {
		then()
		return
	}
	p.After(time.Second, func() { p.await(limit-time.Second, holds, then) })
}
