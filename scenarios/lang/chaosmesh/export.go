// Package chaosmesh exports the faults of a scenario as Chaos Mesh experiments for a real cluster, and reports what cannot be exported.
//
// The fields are those of the custom resources of chaos-mesh.org/v1alpha1. Some rules of Chaos Mesh affect the output: the length of an
// experiment in a Workflow is its template's deadline; a container can be killed only by name; without a target netem affects only the
// packets that a pod sends.
package chaosmesh

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// Gap is a part of a scenario that cannot be exported, or only partly.
type Gap struct {
	Step    string // its name
	Pos     scenarios.Pos
	Partly  bool   // it is in the file, but with a difference
	Why     string // the difference, or why it cannot be exported
	Instead string // what to do instead; may be empty where Partly
}

func (g Gap) String() string {
	return g.Pos.String() + ": " + words.Quoted(g.Step) + " " + g.text()
}

func (g Gap) text() string {
	text := "cannot be exported: " + g.Why
	if g.Partly {
		text = "differs: " + g.Why
	}
	if g.Instead != "" {
		text += "; instead: " + g.Instead
	}
	return text
}

// Write writes the scenario's faults: a Workflow for steps at fixed times, and one for each step that waits for a condition. Gaps appear as
// comments in the output, and are returned. The error is that of w.
func Write(w io.Writer, s *scenarios.Scenario) ([]Gap, error) {
	x := &export{scenario: s, sets: setsOf(s)}
	x.place()
	p := &printer{}
	p.comment(0, x.header()...)
	for _, origin := range x.origins() {
		x.workflow(p, origin)
	}
	slices.SortStableFunc(x.gaps, func(a, b Gap) int { return cmp.Compare(x.named(a.Step), x.named(b.Step)) })
	_, err := io.WriteString(w, p.String())
	return x.gaps, err
}

// export is the state of an export.
type export struct {
	scenario *scenarios.Scenario
	sets     []set
	placed   []placed // the steps, in order
	gaps     []Gap
}

func (x *export) header() []string {
	s := x.scenario
	title := s.Name
	if s.Variant != "" {
		title += " (" + s.Variant + ")"
	}
	if s.Title != "" {
		title += ": " + s.Title
	}
	lines := []string{title, "",
		"The scenario's faults as Chaos Mesh experiments. Times count from when a Workflow is applied. The names of nodes and zones,",
		"and the labels role=primary and role=replica, are those of the scenario: replace them by your own. The manifests and the",
		"expectations are not included."}
	if len(s.Clients) > 0 {
		lines = append(lines, "Neither are its clients: run your own load against the Services.")
	}
	return lines
}

// origins returns the events from which the times of the workflows count: the beginning, and steps that wait for conditions.
func (x *export) origins() []string {
	all := []string{""}
	for i := range x.placed {
		if o := x.placed[i].origin; !slices.Contains(all, o) {
			all = append(all, o)
		}
	}
	return all
}

var notInName = lazy.Regexp(`[^a-z0-9]+`)

// dns converts a text to a DNS label. Source: IsDNS1123Subdomain, which applies to the names of objects and templates.
func dns(text string) string {
	name := strings.Trim(notInName.ReplaceAllString(strings.ToLower(text), "-"), "-")
	return strings.TrimRight(name[:min(len(name), 50)], "-")
}

// names gives each template a unique name.
type names map[string]bool

func (n names) unique(wanted string) string {
	base := cmp.Or(dns(wanted), "step")
	name := base
	for i := 2; n[name]; i++ {
		name = base + "-" + strconv.Itoa(i)
	}
	n[name] = true
	return name
}

// length returns a duration in Chaos Mesh's format, which is that of Go.
func length(d time.Duration) string { return d.String() }
