package rules

import (
	"slices"
	"strings"
	"unicode"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	config "statefulsim/scenarios/software/settings"
)

// orderedReady finds sets whose pods are started one by one without a need. Whether the default is written out says nothing: kubectl get and many charts do that.
func orderedReady(s *subject) []Spot {
	_, shared, _ := s.bound()                                                                                                                                              // started at once, several pods could write there
	if shared != "" || s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement || identity.Replicas(s.StatefulSet) < 2 || waitsForItself(s) != nil || s.firstBegins() { // one pod is easier deleted than its set recreated
		return nil
	}
	return one("spec.podManagementPolicy", "the pods are created one by one", "podManagementPolicy: Parallel")
}

// firstBegins reports whether the order in which the pods are created may decide which of them begins a database that the others join, or
// takes its data from which. Started at once, several could begin, or none.
func (s *subject) firstBegins() bool {
	if identity.Replicas(s.StatefulSet) < 2 {
		return false
	}
	_, kind := s.Manifests.Recognised(s.Set)
	first, second := started(s.pod(0)), started(s.pod(1))
	// peer-finder calls a script with the pods that a Service has by then (kubernetes/contrib: peer-finder/peer-finder.go).
	joining := append(profile.Gather(s.Catalogue(), func(p *profile.Profile) []string { return slices.Concat(p.Scripts.Joins, p.Scripts.Clones) }),
		"peer[-_]finder", "* -on-start", "rsync")
	switch {
	case s.profile().Traits.JoinsInTurn, settingOf(s.Manifests, s.Set, fact.JoinsInTurn), kind.FirstBegins,
		anyIs(slices.Concat(first, second, profile.Distinct(s.hooked(MainContainer(s.Set), postStart))), joining...):
		return true
	case settingOf(s.Manifests, s.Set, fact.Founders) > 0:
		return false // as many have to see each other, whoever is there first
	}
	names := s.hostNames()
	namesPod := func(i int) bool {
		return slices.ContainsFunc(names, func(name string) bool { return shortName(name) == s.Pod(i) })
	}
	return s.asksDNS() || !slices.EqualFunc(first, second, alike) || namesPod(0) && !namesPod(1)
}

// alike reports whether two pods run the same command, but for their numbers.
func alike(a, b config.Command) bool {
	text := func(c *config.Command) string {
		all := slices.Clone(c.Words)
		for _, name := range c.Env.Names() {
			all = append(all, name, c.Env.Value(name))
		}
		return strings.Join(strings.FieldsFunc(strings.Join(all, " "), unicode.IsDigit), "")
	}
	return text(&a) == text(&b)
}

func shortName(host string) string {
	first, _, _ := strings.Cut(host, ".")
	return first
}

// hostNames returns what may name a host in the arguments, the settings and the variables with which the server of the second pod starts.
// The pod's own name is left out.
func (s *subject) hostNames() (names []string) {
	pod := s.pod(min(identity.Replicas(s.StatefulSet), 2) - 1)
	values := []string{}
	for _, c := range started(pod) {
		if !c.Builtin {
			values = append(values, c.Words[1:]...)
		}
	}
	for _, v := range pod.Env(MainContainer(s.Set)).Vars {
		values = append(values, v.Value)
	}
	if server := s.Server(s.Set); server != nil {
		for _, e := range server.Pods[len(server.Pods)-1].Configs[0].Entries {
			values = append(values, e.Value)
		}
	}
	for _, value := range values {
		if value != pod.Name {
			names = append(names, strings.FieldsFunc(value, notInName)...)
		}
	}
	return names
}

// notInName reports whether a character ends the name of a host.
func notInName(r rune) bool {
	return r != '-' && r != '.' && r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r)
}
