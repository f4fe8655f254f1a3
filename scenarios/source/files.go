package source

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// ErrDirectory is the error for a directory in place of a scenario file.
var ErrDirectory = errors.New("this is a directory, not a scenario")

// ReadFile reads a file that the user named. It reads at most one byte more than most, to detect a file that is too large.
func ReadFile(name string, most int64) ([]byte, error) {
	return readFile(name, most, func([]byte) int { return int(most) })
}

// ReadScenario is ReadFile with the limit of a scenario.
func ReadScenario(name string) ([]byte, error) { return readFile(name, MaxBytes, ScenarioLimit) }

// readFile reads beyond most if limit allows more for a file that begins like this one.
func readFile(name string, most int64, limit func(beginning []byte) int) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return nil, ErrDirectory
	}
	data, err := io.ReadAll(io.LimitReader(file, most+1))
	if err != nil || int64(len(data)) <= most {
		return data, err
	}
	rest, err := io.ReadAll(io.LimitReader(file, int64(limit(data))-most))
	return append(data, rest...), err
}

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
