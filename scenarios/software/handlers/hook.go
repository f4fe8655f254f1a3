package handlers

import (
	"slices"
	"time"

	"statefulsim/scenarios/software/settings"
)

// Hook is what the command of a hook does if all programs in it succeed at once.
type Hook struct {
	Commands []settings.Command
	Fails    bool
	Takes    time.Duration   // the time that it sleeps
	Unknown  settings.Reason // why it may sleep for longer
}

// ReadHook follows a command that is run in a container, by the kubelet or by Velero.
func ReadHook(pod *settings.Pod, container string, command []string) Hook {
	if len(command) == 0 || pod.Container(container) == nil {
		return Hook{}
	}
	ways := pod.Try(settings.Trial{Container: container, Command: command})
	first := ways[0]
	h := Hook{Commands: first.Commands, Fails: first.Status != 0 && !first.Cut, Takes: first.Slept}
	hiddenSleep := func(c settings.Command) bool { return c.Program() == "sleep" && !settings.Known(c.Line()) }
	for _, way := range ways {
		switch {
		case way.Cut:
			h.Unknown = settings.Unreadable
		case slices.ContainsFunc(way.Commands, hiddenSleep):
			h.Unknown = settings.HiddenValue
		case way.Slept > h.Takes, way.Abridged && way.Slept > 0:
			h.Unknown = settings.Undecided
		}
	}
	return h
}
