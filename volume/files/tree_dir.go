package files

import (
	"bytes"
	"io/fs"
	"path"
	"syscall"
)

// OpenRoot returns the part of the tree below a directory.
func (t *Tree) OpenRoot(dir string) (Root, error) {
	err := t.with("open", dir, t.find, func(at place) error {
		if !at.isDir() {
			return syscall.ENOTDIR
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return t.below(dir), nil
}

func (t *Tree) below(dir string) *Tree { return &Tree{t.shared, path.Join(t.dir, dir)} }

// Name returns the directory to which the names of the tree are relative.
func (t *Tree) Name() string { return t.dir }

// Close does nothing: a root in memory holds nothing open.
func (t *Tree) Close() error { return nil }

// FS returns the tree for reading.
func (t *Tree) FS() fs.FS { return view{t} }

// DirFS returns what is below a directory.
func (t *Tree) DirFS(dir string) fs.FS { return t.below(dir).FS() }

// WalkDir calls visit for root and everything below it, in the order of their names.
func (t *Tree) WalkDir(root string, visit fs.WalkDirFunc) error {
	return fs.WalkDir(t.FS(), root, visit)
}

// CopyFS copies all files of from into dir, which must not have them yet.
func (t *Tree) CopyFS(dir string, from fs.FS) error {
	return fs.WalkDir(from, ".", func(name string, entry fs.DirEntry, err error) error {
		to := path.Join(dir, name)
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return t.MkdirAll(to, 0o755)
		}
		if _, err := t.Stat(to); err == nil {
			return &fs.PathError{Op: "open", Path: to, Err: syscall.EEXIST}
		}
		data, err := fs.ReadFile(from, name)
		if err != nil {
			return err
		}
		return t.WriteFile(to, data, 0o644)
	})
}

// view is a tree as an fs.FS. Package fs lists its directories with ReadDir, so Open is only for regular files.
type view struct{ *Tree }

func (v view) Open(name string) (fs.File, error) {
	is, err := v.Stat(name)
	if err != nil {
		return nil, err
	}
	data, err := v.ReadFile(name)
	if err != nil {
		return nil, err
	}
	return reader{bytes.NewReader(data), is}, nil
}

// reader is a file that is open for reading.
type reader struct {
	*bytes.Reader
	is fs.FileInfo
}

func (r reader) Stat() (fs.FileInfo, error) { return r.is, nil }
func (r reader) Close() error               { return nil }
