package handlers

import (
	"slices"
	"time"

	"statefulsim/scenarios/software/settings"
)

// Hook is what the command of a hook does if all programs in it succeed at once.
type Hook struct {
	Freezes [][]string // the arguments of each fsfreeze
	Fails   bool
	Takes   time.Duration   // the time that it sleeps
	Unknown settings.Reason // why the real hook may sleep or freeze otherwise
}

// ReadHook follows a command that is run in a container, by the kubelet or by Velero.
func ReadHook(pod *settings.Pod, container string, command []string) Hook {
	if len(command) == 0 || pod.Container(container) == nil {
		return Hook{}
	}
	ways := pod.Try(settings.Trial{Container: container, Command: command})
	first := ways[0]
	h := Hook{Freezes: freezes(first), Fails: first.Status != 0 && !first.Cut, Takes: first.Slept}
	hiddenSleep := func(c settings.Command) bool { return c.Program() == "sleep" && !settings.Known(c.Line()) }
	for _, way := range ways {
		switch {
		case way.Cut:
			h.Unknown = settings.Unreadable
		case slices.ContainsFunc(way.Commands, hiddenSleep):
			h.Unknown = settings.HiddenValue
		case way.Status != 0 && !h.Fails && way.Slept <= h.Takes: // one of its programs fails
		case way.Slept != h.Takes, way.Abridged && way.Slept > 0, len(freezes(way)) != len(h.Freezes):
			h.Unknown = settings.Undecided
		}
	}
	return h
}

func freezes(way *settings.Way) (all [][]string) {
	for _, c := range way.Commands {
		if args, is := c.Starts("fsfreeze"); is && len(args) > 1 {
			all = append(all, args)
		}
	}
	return all
}
