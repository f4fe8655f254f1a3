// Package files holds the files of simulated disks. They are real files, except in a browser, which has none: there they are a Tree in memory.
// A file system written in JavaScript is no alternative, since a call of package os that it answers at once panics in a bubble of virtual time.
//
// The functions are those of the packages os and path/filepath with the same names. Code that runs inside a simulation must use them, and not os.
package files

import (
	"io"
	"io/fs"
	"os"
	"time"
)

// File is a file that is open for writing.
type File interface {
	io.WriteCloser
	io.WriterAt
	Truncate(size int64) error
}

// Root is the part of os.Root that volumes need. Its names are relative to its directory.
type Root interface {
	Name() string
	FS() fs.FS
	Stat(name string) (fs.FileInfo, error)
	ReadFile(name string) ([]byte, error)
	WriteFile(name string, data []byte, perm fs.FileMode) error
	Mkdir(name string, perm fs.FileMode) error
	MkdirAll(name string, perm fs.FileMode) error
	Remove(name string) error
	RemoveAll(name string) error
	Close() error
}

// The flags of OpenFile. A file is always opened for writing, and created if it is missing.
const (
	Overwrite = os.O_CREATE | os.O_WRONLY
	Append    = Overwrite | os.O_APPEND
)

// Stat describes a file. The time of a file that Chtimes has not dated means nothing: it is that of this computer, or zero.
func Stat(name string) (fs.FileInfo, error) { return here.Stat(name) }

// ReadFile returns the content of a file.
func ReadFile(name string) ([]byte, error) { return here.ReadFile(name) }

// ReadDir returns the entries of a directory, sorted by name.
func ReadDir(name string) ([]fs.DirEntry, error) { return here.ReadDir(name) }

// WriteFile creates a file, or replaces its content.
func WriteFile(name string, data []byte, perm fs.FileMode) error {
	return here.WriteFile(name, data, perm)
}

// OpenFile opens a file with the flag Overwrite or Append.
func OpenFile(name string, flag int, perm fs.FileMode) (File, error) {
	return here.OpenFile(name, flag, perm)
}

// MkdirAll creates a directory and those above it.
func MkdirAll(name string, perm fs.FileMode) error { return here.MkdirAll(name, perm) }

// MkdirTemp creates a directory with a new name in dir.
func MkdirTemp(dir, prefix string) (string, error) { return here.MkdirTemp(dir, prefix) }

// Remove removes a file or an empty directory.
func Remove(name string) error { return here.Remove(name) }

// RemoveAll removes a file, or a directory with its content, if it exists.
func RemoveAll(name string) error { return here.RemoveAll(name) }

// Rename moves a file or a directory.
func Rename(from, to string) error { return here.Rename(from, to) }

// Chtimes sets the times of a file. A zero time changes nothing.
func Chtimes(name string, read, written time.Time) error { return here.Chtimes(name, read, written) }

// DirFS returns what is below a directory.
func DirFS(dir string) fs.FS { return here.DirFS(dir) }

// CopyFS copies all files of from into dir, which must not have them yet.
func CopyFS(dir string, from fs.FS) error { return here.CopyFS(dir, from) }

// WalkDir calls visit for root and everything below it, in the order of their names.
func WalkDir(root string, visit fs.WalkDirFunc) error { return here.WalkDir(root, visit) }

// OpenRoot opens a directory.
func OpenRoot(dir string) (Root, error) { return here.OpenRoot(dir) }
