package repo

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
)

// stored returns a file as it is on the disk.
func (r *Repository) stored(name string) *file {
	if r.files[name] == nil {
		data, err := r.content(name)
		r.files[name] = &file{err: err}
		if err == nil {
			r.files[name] = parse(r.shown(name), data)
		}
	}
	return r.files[name]
}

// content returns the bytes of a file.
func (r *Repository) content(name string) ([]byte, error) {
	data, err := r.Root.ReadFile(name, source.MaxManifestBytes)
	if err != nil {
		return nil, r.fileError(name, err)
	}
	return data, nil
}

// text returns a file in UTF-8, without parsing it. It is empty if the file cannot be read.
func (r *Repository) text(name string) []byte {
	data, _ := r.content(name)
	return source.ToUTF8(data)
}

// fileError puts the user's name of a file into an error.
func (r *Repository) fileError(name string, err error) error {
	return fmt.Errorf("%s: %w", r.shown(name), source.Cause(err))
}

// exists also counts a link that leads outside, so that the attempt to read it is made and reported.
func (r *Repository) exists(name string) bool {
	_, err := r.Root.Stat(name)
	return err == nil || errors.Is(err, confined.ErrOutside) && r.Root.Covers(name)
}

func (r *Repository) outside(name string) bool {
	_, err := r.Root.Stat(name)
	return errors.Is(err, confined.ErrOutside)
}

func (r *Repository) isDir(name string) bool {
	info, err := r.Root.Stat(name)
	return err == nil && info.IsDir()
}

// leadsToDir is isDir for a path that may be outside the repository. It opens nothing.
func leadsToDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func (r *Repository) isChart(dir string) bool { return r.exists(filepath.Join(dir, "Chart.yaml")) }

func (r *Repository) namesIn(dir string) (names []string) {
	entries, _ := r.Root.ReadDir(dir)
	for _, e := range entries {
		names = append(names, filepath.Join(dir, e.Name()))
	}
	return names
}

// admitBase allows a kustomize base or a chart that is named by a path such as ../base. Without git nothing marks the
// top of the repository, and an overlay that the user names is seldom complete in itself. A link is never admitted.
func (r *Repository) admitBase(dir string) {
	if r.inGit || r.Root.Covers(dir) || confined.Resolve(dir) != dir {
		return
	}
	for _, marker := range append([]string{"Chart.yaml"}, kustomizationNames...) {
		if _, err := os.Lstat(filepath.Join(dir, marker)); err == nil {
			r.Root.Add(dir)
		}
	}
}
