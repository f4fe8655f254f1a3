package rules

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/sim/check/software"
)

// askingEach are the probes of the set's server that fail as soon as one member is away.
func (s *subject) askingEach() (names []string) {
	c := MainContainer(s.Set)
	if c == nil || identity.Replicas(s.StatefulSet) < 2 {
		return nil
	}
	for _, name := range []string{"readinessProbe", "livenessProbe", "startupProbe"} {
		if software.AsksEach(c, probed(c)[name]) {
			names = append(names, name)
		}
	}
	return names
}

// ofPrimary finds what asks the primary of Redis in the script of a probe, by the variables of Bitnami's charts.
var ofPrimary = lazy.Regexp(`-h\s+["']?\$\{?(?:REDIS_MASTER|REDIS_PRIMARY|VALKEY_PRIMARY)_HOST\b`)

// asksPrimaryToo finds replicas of Redis whose livenessProbe fails while their primary is away (bitnami/charts: bitnami/redis/templates/health-configmap.yaml, ping_liveness_local_and_master.sh).
func (s *subject) asksPrimaryToo() []Spot {
	c := MainContainer(s.Set)
	if c == nil || !ofPrimary.MatchString(asks(s.Manifests.Objects, s.Namespace, &s.Spec.Template.Spec, c, c.LivenessProbe)) {
		return nil
	}
	found := one(s.container()+".livenessProbe.exec.command", fmt.Sprintf("the livenessProbe of %s also checks the primary, so it fails while the primary is down", c.Name), "")
	found[0].Severity, found[0].Why = Should, "The kubelet then restarts the replicas too, although they could still serve reads."
	local := make([]string, len(c.LivenessProbe.Exec.Command))
	for i, word := range c.LivenessProbe.Exec.Command {
		local[i] = strings.NewReplacer("_and_master.sh", ".sh", "_and_primary.sh", ".sh").Replace(word)
	}
	if only := c.LivenessProbe.DeepCopy(); !slices.Equal(local, only.Exec.Command) {
		if only.Exec.Command = local; asks(s.Manifests.Objects, s.Namespace, &s.Spec.Template.Spec, c, only) != "" {
			found[0].YAML = "command: " + listOf(local)
		}
	}
	return found
}

// asksOthers finds them, and asks only the member itself.
func asksOthers(s *subject) []Spot {
	names, c := s.askingEach(), MainContainer(s.Set)
	if names == nil {
		return append(s.asksPrimaryToo(), s.livesByAnother()...)
	}
	found := Spot{Path: s.container() + "." + names[0], Into: s.container(), whole: names,
		What: fmt.Sprintf("the %s of %s %s all members and %s while one of them is down", words.And(names), c.Name, words.Plural(len(names), "asks", "ask"), words.Plural(len(names), "fails", "fail"))}
	if s.clientPort() == 0 || !s.listens(false) {
		found.Unknown = "how to check one member alone"
		return []Spot{found}
	}
	ready, lives := s.connects(), s.connects()
	if program := ProgramOf(c); program != nil && s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement { // the first pod alone has no leader yet
		if ask := s.certain(program, &corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: "/health", Port: intstr.FromInt32(s.clientPort())}}); ask != nil {
			ready = ask
		}
	}
	if ask := s.alive(); ask != nil && !s.needsMajority(c, ask) {
		lives = ask
	}
	for i, name := range names {
		ask, settings := lives, []string{"failureThreshold: 6"}
		if name == "readinessProbe" {
			ask, settings = ready, nil
		}
		if i > 0 {
			found.YAML += "\n"
		}
		found.YAML += s.probe(name, ask, settings...)
	}
	return []Spot{found}
}
