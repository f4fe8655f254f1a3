package inputs

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/inputs/kind"
)

// Unwrapped is what sim check takes from a scenario.
type Unwrapped struct {
	Files *scenarios.Given
	Runs  []string // as in check.Options
	Note  string   // says what was taken
}

// Unwrap returns the manifests with which a scenario begins, or nil if the arguments name no scenario. Without a
// variant it takes the first.
func Unwrap(names []string, variant string) (*Unwrapped, error) {
	at := slices.IndexFunc(names, func(name string) bool { return kind.Of(name) == kind.Scenario })
	switch {
	case at < 0 && variant != "":
		return nil, fmt.Errorf("--variant chooses a run of a scenario, and %s is not a scenario", words.Quoted(names[0]))
	case at < 0:
		return nil, nil
	case len(names) > 1:
		return nil, fmt.Errorf("%s is a scenario: give either one scenario or only manifests", words.Quoted(names[at]))
	}
	var choice scenarios.Choice
	if variant != "" {
		choice.Variants = []string{variant}
	}
	runs, err := scenarios.Load(names[0], choice)
	if err != nil {
		return nil, err
	}
	s := runs[0]
	applyUntilFirstSet(s)
	if len(setsOf(s)) == 0 {
		return nil, fmt.Errorf("the manifests of the scenario %s have no StatefulSet to check; run it with sim run", s.Name)
	}
	u := &Unwrapped{Files: manifestsOf(s), Runs: processesOf(s)}
	u.Note = "This checks the manifests of the scenario " + s.Name + ". To run its steps, use sim run."
	if len(runs) > 1 {
		u.Note += " The variant is " + words.Quoted(s.Variant) + "; --variant chooses another."
	}
	if len(s.Clusters) > 1 {
		u.Note += " Only the cluster " + s.Here + " is checked."
	}
	return u, nil
}

func setsOf(s *scenarios.Scenario) []*appsv1.StatefulSet {
	return slices.Collect(lang.Initial[*appsv1.StatefulSet](s))
}

// applyUntilFirstSet adds the files of a scenario's first commands, if it creates its StatefulSet with kubectl.
func applyUntilFirstSet(s *scenarios.Scenario) {
	for _, step := range s.Steps {
		command, _ := step.Do.(lang.Kubectl)
		_, applies := command.Do.(cmdline.Apply)
		if applies && cmp.Or(command.Context(), step.In, s.Here) == s.Here && len(setsOf(s)) == 0 {
			for _, name := range slices.Sorted(maps.Keys(command.Files)) {
				s.Objects = append(s.Objects, command.Files[name]...)
			}
		}
	}
}

// manifestsOf returns the scenario's own files if it applies them unchanged, so that findings point to their lines.
// Otherwise it returns the objects as one text.
func manifestsOf(s *scenarios.Scenario) *scenarios.Given {
	text := asYAML(s)
	if files := filesOf(s); files != nil {
		plain, err := scenarios.Parse("check", []byte("for: 1m\nmanifests: "+source.FlowList(files.Names())), files)
		if err == nil && bytes.Equal(asYAML(plain), text) {
			return files
		}
	}
	return &scenarios.Given{Files: []scenarios.GivenFile{{Name: s.Name + " (manifests)", Data: text, Piped: true}}}
}

// written returns the objects that the author of a scenario wrote, without those that sim derives or assumes.
func written(s *scenarios.Scenario) []scenarios.Manifest {
	return slices.DeleteFunc(slices.Concat(s.Objects, s.Others), func(m scenarios.Manifest) bool {
		return m.Source() == nil || m.MadeFor != nil || m.MadeBy != ""
	})
}

func asYAML(s *scenarios.Scenario) (text []byte) {
	for _, m := range written(s) {
		text = append(append(text, "---\n"...), source.YAMLOf(m.JSON())...)
	}
	return text
}

// filesOf returns the files that have a scenario's objects; nil if one of them cannot be read.
func filesOf(s *scenarios.Scenario) *scenarios.Given {
	files, builtIn := &scenarios.Given{}, len(s.Sources) == 0
	for _, m := range written(s) {
		file := scenarios.GivenFile{Name: m.Pos.File, Piped: builtIn} // no fix can be written into the library
		if slices.Contains(files.Names(), file.Name) {
			continue
		}
		var err error
		if builtIn {
			file.Data, err = source.ReadFS(scenarios.Library(), file.Name, source.MaxManifestBytes)
		} else {
			file.Data, err = source.ReadFile(file.Name, source.MaxManifestBytes)
		}
		if err != nil {
			return nil
		}
		files.Files = append(files.Files, file)
	}
	return files
}

// processesOf returns the databases that a scenario runs, with their options. It leaves those of several StatefulSets
// to sim check, which decides by itself which StatefulSet joins which.
func processesOf(s *scenarios.Scenario) (all []string) {
	for _, m := range written(s) {
		set, is := m.Object.(*appsv1.StatefulSet)
		if !is || !s.Runs.Of(set).Stores() || joined(s, set) {
			continue
		}
		process := s.Runs.Of(set)
		usual := lang.DefaultProcess(process.Name())
		var options source.Pairs
		lang.WriteOptions(&options, process.Is().Options, &process, &usual)
		runs := set.Name + "=" + process.Name()
		for _, option := range options {
			runs += "," + strings.Replace(option, ": ", "=", 1)
		}
		all = append(all, runs)
	}
	return all
}

// joined reports whether a set shares its database with another.
func joined(s *scenarios.Scenario, set *appsv1.StatefulSet) bool {
	return s.Runs.Of(set).Joins != "" ||
		slices.ContainsFunc(setsOf(s), func(other *appsv1.StatefulSet) bool { return s.Runs.Of(other).Joins == set.Name })
}
