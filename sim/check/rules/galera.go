package rules

import (
	"slices"
	"strings"

	"statefulsim/scenarios/shell"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/database/galera"
	"statefulsim/sim/internal/workload"
)

// foundsAgain reports whether a script of the set lets a member of Galera begin a new cluster whenever it starts.
func (m *Manifests) foundsAgain(s *Set) bool {
	spec := &s.Spec.Template.Spec
	all := slices.Concat(spec.InitContainers, spec.Containers)
	for _, c := range all {
		words := slices.Concat(c.Command, c.Args)
		if len(words) == 0 {
			continue
		}
		text := strings.Join(words, " ")
		if script, is := shell.Invoked(words); is {
			text = script.Text
		}
		if software.FoundsAgain(text) {
			return true
		}
	}
	for _, text := range m.configured(s, all) {
		if strings.Contains(text, "exec ") && software.FoundsAgain(text) { // other files are settings, which a script may change
			return true
		}
	}
	return false
}

// DecidesOnce returns the init container that decides whether a member of Galera begins a new cluster; "" if there is none, or the server has a start script too.
func (m *Manifests) DecidesOnce(s *Set) string {
	if s.Replicas < 2 || ProcessOf(s.Runs).Kind != software.Galera || !ownWords(MainContainer(s)) {
		return ""
	}
	inits := s.Spec.Template.Spec.InitContainers
	for i := range inits {
		c := &inits[i]
		told := startedWith(inits[i : i+1])
		if strings.Contains(told, ".sh") { // the script may be in a ConfigMap
			told = m.given(s, inits[i:i+1])
		}
		if c.RestartPolicy == nil && software.Founds(told) {
			return c.Name
		}
	}
	return ""
}

// ForcesBootstrap reports whether the scripts of a set let a member of Galera begin a new cluster although it was not the last to leave the old one.
func (m *Manifests) ForcesBootstrap(s *Set) bool {
	spec := &s.Spec.Template.Spec
	return ProcessOf(s.Runs).Kind == software.Galera && galera.Forces(workload.Configuration(m.given(s, slices.Concat(spec.InitContainers, spec.Containers))))
}

// foundsEachTime finds members that can never join again (codership/galera: galera/src/replicator_smm.cpp, connect, and safe_to_bootstrap_).
func foundsEachTime(s *subject) []Spot {
	if _, kind := s.Manifests.Recognised(s.Set); s.Replicas < 2 || !kind.FoundsAgain() {
		return nil
	}
	found := within(s.container(), s.Pod(0)+" is configured to bootstrap a new cluster on every start (--wsrep-new-cluster, or gcomm:// without names). Bootstrap "+
		"only when the data directory is empty and no other member answers; otherwise pass the names of all members", "")
	found[0].Unknown = "where the script decides that"
	return found
}
