package lang

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

var (
	// lookers are commands that find a process, and idle those that succeed anyway. readers look at files, or at what another command has found.
	lookers = []string{"pgrep", "pidof", "ps", "jps"}
	idle    = []string{"true", ":", "echo", "printf", "exit", "sleep"}
	readers = []string{"cat", "ls", "stat", "grep", "egrep", "fgrep", "awk", "sed", "cut", "tr", "head", "tail", "wc"}

	// ends finds a program for an interpreter that does no more than to succeed, as process.exit(0).
	ends = lazy.Regexp(`^(?:import sys[;\s]+)?(?:(?:process|sys|os)\.)?_?exit\(0?\);?$`)
	// ofFile finds the options of test that are about a file.
	ofFile = lazy.Regexp(`^-[abcdefghkprstuwxLSONG]$`)
)

// AsksNothing reports whether the command of a probe asks its program nothing: it looks for a process or a file, or succeeds anyway, and so notices nothing when the program hangs.
// early tells that it succeeds as soon as the process runs. A file may come later.
func AsksNothing(probe *corev1.Probe) (nothing, early bool) {
	if probe == nil || probe.Exec == nil || len(probe.Exec.Command) == 0 {
		return false, false
	}
	commands := []shell.Command{{Words: probe.Exec.Command}}
	if run, is := shell.Invoked(probe.Exec.Command); is {
		if strings.Contains(run.Text, "[[") { // its conditions are no commands
			return false, false
		}
		commands = shell.Commands(run.Text, func(string) (string, bool) { return "", false })
	}
	early = true
	for _, c := range commands {
		if len(c.Words) == 0 {
			continue
		}
		name, words := path.Base(c.Words[0]), c.Words[1:]
		switch {
		case slices.Contains(lookers, name), slices.Contains(idle, name), name == "kill" && slices.Contains(words, "-0"):
		case slices.Contains(readers, name):
			early = early && c.Fed
		case name == "test" || name == "[" && slices.Contains(words, "]"):
			early = early && !slices.ContainsFunc(words, ofFile.MatchString)
		case len(words) == 2 && ends.MatchString(strings.TrimSpace(words[1])): // node -e, python -c
		default:
			return false, false
		}
	}
	return len(commands) > 0, early && len(commands) > 0
}
