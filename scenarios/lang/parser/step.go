package parser

import (
	"fmt"
	"io/fs"
	"slices"

	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// Step parses a step to be added to a scenario. What it refers to must exist there. The text has the form of Step.String, or of an item in a
// file's list of steps. A step that contains others becomes several. The error has type Problems, with positions in the text.
func Step(s *lang.Scenario, text string) ([]lang.Step, error) { return StepWith(s, text, nil) }

// StepWith is Step for a command that names files, which are in fsys.
func StepWith(s *lang.Scenario, text string, fsys fs.FS) ([]lang.Step, error) {
	const file = "step"
	in := source.NewText(file, []byte(text))
	r := readerOfStep(in, s)
	r.FS, r.AddsStep, r.Adapted = fsys, true, s.Adapted
	docs := source.ParseDocuments(in, text, r.Report)
	if len(r.Problems) == 0 && len(docs) != 1 {
		r.Report(in.Problem(1, 1, "this is not one step", "{at: 20s, kill: mysql-0}"))
	}
	if len(r.Problems) == 0 {
		r.foresee(&source.Node{Kind: source.Sequence, Values: docs})
		label := fmt.Sprintf("step %d", len(s.Steps)+1)
		delete(r.known.plans, label) // a step can have this number if earlier ones were removed
		r.readPlans([]*stepPlan{plan(docs[0], label)})
	}
	if found := (findings{seen: map[source.Problem]bool{}, places: map[source.Pos]bool{}}); len(r.Problems) > 0 {
		for _, p := range r.Problems {
			found.add(p)
		}
		return nil, found.sorted(file)
	}
	return r.scenario.Steps[len(s.Steps):], nil
}

// readerOfStep returns a reader that knows the names in a scenario, including those that its steps add.
func readerOfStep(in *source.Text, s *lang.Scenario) *reader {
	r := newReader(in, nil, &variants.Run{Variant: s.Variant}, s.Secrets)
	has := *s.In("")
	has.Steps = slices.Clone(s.Steps)
	r.scenario, r.Session, r.Real = &has, s.Served, s.From != nil
	if len(s.Clusters) > 0 {
		r.sites = map[string]*site{}
	}
	for i := range s.Clusters {
		r.sites[s.Clusters[i].Name] = &site{objects: r.Reader}
	}
	r.eachCluster(nil, func(*source.Node) {
		r.known.collect(r.scenario)
		r.known.runs = r.scenario.Runs
	})
	for _, c := range s.Clients {
		r.known.clients = append(r.known.clients, c.Name)
	}
	for i, step := range s.Steps {
		if !lang.StepNumber.MatchString(step.Name) {
			r.known.steps = append(r.known.steps, step.Name)
		}
		r.known.plans[step.Name] = &stepPlan{n: &source.Node{}, name: step.Name, label: step.Name, steps: []int{i}}
		leave := r.enter(step.Cluster())
		switch do := step.Do.(type) {
		case lang.JoinNode:
			r.known.nodes = append(r.known.nodes, do.Name)
		case lang.ReplaceNodes, lang.Autoscale:
			r.known.replaces = true
		}
		if command, is := step.Do.(lang.Kubectl); is {
			for file, objects := range command.Files {
				r.named[file] = objects
				r.foreseeFile(&source.Node{}, command.Do, file)
			}
			r.known.grow(command.Do)
		}
		if request, is := step.Do.(lang.Request); is && !s.Served { // a session may have very many
			r.known.request(request)
		}
		leave()
	}
	r.openIfServed(nil)
	return r
}
