package simtest

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing/fstest"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	"statefulsim/sim"
)

// read returns the scenario of the options and the manifests.
func (o Options) read(manifests []string) (*scenarios.Scenario, error) {
	files, err := filesOf(manifests)
	if err != nil {
		return nil, err
	}
	dir, names := fstest.MapFS{}, []string{}
	for _, f := range files {
		name := outward.ReplaceAllString(path.Clean(f.Name), "")
		for dir[name] != nil {
			name = "other/" + name
		}
		dir[name], names = &fstest.MapFile{Data: f.Data}, append(names, source.Scalar(name))
	}
	text := fmt.Sprintf("%s\nfor: %v\nserved: true\nendpoints: true\n", o.Scenario, sim.LongestSession) // the user's lines keep their numbers
	if len(names) > 0 {
		text += "manifests: [" + strings.Join(names, ", ") + "]\n"
	}
	s, err := scenarios.Parse("Options.Scenario", []byte(text), dir)
	if err != nil {
		return nil, err
	}
	s.Name = "simtest"
	return s, unserved(s)
}

// unserved returns an error for the custom resources that no program could read: those that have no definition, and those that theirs refuses.
// A scenario would go on without them.
func unserved(s *scenarios.Scenario) error {
	for _, name := range s.ClusterNames() {
		others := s.In(name).Others
		for _, m := range others {
			kind := store.KindOf(m.Object)
			if !s.Kinds().Has(kind) && !kind.Registered() && !slices.Contains(kinds.Groups(), kind.GroupVersion().Group) {
				return scenarios.Problems{m.Problem("kind", words.Printable("no manifest defines the kind "+kind.FullName()),
					"add its CustomResourceDefinition to the manifests; kubebuilder writes it to config/crd/bases")}
			}
		}
		if refused := sim.ResourceWarnings(others); len(refused) > 0 {
			return refused
		}
	}
	return nil
}

// outward matches the part of a path that leaves the present directory, which the files of a scenario must not do.
var outward = regexp.MustCompile(`^([A-Za-z]:)?(/|\.\./)*`)

// filesOf reads manifests.
func filesOf(manifests []string) (files []scenarios.GivenFile, err error) {
	for i, m := range manifests {
		if strings.Contains(m, "\n") {
			files = append(files, scenarios.GivenFile{Name: fmt.Sprintf("manifest-%d.yaml", i+1), Data: []byte(m)})
			continue
		}
		given, err := scenarios.GiveManifests([]string{m}, false, strings.NewReader(""))
		if err != nil {
			return nil, err
		}
		found := slices.DeleteFunc(given.Files, isNoManifest)
		if len(found) == 0 {
			return nil, fmt.Errorf("the directory %s has no manifests. Subdirectories are not read and kustomize is not run: name %s", m, below(m))
		}
		files = append(files, found...)
	}
	return files, nil
}

// isNoManifest reports whether a file of a directory belongs to kustomize, or has no objects.
func isNoManifest(f scenarios.GivenFile) bool {
	return f.Found && (!bytes.Contains(f.Data, []byte("apiVersion")) || strings.HasPrefix(path.Base(f.Name), "kustomiz"))
}

// below suggests what to name instead of a directory. Reading all of it would take the patches of kustomize for whole objects.
func below(dir string) string {
	if given, err := scenarios.GiveManifests([]string{dir}, true, strings.NewReader("")); err == nil {
		if found := slices.DeleteFunc(given.Files, isNoManifest); len(found) > 0 {
			return "the one that has them, such as " + path.Dir(found[0].Name)
		}
	}
	return "the files themselves"
}
