package launch

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/source"
	"statefulsim/sim"
)

// mostWritten limits the bytes of all writes of a session, so that its file stays within what a scenario may have. Quotes and the other keys
// of a step need the rest.
const mostWritten = source.MaxSessionBytes / 2

// Save writes a session as a scenario that only the user can read, and returns the name of the file. It overwrites nothing: if the name is taken,
// it adds a number. The default name is the scenario's. A session cannot be made again, so if the file cannot be written, Save tries the directory
// for temporary files.
func Save(rec *sim.Recording, name string) (string, error) {
	var text bytes.Buffer
	ending := "The SHA-256 of its trace was " + rec.Hash
	if rec.Hash == "" {
		ending = "A bug in sim ended it."
	}
	if err := printer.WriteExactly(&text, rec.Scenario, origin(rec.Seed), ending); err != nil {
		return "", err
	}
	file, err := createSession(rec.Scenario, name, text.Bytes())
	if err == nil {
		err = file.Close()
	}
	if err != nil {
		return "", fmt.Errorf("cannot save the session: %w", err)
	}
	return file.Name(), nil
}

// createSession creates the file of a session where Save says, and leaves it open.
func createSession(s *scenarios.Scenario, name string, content []byte) (*os.File, error) {
	stem := "cluster"
	if source.IsName(s.Name) {
		stem = strings.TrimSuffix(s.Name, "-session")
	}
	name = cmp.Or(name, stem+"-session.yaml")
	file, err := createNumbered(name, content)
	if err != nil {
		if file, again := createNumbered(filepath.Join(os.TempDir(), filepath.Base(name)), content); again == nil {
			return file, nil
		}
	}
	return file, err
}

func createNumbered(name string, content []byte) (*os.File, error) {
	ext := filepath.Ext(name)
	free := name
	for n := 2; ; n++ {
		if file, err := create(free, content); !errors.Is(err, fs.ErrExist) {
			return file, err
		}
		free = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(name, ext), n, ext)
	}
}

// origin says where a saved session comes from, and how to replay it.
func origin(seed uint64) string {
	return fmt.Sprintf("A session of sim serve. It has every write in full, including those of Secrets.\n"+
		"To replay this file: sim run FILE --seed %d", seed)
}

// Saved loads a saved session, as sim run does.
func Saved(name string) (*scenarios.Scenario, error) {
	return scenarios.Single(scenarios.Load(name, scenarios.Choice{}))
}
