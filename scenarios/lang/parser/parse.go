// Package parser parses scenarios and reports their errors with positions. It can also parse single steps and targets.
package parser

import (
	"cmp"
	"fmt"
	"io/fs"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// Parse parses a scenario that describes one run. name is its file name, which messages use, and which gives the scenario its default name.
// fsys is the directory of the file, which has its manifests. Parse returns all errors together, as Problems.
func Parse(name string, data []byte, fsys fs.FS) (*lang.Scenario, error) {
	return Single(ParseRuns(name, data, fsys, variants.Choice{}))
}

// ParseRuns is Parse for the chosen runs of a file, in the file's order.
func ParseRuns(name string, data []byte, fsys fs.FS, c variants.Choice) ([]*lang.Scenario, error) {
	t, content, problem := source.ReadText(name, source.WholeSteps(data), source.ScenarioLimit(data))
	if problem != nil {
		return nil, source.Problems{*problem}
	}
	found := findings{seen: map[source.Problem]bool{}, places: map[source.Pos]bool{}}
	docs := source.ParseScenario(t, string(content), found.add)
	if len(docs) > 0 && docs[0].Get("apiVersion") != nil && docs[0].Get("kind") != nil {
		return nil, source.Problems{docs[0].Problem("this is a manifest, not a scenario",
			"sim check "+name+" tests it; sim new "+name+" > scenario.yaml writes a scenario for it")}
	}
	if len(docs) == 0 && len(found.problems) == 0 {
		found.add(source.Problem{Pos: source.Pos{File: name}, What: "the file contains only comments"})
	}
	if len(docs) > 1 {
		found.add(docs[1].In.Problem(1, 1, "the file has a second YAML document", "a scenario is one document; put its manifests under "+
			"the key manifests"))
	}
	var all []*lang.Scenario
	if len(docs) > 0 {
		if docs[0].Get("lesson") != nil {
			fsys = alone{}
			found.oneRun(docs[0])
		}
		all = found.read(docs[0], fsys, c)
		if len(all) == 1 && all[0].Lesson != nil {
			found.tasks(docs[0], all[0].Lesson, fsys)
		}
		if len(found.problems) == 0 && len(all) == 1 && all[0].Lesson != nil {
			all[0].Lesson.File = content
			all[0].Lesson.Task.Starter = starter(docs[0], string(content))
		}
	}
	for _, s := range all {
		s.Warnings = append(s.Warnings, t.Warnings...)
	}
	if len(found.problems) > 0 {
		return nil, found.sorted(name)
	}
	return all, nil
}

// findings collects the problems of a file, without duplicates from its runs.
type findings struct {
	problems source.Problems
	seen     map[source.Problem]bool
	places   map[source.Pos]bool // the positions of problems
}

func (f *findings) add(p source.Problem) {
	if !f.seen[p] {
		f.problems, f.seen[p], f.places[p.Pos] = append(f.problems, p), true, true
	}
}

// read reads the runs of a file. A problem that only some runs have names the first of these.
func (f *findings) read(root *source.Node, fsys fs.FS, c variants.Choice) (all []*lang.Scenario) {
	s := variants.NewSeries(c, f.add)
	runs := s.Runs(root)
	var seen []source.Problem
	in := map[source.Problem][]*variants.Run{}
	for _, run := range runs {
		r := readRun(root.In, fsys, run)
		all = append(all, r.scenario)
		for _, p := range r.Problems {
			if f.places[p.Pos] {
				continue // it follows from a problem at the same position, such as an unknown variable
			}
			if len(in[p]) == 0 {
				seen = append(seen, p)
			}
			if !slices.Contains(in[p], run) {
				in[p] = append(in[p], run)
			}
		}
	}
	for _, p := range seen {
		if of := in[p]; len(of) < len(runs) {
			p.What += ", in the run " + of[0].Variant
		}
		f.add(p)
	}
	s.ReportNowhere()
	if len(f.problems) == 0 && len(c.Variants) == 0 && len(c.Set) == 0 {
		s.ReportUnused(runs)
	}
	return all
}

// sorted returns the problems sorted by file, the scenario first, and by position.
func (f *findings) sorted(scenario string) source.Problems {
	if at := slices.IndexFunc(f.problems, func(p source.Problem) bool { return p.RootCause }); at >= 0 {
		return f.problems[at : at+1]
	}
	order := map[string]int{scenario: 0}
	for _, p := range f.problems {
		if _, seen := order[p.Pos.File]; !seen {
			order[p.Pos.File] = len(order)
		}
	}
	slices.SortStableFunc(f.problems, func(a, b source.Problem) int {
		return cmp.Or(order[a.Pos.File]-order[b.Pos.File], a.Pos.Line-b.Pos.Line, a.Pos.Column-b.Pos.Column)
	})
	return f.problems
}

// Single returns the only run of a scenario, or an error if there are several: Single(Find("primary-crash")).
func Single(runs []*lang.Scenario, err error) (*lang.Scenario, error) {
	if err == nil && len(runs) > 1 {
		err = source.Problems{{Pos: source.Pos{File: runs[0].File}, What: fmt.Sprintf("the file describes %d "+
			"runs", len(runs)), Cure: "choose one by its variant: " + words.OneOf(variantsOf(runs))}}
	}
	if err != nil {
		return nil, err
	}
	return runs[0], nil
}

func variantsOf(runs []*lang.Scenario) []string {
	names := make([]string, len(runs))
	for i := range runs {
		names[i] = words.Quoted(runs[i].Variant)
	}
	return names
}
