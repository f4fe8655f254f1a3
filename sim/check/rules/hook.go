package rules

import (
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
)

// sleeps finds for how long a script sleeps, and branches what may keep it from that.
var (
	sleeps   = lazy.Regexp(`(?:^|[\s/;&|])sleep\s+["']?([0-9]+)s?(?:["';\s]|$)`)
	branches = lazy.Regexp(`\b(?:while|until|for|if|case)\b|\|\||&\s*$`)
)

// ending finds commands that tell the server to end: what follows in the hook ends with its container. nats-server -sl=ldm is one (nats-io/nats-server: server/server.go, lameDuckMode).
var ending = lazy.Regexp(`\bkill\s|\s--?(?:sl|signal)[= ]|\b(?:stop|quit|shutdown|drain)\b`)

// pauses is for how many seconds a container's preStop hook does nothing but wait, if it succeeds; 0 if that is not known.
func pauses(c *corev1.Container) (seconds int64) {
	if c.Lifecycle != nil && c.Lifecycle.PreStop != nil && c.Lifecycle.PreStop.Sleep != nil {
		return c.Lifecycle.PreStop.Sleep.Seconds
	}
	command := beforeStop(c)
	if branches.MatchString(command) {
		return 0
	}
	if at := sleeps.FindStringIndex(command); at != nil && ending.MatchString(command[:at[0]]) {
		return 0
	}
	for _, found := range sleeps.FindAllStringSubmatch(command, -1) {
		if n, err := strconv.ParseInt(found[1], 10, 32); err == nil {
			seconds += n
		}
	}
	return seconds
}

// stopPauses finds hooks that wait for as long as the whole pod has to end. The server is asked to end only then, and killed 2 s later
// (pkg/kubelet/kuberuntime/kuberuntime_container.go:killContainer, minimumGracePeriodInSeconds).
func stopPauses(s *subject) []Spot {
	for _, c := range s.Spec.Template.Spec.Containers {
		if wait := pauses(&c); wait > 0 && s.grace() > 0 && wait >= s.grace() {
			return one(PodSpec+".terminationGracePeriodSeconds", fmt.Sprintf("the preStop hook of %s waits for %d s, but the grace period is %d s", c.Name, wait, s.grace()),
				fmt.Sprintf("terminationGracePeriodSeconds: %d", wait+30))
		}
	}
	return nil
}

// stopProgram finds preStop hooks that run a program which the image does not have.
func stopProgram(s *subject) (spots []Spot) {
	for i := range s.Spec.Template.Spec.Containers {
		c := &s.Spec.Template.Spec.Containers[i]
		program := ProgramOf(c)
		if program == nil || beforeStop(c) == "" {
			continue
		}
		if older, newer, command := program.Gone(c.Image, c.Lifecycle.PreStop.Exec.Command); older != "" {
			asks := asked(&corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: command}}})
			spots = append(spots, Spot{Path: fmt.Sprintf("%s.containers[%d].lifecycle.preStop.exec.command", PodSpec, i), YAML: strings.TrimSuffix(strings.TrimPrefix(asks, "exec: {"), "}"),
				Severity: Should, What: fmt.Sprintf("the preStop hook of %s runs %s, but its image has only %s", c.Name, older, newer),
				Why: "The hook always fails, so the server stops without the hook's work being done."})
		}
	}
	return spots
}

// HiddenHook returns the script of the image that members with data of a database in parts run before they stop; "" if there is none.
func (m *Manifests) HiddenHook(s *Set) string {
	c := MainContainer(s)
	if !s.Divides() || s.Said || !m.Duty(s).Holds || c.Lifecycle == nil || c.Lifecycle.PreStop == nil || c.Lifecycle.PreStop.Exec == nil {
		return ""
	}
	if file := script.FindString(strings.Join(c.Lifecycle.PreStop.Exec.Command, " ")); m.file(s, c, file) == "" {
		return file
	}
	return ""
}
