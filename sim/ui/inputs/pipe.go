package inputs

import (
	"bytes"
	"path/filepath"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/inputs/kind"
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
	if len(bytes.TrimSpace(file.Data)) == 0 {
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: name}, What: "the input is empty",
			Cure: "check whether the command that writes it has failed"}}
	}
	return &scenarios.Given{Files: []scenarios.GivenFile{file}}, nil
}
