package inputs

import (
	"os"
	"path/filepath"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/parser"
	"statefulsim/scenarios/source"
	"statefulsim/scenarios/surroundings"
	"statefulsim/sim/inputs/kind"
)

func isOnePipe(names []string) bool { return len(names) == 1 && kind.Of(names[0]) == kind.Pipe }

// readPipe reads a pipe that is the only argument. It may hold a saved session, which can be larger than manifests.
func (r *Reader) readPipe(name string) (files *scenarios.Given, err error) {
	file := scenarios.GivenFile{Name: filepath.ToSlash(name), Piped: true}
	if name == objects.Stdin {
		file.Data, err = source.Read(r.Stdin, source.MaxSessionBytes)
	} else {
		file.Data, err = source.ReadFile(name, source.MaxSessionBytes)
	}
	if err != nil {
		what := "the file cannot be read: " + source.Cause(err).Error()
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: name}, What: what}}
	}
	return &scenarios.Given{Files: []scenarios.GivenFile{file}}, nil
}

// pipedRuns parses a scenario that came through a pipe. Its paths are relative to the pipe's directory.
func pipedRuns(file scenarios.GivenFile, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	dir, err := os.OpenRoot(filepath.Dir(file.Name))
	if err != nil {
		return nil, err
	}
	defer dir.Close()
	runs, err := parser.ParseRuns(file.Name, file.Data, dir.FS(), c)
	for _, s := range runs {
		for _, m := range written(s) {
			s.Sources = append(s.Sources, m.Pos.File)
		}
		surroundings.AssumeConfiguration(s)
	}
	return runs, err
}
