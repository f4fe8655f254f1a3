// Package waits tells what a container waits for before it continues: names that must resolve, and addresses that
// must accept a connection.
//
// It reads no syntax. Package settings lists the commands that a script may run. For each server that they ask, the
// script is followed again while that server does not answer. The script waits if it then keeps asking, and succeeds
// in no way.
package waits

import (
	"cmp"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/settings"
)

// What it finds is what a scenario can also state.
type (
	Wait    = lang.Wait
	Address = lang.Address
)

// Local is the host of an address in the pod itself.
const Local = "localhost"

// Result is what a container certainly waits for, and what it may wait for besides.
type Result struct {
	Wait
	Unknown []Unknown
}

// Unknown is a wait that cannot be simulated.
type Unknown struct {
	For Address // zero if the address is not known
	Why settings.Reason
}

// String returns what is left out, and why.
func (u Unknown) String() string {
	return "waiting for " + cmp.Or(u.For.String(), "other servers") + " is not simulated, because " + u.Why.String()
}

// Possible returns the addresses of For, and those for which the container waits only under some condition.
func (r Result) Possible() []Address {
	all := slices.Clone(r.For)
	for _, u := range r.Unknown {
		if u.Why == settings.Undecided {
			all = append(all, u.For)
		}
	}
	return all
}

// Of returns what the command of a container waits for.
func Of(pod *settings.Pod, container string) Result { return follow(pod, container, nil).waits(nil) }

// BeforeServing is Of for a container that serves, until it starts something that may be its server.
func BeforeServing(pod *settings.Pod, container string) Result {
	return follow(pod, container, nil).waits(mayServe)
}

// Needs returns the servers without which a command never succeeds: it asks them until they answer, with any program,
// or it asks once with a known client and fails. hook is nil for the container's own command.
func Needs(pod *settings.Pod, container string, hook []string) (all []Address) {
	s := follow(pod, container, hook)
	if !slices.ContainsFunc(s.ways, succeeds) {
		return nil
	}
	for _, server := range s.servers(mayServe) {
		if server.Port == 0 {
			continue
		}
		if o := s.without(server); !o.avoids && !o.goesOn && (o.retries || server.client >= failsAlone) {
			all = append(all, server.Address)
		}
	}
	return all
}

func (s script) waits(until func(*settings.Command) bool) (r Result) {
	for _, server := range s.servers(until) {
		if server.Host == Local {
			continue
		}
		o, why := s.without(server), settings.Reason(0)
		switch {
		case !o.retries:
			continue
		case server.Host == "":
			why = settings.HiddenValue
		case o.goesOn:
			why = settings.MayGoOn
		case server.client < simulated:
			why = settings.OtherProgram
		case o.avoids:
			why = settings.Undecided
		default:
			r.For, r.GivesUp = append(r.For, server.Address), max(r.GivesUp, o.givesUp)
			continue
		}
		r.Unknown = append(r.Unknown, Unknown{server.Address, why})
	}
	if slices.ContainsFunc(s.ways, func(w *settings.Way) bool { return w.Cut }) {
		r.Unknown = append(r.Unknown, Unknown{Why: settings.Unreadable})
	}
	return r
}
