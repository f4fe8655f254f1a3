package check

import (
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// assumeWaits says how long the preStop hooks may hold up a restart that wait for something, such as for a quorum: in the simulation they have nothing to wait for.
func (b *baseScenario) assumeWaits() {
	for i := range b.Sets {
		pod := &b.Sets[i].Spec.Template.Spec
		for j := range pod.Containers {
			if wait := waitOfHook(pod, &pod.Containers[j]); wait >= time.Minute {
				b.assume("the preStop hook of %s in %s does not have to wait; otherwise every restart, drain and deletion takes up to %s longer",
					pod.Containers[j].Name, b.Sets[i].Name, words.Length(wait))
			}
		}
	}
}

// ownTimeout matches how long a command says that it waits.
var ownTimeout = lazy.Regexp(`\s(?:-t|--timeout)[ =]([0-9]+)s?(?:[\s;&|"')]|$)`)

// waitOfHook is how long a container's preStop hook may wait by its own words, within the time that the pod has to end; 0 if it says nothing of that.
func waitOfHook(pod *corev1.PodSpec, c *corev1.Container) (longest time.Duration) {
	if c.Lifecycle == nil || c.Lifecycle.PreStop == nil || c.Lifecycle.PreStop.Exec == nil || pod.TerminationGracePeriodSeconds == nil {
		return 0
	}
	for _, found := range ownTimeout.FindAllStringSubmatch(strings.Join(c.Lifecycle.PreStop.Exec.Command, " "), -1) {
		if n, err := strconv.ParseInt(found[1], 10, 32); err == nil {
			longest = max(longest, time.Duration(min(n, *pod.TerminationGracePeriodSeconds))*time.Second)
		}
	}
	return longest
}
