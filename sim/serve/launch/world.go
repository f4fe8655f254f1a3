// Package launch has what surrounds a served world on the user's computer: the scenario that it begins with, its socket, its kubeconfig, and the
// file to which its session is saved.
package launch

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/scenarios/source"
	"statefulsim/scenarios/surroundings"
	"statefulsim/sim/ui/inputs/kind"
)

// usualCluster is the scenario of a cluster that no file describes. Its length does not count.
const usualCluster = "name: cluster\nfor: 1h\ncluster: {zones: [zone-a, zone-b, zone-c], nodesPerZone: 2}\n"

// Source says what a world begins with.
type Source struct {
	Names     []string // one scenario, or files and directories of manifests; none for an empty cluster
	Recursive bool
	Stdin     io.Reader
	Choice    scenarios.Choice

	// Recognise returns what the sets of plain manifests run, as lines of the key runs. It may be nil.
	Recognise func(*scenarios.Given) []string
}

// Load returns the scenario of a world. The error has type scenarios.Problems if a file is wrong.
func (s Source) Load() (*scenarios.Scenario, error) {
	world, err := s.load()
	if err == nil && !slices.ContainsFunc(world.Steps, isRequest) { // requests name resource versions, which the writes of Endpoints would move
		world.Endpoints = true
	}
	var problems scenarios.Problems
	if errors.As(err, &problems) {
		for i := range problems { // the reader of manifests has sim check in mind
			problems[i].Cure = strings.NewReplacer("sim check all.yaml", "sim serve all.yaml", "| sim check -", "| sim serve -").Replace(problems[i].Cure)
		}
	}
	return world, err
}

func isRequest(step scenarios.Step) bool {
	_, is := step.Do.(scenarios.Request)
	return is
}

func (s Source) load() (*scenarios.Scenario, error) {
	choice := s.Choice
	choice.Set = append(slices.Clone(choice.Set), "served=true")
	if len(s.Names) == 0 {
		return scenarios.Single(parser.ParseRuns("cluster", []byte(usualCluster), nil, choice))
	}
	if _, err := os.Stat(s.Names[0]); err != nil && len(s.Names) == 1 && slices.Contains(lessons.Names(), s.Names[0]) {
		return task(s.Names[0], choice)
	}
	if is := kind.Of(s.Names[0]); len(s.Names) == 1 && (is == kind.Scenario || is == kind.Missing) {
		return scenarios.Single(scenarios.Load(s.Names[0], choice))
	}
	given, err := scenarios.GiveManifests(s.Names, s.Recursive, s.Stdin)
	if err != nil {
		return nil, err
	}
	if first := given.Files[0]; len(s.Names) == 1 && first.Piped && kind.OfText(first.Data) == kind.Scenario {
		return scenarios.Single(parser.ParseRuns(first.Name, first.Data, &scenarios.Given{}, choice))
	}
	return s.around(given, choice)
}

// task returns the world of a lesson, with the expectations of its task.
func task(name string, choice scenarios.Choice) (*scenarios.Scenario, error) {
	lesson, err := lessons.Load(name)
	if err != nil {
		return nil, err
	}
	return scenarios.Single(parser.ParseRuns(name, []byte(lesson.Lesson.Task.Starter), nil, choice))
}

// around returns the usual cluster with manifests in it.
func (s Source) around(given *scenarios.Given, choice scenarios.Choice) (*scenarios.Scenario, error) {
	text := usualCluster + "manifests: " + source.FlowList(given.Names()) + "\n"
	if s.Recognise != nil {
		text += "runs: {" + strings.Join(s.Recognise(given), ", ") + "}\n"
	}
	world, err := scenarios.Single(parser.ParseRuns("cluster", []byte(text), given, choice))
	if err != nil {
		return nil, err
	}
	world.File = strings.Join(s.Names, ", ")
	if stem := source.Stem(filepath.ToSlash(s.Names[0])); len(s.Names) == 1 && source.IsName(stem) {
		world.Name = stem
	}
	surroundings.AssumeConfiguration(world)
	return world, nil
}
