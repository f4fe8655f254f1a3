package etcd

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The commands that start a member in another way.
const (
	forceNew = "etcd --force-new-cluster"
	join     = "etcd --initial-cluster-state=existing"
	rejoin   = "rm -rf member && " + join
)

// Command runs etcdctl against this member, or starts it with other flags. A pod's name stands for the ID of its member.
func (s *Server) Command(command string, done func(error)) {
	words := strings.Fields(command)
	switch line := strings.Join(words, " "); {
	case line == forceNew || line == join || line == rejoin:
		s.restartWith(flags{Wipe: line == rejoin, Existing: line != forceNew, ForceNew: line == forceNew}, done)
	case len(words) >= 4 && words[0] == "etcdctl" && words[1] == "member" && (words[2] == adds || words[2] == removes):
		s.whenBegun(func() { s.reconfigure(change{words[2], s.seatOf(words[3])}, done) })
	case len(words) == 3 && words[0] == "etcdctl" && words[1] == "move-leader":
		s.whenBegun(func() { s.move(s.seatOf(words[2]), done) })
	default:
		done(s.Unknown(command, "etcdctl member add POD", "etcdctl member remove POD", "etcdctl move-leader POD", forceNew, join, rejoin))
	}
}

func (s *Server) seatOf(pod string) seat {
	_, pod = trace.SplitName(pod)
	return s.members.named(trace.Name(s.Pod.Namespace, pod))
}

// whenBegun calls f as soon as Raft runs.
func (s *Server) whenBegun(f func()) {
	if s.role == starting {
		s.After(askFor, func() { s.whenBegun(f) })
		return
	}
	f()
	s.flush()
}

// restartWith sets flags for one start, and ends a process that is past its start.
func (s *Server) restartWith(f flags, done func(error)) {
	f.Removed = s.flags.Removed
	s.flags = f
	s.Save(flagsFile, f)
	if done(nil); s.role != starting || s.trouble == waiting {
		s.Host.Complete()
	}
}

// move asks the leader to hand over, and waits until it has (etcdserver/server.go:MoveLeader).
func (s *Server) move(to seat, done func(error)) {
	switch {
	case to.ID == 0:
		done(errors.New("etcdserver: bad leader transferee"))
		return
	case s.leader.ID == 0:
		done(errors.New(noLeader.Says))
		return
	case s.role == leader:
		s.transfer(to.Name)
	default:
		s.Send(s.leader.Name, moveLeader{to.Name})
	}
	s.await(to, s.Host.Now()+s.requestTimeout(), done)
}

func (s *Server) await(heir seat, deadline time.Duration, done func(error)) {
	switch {
	case s.leader == heir:
		done(nil)
	case s.Host.Now() >= deadline:
		done(errors.New("etcdserver: request timed out, leader transfer took too long"))
	default:
		s.After(s.heartbeat, func() { s.await(heir, deadline, done) })
	}
}

// TakeOver is etcdctl move-leader.
func (s *Server) TakeOver(workload.Member) error {
	if s.leader.ID == 0 {
		return errors.New(noLeader.Says)
	}
	s.Later(func() { s.Send(s.leader.Name, moveLeader{s.ID}) })()
	return nil
}

// Leave runs a preStop hook that removes the member, and then handles SIGTERM.
func (s *Server) Leave(ended func()) {
	s.leaving = func() { s.Node.Leave(ended) }
	if s.onStop == lang.EtcdRemove && s.role != starting {
		s.reconfigure(change{removes, s.self()}, func(error) { s.After(0, s.handOver) })
		s.flush()
		return
	}
	s.handOver()
}

// handOver gives the lead to the member that has been connected longest (etcdserver/server.go:TryLeadershipTransferOnShutdown).
func (s *Server) handOver() {
	heirs := slices.DeleteFunc(s.members.others(s.hard.ID), func(m seat) bool { return !s.present(m) })
	if s.role != leader || len(heirs) == 0 {
		s.leaving()
		return
	}
	s.move(slices.MinFunc(heirs, func(a, b seat) int { return cmp.Compare(s.back[a.Name], s.back[b.Name]) }), func(error) { s.leaving() })
	s.flush()
}
