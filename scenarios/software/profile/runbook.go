package profile

import (
	"maps"
	"slices"
	"strings"
)

// Runbook is how a person carries out a remedy that a model names. Its texts may have expressions, which also see the, all, it and given.
type Runbook struct {
	Does   string `yaml:"does"`   // what it is, as an imperative clause that names the pods
	Ran    string `yaml:"ran"`    // the software and version on which conformance/servers types its commands; without it, it has only words
	Look   []Task `yaml:"look"`   // what to find out first; it changes nothing
	Steps  []Task `yaml:"steps"`  // what to do
	Undo   []Task `yaml:"undo"`   // what to put back afterwards
	Source string `yaml:"source"` // the address of the maker's page

	// Untested has the set-ups for which only the words are printed, each as a noun such as "TLS", with the condition under which it is so.
	Untested map[string]Condition `yaml:"untested"`
}

// Task is one step of a runbook.
type Task struct {
	Say  string    `yaml:"say"`  // the step as a sentence, which has to do without the command
	Run  string    `yaml:"run"`  // one line for bash, which keeps its variables from step to step; if it fails, the runbook stops
	Each string    `yaml:"each"` // the role for each of whose pods the line is repeated, with the pod as it
	When Condition `yaml:"when"` // the condition under which the step is needed
	Aid  bool      `yaml:"aid"`  // it only serves the other commands, as a shell function does, so a runbook in words leaves it out

	Confirm  bool `yaml:"confirm"`  // the reader has to judge the output of its command, so the runbook waits for a yes
	Saves    bool `yaml:"saves"`    // it makes a copy of the data that later steps destroy
	Destroys bool `yaml:"destroys"` // it can destroy data, so a step that saves must come before it
}

// Scope is what the expressions of a runbook see beside the settings.
type Scope struct {
	All   map[string][]map[string]any // the pods of each role
	It    map[string]any
	Given map[string]string
}

// the returns the first pod of each role.
func (s *Scope) the() map[string]any {
	first := map[string]any{}
	for role, pods := range s.All {
		if len(pods) > 0 {
			first[role] = pods[0]
		}
	}
	return first
}

// Fill returns a text of a runbook with its expressions filled in, the values of these, and the unknown facts that they rest on.
func (s *Server) Fill(text string, scope Scope) (filled string, values []string, unknown []Fact) {
	e := s.in(&s.Pods[0], s.Config())
	e.scope = scope
	filled = fill(text, func(expression string) string {
		values = append(values, format(e.value(expression)))
		return values[len(values)-1]
	})
	return filled, values, unknownOf(e.used)
}

func (k *checker) runbooks() {
	for _, name := range slices.Sorted(maps.Keys(k.p.Runbooks)) {
		r, where := k.p.Runbooks[name], "runbooks."+name
		k.need(r.Does != "" && len(r.Steps) > 0, "%s needs does and steps", where)
		k.need(r.Source != "", "%s has no source: name the maker's page", where)
		texts := []string{r.Does}
		for _, setUp := range slices.Sorted(maps.Keys(r.Untested)) {
			k.need(r.Untested[setUp] != "", "%s: untested has no condition for %q", where, setUp)
			k.expression(where, string(r.Untested[setUp]))
			texts = append(texts, setUp)
		}
		saved := map[Condition]bool{}
		for _, t := range slices.Concat(r.Look, r.Steps, r.Undo) {
			k.need(!t.Destroys || saved[""] || saved[t.When], "%s: a step destroys data that no earlier step saves: add one with saves", where)
			saved[t.When] = saved[t.When] || t.Saves
			k.need(t.Say != "", "%s: each step needs say", where)
			k.need(t.Run == "" || r.Ran != "", "%s has a command, but not ran: only what has run on the real server is printed", where)
			k.need(t.Run != "" || !t.Aid, "%s: an aid needs run", where)
			k.need(!strings.Contains(t.Run, "\n"), "%s: run is one line", where)
			k.expression(where, string(t.When))
			texts = append(texts, t.Say, t.Run)
		}
		for _, text := range texts {
			fill(text, func(expression string) string { k.expression(where, expression); return "" })
		}
	}
}
