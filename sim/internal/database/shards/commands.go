package shards

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/sim/trace"
)

// order is a command that has not ended.
type order struct {
	verb, pod string
	key       int
	begun     bool // the map has taken it
	done      func(error)
}

var commands = []string{"move KEY POD", "split KEY", "drain POD", "undrain POD", "assign KEY POD"}

// Command changes the map, and ends when the shards are where it says.
func (m *Member) Command(command string, done func(error)) {
	words := strings.Fields(command)
	at := slices.IndexFunc(commands, func(form string) bool {
		return len(words) == len(strings.Fields(form)) && words[0] == strings.Fields(form)[0]
	})
	if at < 0 {
		done(m.Unknown(command, commands...))
		return
	}
	o := &order{verb: words[0], pod: trace.Name(m.Pod.Namespace, words[len(words)-1]), done: done}
	if strings.Contains(commands[at], "KEY") {
		if o.key, _ = strconv.Atoi(words[1]); o.key < 1 || o.key > m.options.Shards.Keys {
			done(fmt.Errorf("%q is not a key; the keys are the numbers from 1 to %d", words[1], m.options.Shards.Keys))
			return
		}
	}
	if m.manager == nil {
		done(errors.New(m.ID + " is no manager; run the command in a pod of the manager"))
		return
	}
	m.manager.orders = append(m.manager.orders, o)
	m.manager.act()
}

// obey works on the orders, and ends those that the committed map fulfils.
func (g *manager) obey(p *plan) {
	if len(p.Shards) == 0 {
		return
	}
	g.orders = slices.DeleteFunc(g.orders, func(o *order) bool {
		over, err := p.carryOut(o)
		if over = over && !p.changed || err != nil; over {
			g.After(0, func() { o.done(err) })
		}
		return over
	})
}

func (p *plan) carryOut(o *order) (over bool, err error) {
	s := p.find(o.key)
	switch {
	case o.key > 0 && s == nil:
		return false, fmt.Errorf("no shard has the key %d", o.key)
	case o.verb == "split":
		p.split(s, o.key)
		return true, nil
	case !p.session(o.pod).Serves:
		return false, errors.New(o.pod + " is no server that the manager knows")
	case o.verb == "drain":
		return p.drain(o.pod)
	case o.verb == "undrain":
		if at := slices.Index(p.Drained, o.pod); at >= 0 {
			p.Drained, p.changed = slices.Delete(p.Drained, at, at+1), true
		}
		return true, nil
	case slices.Contains(p.Drained, o.pod):
		return false, errors.New(o.pod + " is drained; undrain it first")
	case o.verb == "assign":
		return p.assign(s, o.pod)
	}
	return p.rehome(o, s)
}

// rehome waits for a move. A later move of the same shard replaces it.
func (p *plan) rehome(o *order, s *shard) (bool, error) {
	o.begun = o.begun || p.manager.atlas.find(o.key).Home == o.pod
	switch {
	case s.Home == o.pod:
	case o.begun:
		return false, errors.New("a later command has sent the shard to " + s.Home)
	default:
		s.Home, s.Move, p.changed = o.pod, move{}, true
	}
	return s.Owner.Pod == o.pod, nil
}

// split makes a key the first of a shard. Both halves stay where they are.
func (p *plan) split(s *shard, key int) {
	if s.From == key {
		return
	}
	s.Parents = append(slices.Clip(s.Parents), p.manager.name(s))
	s.Epoch, s.Move = s.Epoch+1, move{}
	upper := *s
	upper.From, s.To = key, key-1
	p.Shards, p.changed = append(p.Shards, upper), true
	slices.SortFunc(p.Shards, func(a, b shard) int { return a.From - b.From })
}

func (p *plan) drain(pod string) (bool, error) {
	if !slices.Contains(p.Drained, pod) {
		others := slices.DeleteFunc(slices.Clone(p.Sessions), func(s session) bool { return s.Pod == pod || !p.usable(s.Pod) })
		if copies := p.manager.options.Copies; len(others) < copies {
			return false, fmt.Errorf("without %s too few servers are left: %d, and each shard needs %d", pod, len(others), copies)
		}
		p.Drained, p.changed = append(p.Drained, pod), true
	}
	return !slices.ContainsFunc(p.Shards, func(s shard) bool { _, has := s.on(pod); return has }), nil
}

// assign gives up the data of a dark shard, and lets a server begin it empty.
func (p *plan) assign(s *shard, pod string) (bool, error) {
	switch {
	case s.Owner.Pod == pod && p.alive(s.Owner):
		return true, nil
	case slices.ContainsFunc(s.copies(), p.alive):
		return false, errors.New(p.manager.name(s) + " has a living copy; use move")
	case p.usable(pod):
		s.Home, s.Move = pod, move{}
		p.seat(s, []holder{p.holder(pod)})
	}
	return false, nil
}
