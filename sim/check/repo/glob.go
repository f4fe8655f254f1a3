package repo

import (
	"io/fs"
	"path/filepath"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// matchesPath reports whether a path matches a pattern in which only "**" crosses directories.
func matchesPath(pattern, name string) bool {
	matches, _ := doublestar.Match(pattern, name) // an invalid pattern matches nothing
	return matches
}

// matchesText is matchesPath for patterns in which a single star matches slashes too.
func matchesText(pattern, name string) bool {
	return matchesPath(strings.ReplaceAll(pattern, "/", "\x00"), strings.ReplaceAll(name, "/", "\x00"))
}

// relative returns the path of a file from a directory, with slashes.
func relative(dir, name string) string {
	below, _ := filepath.Rel(dir, name) // both are absolute
	return filepath.ToSlash(below)
}

// filesBelow lists the files that a deployer sees below a directory, by their paths from there. Unlike walk, it has
// hidden files and those of charts. A directory that cannot be read is listed as a file, so that its reader reports it.
func (r *Repository) filesBelow(dir string) []string {
	if all, known := r.listings[dir]; known {
		return all
	}
	var all []string
	_ = fs.WalkDir(r.Root.FS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || !e.IsDir() {
			all = append(all, name)
		} else if e.Name() == ".git" {
			return fs.SkipDir
		}
		return nil
	})
	if r.listings == nil {
		r.listings = map[string][]string{}
	}
	r.listings[dir] = all
	return all
}
