// Package handlers tells what the probes and lifecycle hooks of a container do. Each answer is a query on the ways
// that package settings finds through their commands, and may be unknown.
package handlers

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/shell/texttools"
)

// Probe is what a probe notices of its server.
type Probe struct {
	// AsksNothing means that it looks for a process or a file, or succeeds anyway. It misses a server that hangs.
	AsksNothing bool
	// Early means that it succeeds while the server still starts.
	Early bool
	// Unknown says why Early could not be decided.
	Unknown settings.Reason
	Etcd    Etcd
}

// ReadProbe returns what a probe of a container notices. The probe may be nil.
func ReadProbe(pod *settings.Pod, c *corev1.Container, probe *corev1.Probe) (p Probe) {
	if probe != nil && probe.HTTPGet != nil {
		return Probe{Early: servedEarly(probe.HTTPGet)}
	}
	trial := settings.Trial{Container: c.Name, Command: settings.ProbeCommand(c, probe)}
	if trial.Command == nil {
		return p
	}
	ways := pod.Try(trial)
	if asksNothing(ways) {
		trial.AnyEnv = true // a variable of the image may turn a question on
		ways = pod.Try(trial)
	}
	if asksNothing(ways) {
		return Probe{AsksNothing: true, Early: !slices.ContainsFunc(ways, needsFile)}
	}
	p.Early, p.Unknown = whileStarting(pod, trial, ways)
	p.Etcd = etcdIn(ways)
	return p
}

func alone(c *corev1.Container, probe *corev1.Probe) Probe {
	return ReadProbe(settings.Alone(c), c, probe)
}

// AnswersEarly is Probe.Early for a probe without its pod.
func AnswersEarly(probe *corev1.Probe) bool { return alone(&corev1.Container{}, probe).Early }

// AsksNothing is Probe.AsksNothing for a probe without its pod. early means that such a probe succeeds as soon as the
// process runs. A file may come later.
func AsksNothing(probe *corev1.Probe) (nothing, early bool) {
	p := alone(&corev1.Container{}, probe)
	return p.AsksNothing, p.AsksNothing && p.Early
}

func succeeds(w *settings.Way) bool { return w.Status == 0 && !w.Stalled }

func asksNothing(ways []*settings.Way) bool {
	asks := func(w *settings.Way) bool { return w.Cut || w.Loads || slices.ContainsFunc(w.Commands, mayAsk) }
	return slices.ContainsFunc(ways, succeeds) && !slices.ContainsFunc(ways, asks)
}

func needsFile(w *settings.Way) bool { return w.OnFiles || slices.ContainsFunc(w.Commands, listsFiles) }

func listsFiles(c settings.Command) bool { return c.Program() == "ls" || c.Program() == "stat" }

// onlyExits matches a program for node -e or python -c that does nothing but succeed.
var onlyExits = lazy.Regexp(`^\s*(?:import sys[;\s]+)?(?:(?:process|sys|os)\.)?_?exit\(0?\);?\s*$`)

// mayAsk reports whether the result of a command can depend on an answer of the server.
func mayAsk(c settings.Command) bool {
	switch program := c.Program(); {
	case c.Builtin:
		return strings.HasPrefix(c.Words[0], settings.Connection)
	case texttools.Has(program), listsFiles(c), findsProcess(c):
		return false
	}
	return len(c.Words) != 3 || !onlyExits.MatchString(c.Words[2])
}

func findsProcess(c settings.Command) bool {
	return slices.Contains([]string{"pgrep", "pidof", "ps", "jps"}, c.Program()) ||
		c.Program() == "kill" && slices.Contains(c.Words, "-0")
}
