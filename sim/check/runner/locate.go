package runner

import (
	"path/filepath"

	"statefulsim/sim/check/confined"
)

// locate returns the nearest directory, from the current one upwards, that holds all these files, and the path of each from there. dir is "" for
// the current one. Neither git apply nor patch takes a path that is absolute, has ".." or is a symbolic link.
func locate(files []string) (dir string, paths map[string]string) {
	here := confined.Resolve(".")
	for dir = here; ; dir = filepath.Dir(dir) {
		paths = map[string]string{}
		for _, file := range files {
			whole := filepath.FromSlash(file)
			if !filepath.IsAbs(whole) {
				whole = here + string(filepath.Separator) + whole // Join would drop a link that ".." follows
			}
			if below, err := filepath.Rel(dir, confined.Resolve(whole)); err == nil && filepath.IsLocal(below) {
				paths[file] = filepath.ToSlash(below)
			}
		}
		switch {
		case len(paths) < len(files) && dir != filepath.Dir(dir):
		case dir == here:
			return "", paths
		default:
			return dir, paths
		}
	}
}
