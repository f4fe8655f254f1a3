// Package beside parses a scenario that has been read, together with the files beside it.
package beside

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/surroundings"
)

// Parse parses the content of a file on the disk.
func Parse(file string, data []byte, c variants.Choice) ([]*lang.Scenario, error) {
	root, err := os.OpenRoot(filepath.Dir(file))
	if err != nil {
		return nil, err
	}
	defer root.Close()
	return ParseFS(file, data, root.FS(), c)
}

// ParseFS parses the content of a file. dir is its directory.
func ParseFS(file string, data []byte, dir fs.FS, c variants.Choice) ([]*lang.Scenario, error) {
	files := &sources{FS: dir, dir: filepath.Dir(file), opened: []string{file}}
	runs, err := parser.ParseRuns(filepath.ToSlash(file), data, files, c)
	for _, run := range runs {
		run.Sources = files.opened
		surroundings.AssumeConfiguration(run)
	}
	return runs, err
}

// sources is a directory that records which of its files were opened.
type sources struct {
	fs.FS
	dir    string
	opened []string
}

// Open is also called for directories, which are not recorded.
func (s *sources) Open(name string) (fs.File, error) {
	if file := filepath.Join(s.dir, filepath.FromSlash(name)); !slices.Contains(s.opened, file) {
		s.opened = append(s.opened, file)
	}
	return s.FS.Open(name)
}

// Stat does not open the file: that would block for a pipe without a writer.
func (s *sources) Stat(name string) (fs.FileInfo, error) { return fs.Stat(s.FS, name) }
