package promtool

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"

	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
)

// OnDisk returns the place of a test that is written to this file.
func OnDisk(file string) Place {
	return Place{File: filepath.Base(file), Path: pathFrom(filepath.Dir(file))}
}

// pathFrom returns a function that finds the path from a directory to a file that was read.
// It returns "" for a pipe, or if the content was only a part of that file.
func pathFrom(dir string) func(name string, data []byte) string {
	return func(name string, data []byte) string {
		if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
			return ""
		}
		now, err := source.ReadFile(name, source.MaxManifestBytes)
		if err != nil || !bytes.Equal(now, data) {
			return ""
		}
		path, _ := filepath.Rel(confined.Resolve(dir), confined.Resolve(name)) // there is none to another drive
		return filepath.ToSlash(path)
	}
}

// IsGenerated reports whether a file is a copy of rules that an earlier run wrote.
func IsGenerated(file string) bool {
	old, err := source.LoadFile(file, source.MaxManifestBytes)
	return err == nil && strings.HasPrefix(string(old), Generated)
}
