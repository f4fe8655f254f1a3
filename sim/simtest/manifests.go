package simtest

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"strings"
	"testing/fstest"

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
	text := fmt.Sprintf("%s\nfor: %v\nserved: true\n", o.Scenario, sim.LongestSession) // the user's lines keep their numbers
	if len(names) > 0 {
		text += "manifests: [" + strings.Join(names, ", ") + "]\n"
	}
	s, err := scenarios.Parse("Options.Scenario", []byte(text), dir)
	if err != nil {
		return nil, err
	}
	s.Name = "simtest"
	return s, nil
}

// outward matches the part of a path that leaves the present directory, which the files of a scenario must not do.
var outward = regexp.MustCompile(`^([A-Za-z]:)?(/|\.\./)*`)

// filesOf reads manifests. Of a directory it leaves out the files of kustomize, and those without objects.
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
		for _, f := range given.Files {
			if !f.Found || bytes.Contains(f.Data, []byte("apiVersion")) && !strings.HasPrefix(path.Base(f.Name), "kustomiz") {
				files = append(files, f)
			}
		}
	}
	return files, nil
}
