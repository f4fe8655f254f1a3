package engine

import "strings"

// unpreempted is the setting that turns off preemption of goroutines, whose times do not depend on the seed. The Go runtime reads it only
// from the environment at the start of a process, not from go.mod or a //go:debug line.
const unpreempted = "asyncpreemptoff=1"

// RepeatableEnv returns the environment with which a process must be restarted to make its runs repeatable, or nil if it already has that. Of
// contradicting settings the last one counts.
func RepeatableEnv(environ []string) []string {
	settings := ""
	var others []string
	for _, variable := range environ {
		if value, is := strings.CutPrefix(variable, "GODEBUG="); is {
			settings = value
		} else {
			others = append(others, variable)
		}
	}
	if settings == unpreempted || strings.HasSuffix(settings, ","+unpreempted) {
		return nil
	}
	if settings != "" {
		settings += ","
	}
	return append(others, "GODEBUG="+settings+unpreempted)
}

// StartAgain restarts this process, once, with an environment that makes runs repeatable. It returns nil if that is not needed, and an error
// if it fails. If the runtime's clock can be stopped during a run, there is no preemption anyway.
func StartAgain(environ []string) error {
	if StopsClock() {
		return nil
	}
	if again := RepeatableEnv(environ); again != nil {
		return replaceProcess(again)
	}
	return nil
}
