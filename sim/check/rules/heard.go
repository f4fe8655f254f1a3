package rules

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/shell"
	"statefulsim/sim/check/software"
)

// parameter finds the words behind a script in it.
var parameter = lazy.Regexp(`\$\{?[@*0-9]`)

// unheard is the number of the word behind which a container's command has words that nothing reads: sh -c takes one word as its script, and the others as its parameters. It is -1
// if there are none.
func unheard(c *corev1.Container) int {
	words := slices.Concat(c.Command, c.Args)
	if len(words) < 4 {
		return -1
	}
	run, is := shell.Invoked(words)
	if !is || run.Text == "" || parameter.MatchString(run.Text) {
		return -1
	}
	if at := slices.Index(words, run.Text); at >= 0 && at < len(words)-1 {
		return at
	}
	return -1
}

// heard are containers with only those variables and words of their commands that something reads.
func heard(containers []corev1.Container) []corev1.Container {
	copied := false
	for i := range containers {
		at, heeded := unheard(&containers[i]), software.Heeded(&containers[i])
		if !copied && (at >= 0 || heeded != &containers[i]) {
			containers, copied = slices.Clone(containers), true
		}
		if copied {
			containers[i].Env = heeded.Env
		}
		if at >= 0 {
			containers[i].Command, containers[i].Args = slices.Concat(containers[i].Command, containers[i].Args)[:at+1], nil
		}
	}
	return containers
}
