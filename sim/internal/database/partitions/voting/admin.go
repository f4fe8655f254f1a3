package voting

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/sim/trace"
)

// command is something that an administrator types. It gets the groups of its pattern.
type command struct {
	usage, pattern string
	run            func(s *Server, args []string, done func(error))
}

// Command runs a command. Unless that is about its start, it waits until the member is part of one.
func (s *Server) Command(text string, done func(error)) {
	var known []string
	for _, c := range s.commands {
		if args := regexp.MustCompile(c.pattern).FindStringSubmatch(text); args != nil {
			s.await(func() bool { return len(s.parts) > 0 || c.usage == initCommand || c.usage == forceBoot }, func() { c.run(s, args[1:], done) })
			return
		}
		known = append(known, c.usage)
	}
	done(s.Unknown(text, known...))
}

// memberCalled finds a member by its pod, or by a name such as rabbit@db-0.db.default.
func (s *Server) memberCalled(word string) (string, error) {
	pod, _, _ := strings.Cut(strings.Trim(word[strings.IndexByte(word, '@')+1:], `"'`), ".")
	if name := trace.Name(s.Pod.Namespace, pod); slices.Contains(s.members, name) {
		return name, nil
	}
	return "", fmt.Errorf("%s is not a member of the cluster", pod)
}

// order has the map changed, and ends when it has applied that and something holds.
func (s *Server) order(c change, done func(error), holds func() bool) {
	before := s.applied
	s.submit(s.meta, c, func(_ any, err error) {
		if err != nil {
			done(err)
			return
		}
		s.await(func() bool { return s.applied > before && holds() }, func() { done(nil) })
	})
}

// moved reports whether all parts have their copies where the map wants them, except those that cannot move for lack of a majority.
func (s *Server) moved() bool {
	return !slices.ContainsFunc(s.parts, func(g *group) bool {
		return count(g.copies, s.present) > len(g.copies)/2 && !sameNames(g.copies, g.wanted)
	})
}

// reassign gives each part new members, unless the command has failed already.
func (s *Server) reassign(err error, done func(error), next func(on []string) []string) {
	if err != nil {
		done(err)
		return
	}
	s.order(change{Assign: s.assignAll(next)}, done, s.moved)
}

func (s *Server) assignAll(next func(on []string) []string) (all []assignment) {
	for i, g := range s.parts {
		all = append(all, assignment{Part: i, On: next(g.wanted)})
	}
	return all
}

// setCopies changes how many copies all parts have. Software that moves copies by itself adds those for which it has no members yet later.
func (s *Server) setCopies(args []string, done func(error)) {
	copies, _ := strconv.Atoi(args[0])
	loads := s.loads()
	if copies > len(loads.open) && s.deadAfter == 0 {
		done(fmt.Errorf("no suitable peers for placement: %d members run", len(loads.open)))
		return
	}
	s.order(change{Factor: copies, Assign: s.assignAll(func(on []string) []string { return loads.fill(on, copies) })}, done, s.moved)
}

// vacate takes all copies off a member, and may replace them. A part that has no other copy begins anew elsewhere.
func (s *Server) vacate(name string, replace bool) (all []assignment) {
	loads := s.loads()
	loads.open = without(loads.open, name)
	for i, g := range s.parts {
		on, only := without(g.wanted, name), len(g.wanted) == 1
		if len(on) == len(g.wanted) {
			continue
		}
		if replace || only {
			on = loads.fill(on, len(g.wanted))
		}
		if len(on) > 0 {
			all = append(all, assignment{i, on, only})
		}
	}
	return all
}
