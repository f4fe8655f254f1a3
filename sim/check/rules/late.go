package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/software/profile"
)

// probeTooLate finds the only pod of a database that starts in seconds, if nobody is sent to it for a while after each start, whether it serves or not: the kubelet asks no probe before its initialDelaySeconds, and no other one
// before the startupProbe has succeeded (pkg/kubelet/prober/worker.go, doProbe). A probe that fails until the server serves needs no delay.
func probeTooLate(s *subject) []Spot {
	const long = 30
	if !s.profile().Probes.Prompt || identity.Replicas(s.StatefulSet) != 1 || !s.anyone() {
		return nil
	}
	c := MainContainer(s.Set)
	var names, fields []string
	var delays []int32
	for _, name := range []string{"startupProbe", "readinessProbe"} {
		p := probed(c)[name]
		if p == nil || p.InitialDelaySeconds < long || s.succeeds(p) != profile.Late || s.excuse(p) != nil {
			continue
		}
		names, delays = append(names, name), append(delays, p.InitialDelaySeconds)
		fields = append(fields, name+":\n  initialDelaySeconds: 0    # the probe retries until it succeeds")
		if name == "startupProbe" && failing(p) < recovery {
			fields = append(fields, "  "+longest(p))
		}
	}
	if names == nil {
		return nil
	}
	what := fmt.Sprintf("the %s of %s is first run %d s after each start", names[0], c.Name, delays[0])
	if len(names) > 1 {
		what += fmt.Sprintf(", and the %s after %d s at the earliest", names[1], slices.Max(delays))
	}
	return []Spot{{Path: s.container() + "." + names[0] + ".initialDelaySeconds", Into: s.container(), YAML: strings.Join(fields, "\n"), What: what}}
}

// longestStart is how long a startupProbe that is offered lets a start take.
const longestStart = 10 * time.Minute

// longest lets a startupProbe ask as often as a long start takes. A command that a drill offers for it says the same (sim/why/internal/pods/container.go, probeCure).
func longest(p *corev1.Probe) string {
	const allowed = int32(longestStart / time.Second)
	period := cmp.Or(p.PeriodSeconds, 10)
	return fmt.Sprintf("failureThreshold: %d    # cover its slowest start", (allowed+period-1)/period)
}

// Starting is the startupProbe that the set's server is advised to have because its livenessProbe ends it while it starts; nil if there is no such advice.
func (m *Manifests) Starting(s *Set) *corev1.Probe {
	sub := &subject{s, m}
	found := append(livenessKillsStart(sub), sub.livesByAnother()...)
	if found == nil {
		return nil
	}
	var with corev1.Container
	if readAdvice(found[0].YAML, &with) != nil {
		return nil
	}
	return with.StartupProbe
}
