package confined

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Top returns the root of the git repository that has an absolute directory. Without git, it returns the directory.
func Top(dir string) (top string, inGit bool) {
	for above, below := dir, ""; above != below; above, below = filepath.Dir(above), above {
		if _, err := os.Stat(filepath.Join(above, ".git")); err == nil {
			return above, true
		}
	}
	return dir, false
}

// Within reports whether a path is a directory, or below it. It does not look at links.
func Within(name, dir string) bool {
	below, err := filepath.Rel(dir, name)
	return err == nil && filepath.IsLocal(below)
}

// Resolve returns the absolute path of an existing or future file, with links resolved.
func Resolve(name string) string {
	links := 40 // as on Linux
	return resolve(name, &links)
}

// resolve follows at most so many links whose targets do not exist.
func resolve(name string, links *int) string {
	for ; *links > 0; *links-- {
		real, err := filepath.EvalSymlinks(name)
		if err == nil {
			return absolute(real)
		}
		dir := filepath.Dir(name)
		if dir == name {
			break
		}
		dir = resolve(dir, links)
		target, notLink := os.Readlink(name)
		if dangling := notLink == nil && errors.Is(err, fs.ErrNotExist); !dangling {
			return filepath.Join(dir, filepath.Base(name))
		}
		if name = target; !filepath.IsAbs(target) {
			name = filepath.Join(dir, target)
		}
	}
	return absolute(name)
}

// absolute is filepath.Abs from the real current directory: $PWD may have links.
func absolute(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	here, err := os.Getwd()
	if err == nil {
		here, err = filepath.EvalSymlinks(here)
	}
	onDrive := filepath.VolumeName(name) != "" || name != "" && os.IsPathSeparator(name[0]) // C:a or \a on Windows
	if err != nil || onDrive {
		whole, _ := filepath.Abs(name)
		return whole
	}
	return filepath.Join(here, name)
}
