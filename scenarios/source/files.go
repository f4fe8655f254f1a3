package source

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// Cause returns the reason of a file error, without the path.
func Cause(err error) error {
	var at *fs.PathError
	if errors.As(err, &at) {
		return at.Err
	}
	return err
}

// MissingFileCure suggests a file next to the missing one, or an embedded scenario.
func MissingFileCure(file string, scenarios []string) string {
	dir := filepath.Dir(file)
	entries, err := os.ReadDir(dir)
	if err == nil {
		var known []string
		for _, e := range entries {
			known = append(known, filepath.ToSlash(filepath.Join(dir, e.Name())))
		}
		if best := NearestFile(filepath.ToSlash(filepath.Clean(file)), known); best != "" {
			return "did you mean " + words.Quoted(best) + "?"
		}
	}
	if best := words.Nearest(Stem(filepath.ToSlash(file)), scenarios); best != "" {
		return "did you mean the embedded scenario " + words.Quoted(best) + "?"
	}
	return ""
}

// NearestFile is words.Nearest for files in one directory. It ignores the directory and the extension, which do not make two names similar.
func NearestFile(name string, known []string) string {
	stems := make([]string, len(known))
	for i := range known {
		stems[i] = Stem(known[i])
	}
	if best := words.Nearest(Stem(name), stems); best != "" {
		return known[slices.Index(stems, best)]
	}
	return ""
}

// Stem returns the name of a file without its directory and its extension.
func Stem(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }
