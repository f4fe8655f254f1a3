package confined

import (
	"errors"
	"io"

	"statefulsim/scenarios"
)

// Manifests is scenarios.GiveManifests, but a file that is found in a directory must be in that directory's repository.
func Manifests(names []string, recursive bool, stdin io.Reader) (*scenarios.Given, error) {
	root := Of(names...)
	defer root.Close()
	return root.Manifests(names, recursive, stdin)
}

// Manifests is scenarios.GiveManifests, but it reads the files of directories through the Root.
func (r *Root) Manifests(names []string, recursive bool, stdin io.Reader) (*scenarios.Given, error) {
	var last error
	files, err := scenarios.GiveManifestsWith(func(name string, limit int64) (data []byte, _ error) {
		data, last = r.ReadFile(name, limit)
		return data, last
	}, names, recursive, stdin)
	if problems, is := errors.AsType[scenarios.Problems](err); is && errors.Is(last, ErrOutside) {
		problems[0].Cure = Fix
	}
	return files, err
}
