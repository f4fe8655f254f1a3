package waits

import (
	"maps"
	"slices"
	"time"

	"statefulsim/scenarios/software/settings"
)

// script is a command with the ways that it can take while any server may answer.
type script struct {
	pod   *settings.Pod
	trial settings.Trial
	ways  []*settings.Way
}

var waiterNames = slices.Sorted(maps.Keys(waiters))

func follow(pod *settings.Pod, container string, command []string) script {
	trial := settings.Trial{Container: container, Command: command, Opaque: waiterNames}
	return script{pod, trial, pod.Try(trial)}
}

// server is one that a script asks. The zero Address stands for all whose address is Hidden.
type server struct {
	Address
	client  client                    // the best known of those that ask it
	silence map[string]settings.Reply // how these commands end without an answer
}

// mostServers bounds the trials of one script. It leaves room for a loop over the members of a large cluster.
const mostServers = 32

// servers returns those that the script asks before a certain command, in order. until may be nil.
func (s script) servers(until func(*settings.Command) bool) (all []*server) {
	for _, way := range s.ways {
		for i := range way.Commands {
			c := &way.Commands[i]
			if until != nil && until(c) {
				break
			}
			q := questionOf(c)
			for _, address := range q.For {
				at := slices.IndexFunc(all, func(known *server) bool { return known.Address == address })
				if at < 0 && (c.Endless || len(all) == mostServers) { // a loop that no answer ends only watches
					continue
				}
				if at < 0 {
					at, all = len(all), append(all, &server{Address: address, silence: map[string]settings.Reply{}})
				}
				all[at].client, all[at].silence[c.Line()] = max(all[at].client, q.client), q.silence
			}
		}
	}
	return all
}

// outcome is what a script does, in at least one of its ways, while a server does not answer.
type outcome struct {
	retries bool // it asks again
	goesOn  bool // it asks, and succeeds all the same
	avoids  bool // it succeeds without asking
	givesUp time.Duration
}

func (s script) without(server *server) (o outcome) {
	trial := s.trial
	trial.Replies = server.silence
	for _, way := range s.pod.Try(trial) {
		asked, slept := map[string]bool{}, false
		for i := range way.Commands {
			c := &way.Commands[i]
			slept = slept || c.Program() == "sleep"
			if _, asks := server.silence[c.Line()]; !asks {
				continue
			}
			q := questionOf(c)
			again := asked[c.Line()] && (c.Tested || slept)
			o.retries = o.retries || again || q.client == waiter || way.Stalled || way.TimedOut
			if !way.Stalled {
				o.givesUp = max(o.givesUp, q.GivesUp, way.Timeout)
			}
			asked[c.Line()] = true
		}
		if succeeds(way) && !way.Spins {
			o.goesOn, o.avoids = o.goesOn || len(asked) > 0, o.avoids || len(asked) == 0
		}
	}
	return o
}

func succeeds(w *settings.Way) bool { return !w.Stalled && (w.Status == 0 || w.Cut) }
