package inputs

import (
	"errors"
	"fmt"
	"path/filepath"

	"statefulsim/controller/words"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
)

// StarterIn is Starter for a scenario that will be in a directory. It makes the manifests' paths relative to that.
func StarterIn(dir string, given *objects.Given) (scenario []byte, known check.Recognition, err error) {
	given.Needed()
	for i := range given.Files {
		f := &given.Files[i]
		if f.Piped {
			continue // the scenario contains it
		}
		path, err := fromDir(dir, f.Name)
		if err != nil {
			return nil, known, fmt.Errorf("%s: %w", words.Quoted(f.Name), err)
		}
		f.Name = path
	}
	return Starter(given)
}

// fromDir returns the path of a file relative to the scenario's directory.
func fromDir(dir, file string) (string, error) {
	from, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	to, err := filepath.Abs(file)
	if err != nil {
		return "", err
	}
	path, err := filepath.Rel(from, to)
	if err != nil || !filepath.IsLocal(path) {
		return "", errors.New("the manifest is neither in the directory of the scenario nor below it; " +
			"write the scenario beside it with -o")
	}
	return filepath.ToSlash(path), nil
}
