// Package confined keeps a check inside the repository that it was asked about. A pull request can add a symbolic link
// to any file of the machine. Without this boundary, the report could show that file and --write could change it.
package confined

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// ErrOutside is the error for a path or a symbolic link that leaves the repository.
var ErrOutside = errors.New("it leads outside the repository")

// Fix says what to do about ErrOutside.
const Fix = "copy it into the repository, or name it on the command line. " +
	"Without git, the repository is the directory that you name"

// Root opens files through the os.Root of their repository. Its methods take ordinary paths. It has several
// repositories if the user names several. The zero value allows nothing. It is not safe for concurrent use.
type Root struct {
	trees []*tree
	named []string // see Allow
}

type tree struct {
	dir  string
	root *os.Root // nil until it is needed
}

// Of returns the Root for the paths on a command line: the repository of each directory, and each file by itself.
func Of(paths ...string) *Root {
	r := &Root{}
	for _, name := range paths {
		if info, err := os.Stat(name); err == nil && info.IsDir() {
			top, _ := Top(Resolve(name))
			r.Add(top)
		} else {
			r.Allow(name)
		}
	}
	return r
}

// Add allows all that is below a directory.
func (r *Root) Add(dir string) {
	if dir = Resolve(dir); !r.Covers(dir) {
		r.trees = append(r.trees, &tree{dir: dir})
	}
}

// Allow allows one file that the user has named. It may be anywhere, and it may be a link.
func (r *Root) Allow(file string) { r.named = append(r.named, Resolve(file)) }

// Named reports whether a file was given to Allow.
func (r *Root) Named(file string) bool {
	return r.named != nil && slices.Contains(r.named, Resolve(file))
}

// Covers reports whether an absolute path is written as one inside. It may still be a link that leads outside.
func (r *Root) Covers(name string) bool {
	return slices.ContainsFunc(r.trees, func(t *tree) bool { return Within(name, t.dir) })
}

// Close releases the directories.
func (r *Root) Close() {
	for _, t := range r.trees {
		if t.root != nil {
			t.root.Close()
		}
	}
}

// locate returns the os.Root that has a path, and the name in it. Links are resolved first, because os.Root refuses
// an absolute link even if it stays inside. os.Root still guards against a link that changes afterwards.
func (r *Root) locate(name string) (*os.Root, string, error) {
	real := Resolve(name)
	for _, t := range r.trees {
		below, err := filepath.Rel(t.dir, real)
		if err != nil || !filepath.IsLocal(below) || inGitDirectory(below) {
			continue
		}
		if t.root == nil {
			t.root, err = os.OpenRoot(t.dir)
		}
		return t.root, below, err
	}
	return nil, "", &fs.PathError{Op: "open", Path: name, Err: ErrOutside}
}

// inGitDirectory reports whether a path is among git's own files, which have credentials and hooks.
func inGitDirectory(name string) bool {
	return slices.Contains(strings.Split(strings.ToLower(name), string(filepath.Separator)), ".git")
}

// Stat is os.Stat.
func (r *Root) Stat(name string) (fs.FileInfo, error) {
	if r.Named(name) {
		return os.Stat(name)
	}
	root, below, err := r.locate(name)
	if err != nil {
		return nil, err
	}
	return root.Stat(below)
}

// OpenFile is os.OpenFile.
func (r *Root) OpenFile(name string, flag int, perm fs.FileMode) (*os.File, error) {
	if r.Named(name) {
		return os.OpenFile(name, flag, perm)
	}
	root, below, err := r.locate(name)
	if err != nil {
		return nil, err
	}
	return root.OpenFile(below, flag, perm)
}

// Rename is os.Rename within one repository.
func (r *Root) Rename(from, to string) error {
	root, oldName, err := r.locate(from)
	if err != nil {
		return err
	}
	other, newName, err := r.locate(to)
	if err != nil || other != root {
		return &fs.PathError{Op: "rename", Path: to, Err: ErrOutside}
	}
	return root.Rename(oldName, newName)
}

// Open opens a regular file or a directory for reading. Opening a pipe could block for ever.
func (r *Root) Open(name string) (*os.File, error) {
	info, err := r.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() && !info.IsDir() {
		return nil, &fs.PathError{Op: "open", Path: name, Err: errors.New("it is not a regular file")}
	}
	return r.OpenFile(name, os.O_RDONLY, 0)
}

// ReadFile returns the bytes of a regular file. It refuses a file above the limit without reading it.
func (r *Root) ReadFile(name string, limit int64) ([]byte, error) {
	file, err := r.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	info, err := file.Stat()
	switch {
	case err != nil:
		return nil, err
	case info.IsDir():
		return nil, &fs.PathError{Op: "read", Path: name, Err: errors.New("it is a directory")}
	case info.Size() > limit:
		return nil, &fs.PathError{Op: "read", Path: name, Err: fmt.Errorf("it is larger than %d MiB", limit>>20)}
	}
	data := make([]byte, info.Size())
	if _, err := io.ReadFull(file, data); err != nil {
		return nil, err
	}
	return data, nil
}

// ReadDir is os.ReadDir.
func (r *Root) ReadDir(dir string) ([]fs.DirEntry, error) { return fs.ReadDir(r.FS(dir), ".") }

// FS is os.DirFS. A link may leave the directory as long as it stays in the repository.
func (r *Root) FS(dir string) fs.FS { return dirFS{r, dir} }

type dirFS struct {
	root *Root
	dir  string
}

func (d dirFS) Open(name string) (fs.File, error) {
	if !fs.ValidPath(name) {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrInvalid}
	}
	file, err := d.root.Open(filepath.Join(d.dir, name))
	if err != nil {
		return nil, err
	}
	return file, nil
}
