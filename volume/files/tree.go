package files

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Tree is a file system in memory, with directories and regular files. It fails as Linux does, with the same syscall.Errno in a *fs.PathError,
// since scripts in pods print these errors. It has no permissions and reads no clock. It is safe for concurrent use.
type Tree struct {
	*shared
	dir string // what names are relative to
}

// shared is what a tree has in common with the roots that were opened in it.
type shared struct {
	mu        sync.Mutex
	top       *node
	temporary int // how many names MkdirTemp has given
}

// node is a file or a directory. An open file keeps its node, whatever happens to its name.
type node struct {
	entries map[string]*node // nil for a file
	data    []byte
	dated   time.Time
	locked  bool
}

// longestName is NAME_MAX of Linux.
const longestName = 255

// NewTree returns a tree that has only the directory "/".
func NewTree() *Tree { return &Tree{&shared{top: newDirectory()}, "/"} }

func newDirectory() *node { return &node{entries: map[string]*node{}} }

func (n *node) isDir() bool { return n.entries != nil }

// place is where a name leads.
type place struct {
	parent *node // nil for the top
	name   string
	*node  // nil if nothing has that name
}

// locate follows a name. The directories on the way must exist.
func (t *Tree) locate(name string) (place, error) {
	if strings.ContainsRune(name, 0) {
		return place{}, syscall.EINVAL
	}
	if name == "" {
		return place{}, syscall.ENOENT
	}
	at := place{name: "/", node: t.top}
	for part := range strings.FieldsFuncSeq(path.Join(t.dir, name), func(r rune) bool { return r == '/' }) {
		switch {
		case at.node == nil:
			return place{}, syscall.ENOENT
		case !at.isDir():
			return place{}, syscall.ENOTDIR
		case len(part) > longestName:
			return place{}, syscall.ENAMETOOLONG
		}
		at = place{at.node, part, at.entries[part]}
	}
	if name == "." && at.node != nil && !at.isDir() { // DirFS of a file
		return place{}, syscall.ENOTDIR
	}
	return at, nil
}

// find follows a name that must exist.
func (t *Tree) find(name string) (place, error) {
	at, err := t.locate(name)
	if err == nil && at.node == nil {
		err = syscall.ENOENT
	}
	return at, err
}

// with calls do with the place that follow finds for a name, while no one else uses the tree.
func (t *Tree) with(op, name string, follow func(string) (place, error), do func(place) error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	at, err := follow(name)
	if err == nil {
		err = do(at)
	}
	if err != nil {
		return &fs.PathError{Op: op, Path: name, Err: err}
	}
	return nil
}

// Stat describes a file.
func (t *Tree) Stat(name string) (is fs.FileInfo, err error) {
	err = t.with("stat", name, t.find, func(at place) error {
		is = describe(at.name, at.node)
		return nil
	})
	return is, err
}

// ReadFile returns the content of a file.
func (t *Tree) ReadFile(name string) (data []byte, err error) {
	err = t.with("open", name, t.find, func(at place) error {
		if at.isDir() {
			return syscall.EISDIR
		}
		data = append([]byte{}, at.data...)
		return nil
	})
	return data, err
}

// ReadDir returns the entries of a directory, sorted by name.
func (t *Tree) ReadDir(name string) (entries []fs.DirEntry, err error) {
	err = t.with("open", name, t.find, func(at place) error {
		if !at.isDir() {
			return syscall.ENOTDIR
		}
		for _, name := range slices.Sorted(maps.Keys(at.entries)) {
			entries = append(entries, fs.FileInfoToDirEntry(describe(name, at.entries[name])))
		}
		return nil
	})
	return entries, err
}

// WriteFile creates a file, or replaces its content.
func (t *Tree) WriteFile(name string, data []byte, _ fs.FileMode) error {
	return t.with("open", name, t.locate, func(at place) error {
		file, err := at.file()
		if err == nil {
			file.data, file.dated = slices.Clone(data), time.Time{}
		}
		return err
	})
}

// file returns the regular file at a place, and creates it if it is missing.
func (at place) file() (*node, error) {
	if at.node == nil {
		at.node = &node{}
		at.parent.entries[at.name] = at.node
	}
	if at.isDir() {
		return nil, syscall.EISDIR
	}
	return at.node, nil
}

// Mkdir creates a directory.
func (t *Tree) Mkdir(name string, _ fs.FileMode) error {
	return t.with("mkdir", name, t.locate, func(at place) error {
		if at.node != nil {
			return syscall.EEXIST
		}
		at.parent.entries[at.name] = newDirectory()
		return nil
	})
}

// MkdirAll creates a directory and those above it.
func (t *Tree) MkdirAll(name string, perm fs.FileMode) error {
	if is, err := t.Stat(name); err == nil && is.IsDir() {
		return nil
	} else if err == nil {
		return &fs.PathError{Op: "mkdir", Path: name, Err: syscall.ENOTDIR}
	}
	if above := path.Dir(path.Clean(name)); above != name {
		if err := t.MkdirAll(above, perm); err != nil {
			return err
		}
	}
	if err := t.Mkdir(name, perm); !os.IsExist(err) { // another goroutine may have been faster
		return err
	}
	return nil
}

// MkdirTemp creates a directory with a new name in dir.
func (t *Tree) MkdirTemp(dir, prefix string) (string, error) {
	for {
		t.mu.Lock()
		t.temporary++
		name := path.Join(dir, prefix+strconv.Itoa(t.temporary))
		t.mu.Unlock()
		if err := t.Mkdir(name, 0o700); !os.IsExist(err) {
			return name, err
		}
	}
}

// Remove removes a file or an empty directory.
func (t *Tree) Remove(name string) error {
	return t.with("remove", name, t.find, func(at place) error {
		if len(at.entries) > 0 {
			return syscall.ENOTEMPTY
		}
		return at.remove()
	})
}

// RemoveAll removes a file, or a directory with its content, if it exists.
func (t *Tree) RemoveAll(name string) error {
	if err := t.with("unlinkat", name, t.find, place.remove); !os.IsNotExist(err) {
		return err
	}
	return nil
}

func (at place) remove() error {
	if at.parent == nil {
		return syscall.EBUSY
	}
	delete(at.parent.entries, at.name)
	return nil
}

// Rename moves a file or a directory. As with os.Rename, it replaces no directory.
func (t *Tree) Rename(from, to string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.rename(from, to); err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	return nil
}

func (t *Tree) rename(from, to string) error {
	for _, name := range []string{from, to} { // Linux looks for both directories before it looks into them
		if _, err := t.locate(path.Join(path.Dir(name), "any")); err != nil {
			return err
		}
	}
	old, err := t.find(from)
	if err != nil {
		return err
	}
	next, err := t.locate(to)
	switch {
	case err != nil:
		return err
	case next.node != nil && next.isDir():
		return syscall.EEXIST
	case old.parent == nil || strings.HasPrefix(path.Clean(to), path.Clean(from)+"/"):
		return syscall.EINVAL
	case next.node != nil && old.isDir():
		return syscall.ENOTDIR
	}
	delete(old.parent.entries, old.name)
	next.parent.entries[next.name] = old.node
	return nil
}

// Chtimes sets the time at which a file was written, unless that is zero. The next write sets it to zero again.
func (t *Tree) Chtimes(name string, _, written time.Time) error {
	return t.with("chtimes", name, t.find, func(at place) error {
		if !written.IsZero() {
			at.dated = time.Unix(0, written.UnixNano())
		}
		return nil
	})
}
