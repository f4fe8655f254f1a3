//go:build !js

package volume

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/gofrs/flock"
)

// lockFile is in a temporary root. The process that uses the root holds its lock until it ends, however that happens.
const lockFile = "lock"

// temporary is a directory that only this process uses, and that another one removes if this one is killed.
type temporary struct {
	dir  string
	lock *flock.Flock
}

// makeTemporary creates a temporary directory, and removes those that dead processes have left behind.
func makeTemporary() (*temporary, error) {
	parent := temporaryParent()
	removeAbandoned(parent)
	for {
		dir, err := os.MkdirTemp(parent, temporaryPrefix)
		if err != nil {
			return nil, err
		}
		t := &temporary{dir, flock.New(filepath.Join(dir, lockFile))}
		held, err := t.hold()
		switch {
		case err != nil:
			return nil, errors.Join(err, t.remove())
		case held:
			return t, nil
		}
	}
}

// temporaryParent returns the directory in which temporary roots are created.
func temporaryParent() string { return cmp.Or(temporaryRoot(), os.TempDir()) }

// hold takes the lock. It returns false if another process found the file before it was locked, and is removing the directory.
// Where files cannot be locked, no process ever finds a free lock, so nothing is removed.
func (t *temporary) hold() (bool, error) {
	held, err := t.lock.TryLock()
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.ENOLCK) {
		return true, nil
	}
	if err != nil || !held {
		return false, err
	}
	mine, err := t.lock.Stat()
	if err != nil {
		return false, err
	}
	there, err := os.Stat(t.lock.Path())
	return err == nil && os.SameFile(mine, there), nil
}

// remove removes the directory, the lock last: if anything remains, a later process finds it.
func (t *temporary) remove() error {
	defer t.lock.Close()
	for _, part := range []string{volumesDir, scratchDir, imagesDir} {
		if err := os.RemoveAll(filepath.Join(t.dir, part)); err != nil {
			return err
		}
	}
	if os.RemoveAll(t.dir) == nil {
		return nil
	}
	_ = t.lock.Close() // Windows does not remove open files
	return os.RemoveAll(t.dir)
}

// removeAbandoned removes the temporary roots below parent whose processes are dead. It ignores those that it cannot remove,
// such as another user's.
func removeAbandoned(parent string) {
	locks, err := fs.Glob(os.DirFS(parent), temporaryPrefix+"*/"+lockFile)
	if err != nil {
		panic(err) // the pattern is valid
	}
	for _, name := range locks {
		file := filepath.Join(parent, filepath.FromSlash(name))
		t := &temporary{filepath.Dir(file), flock.New(file, flock.SetFlag(os.O_RDONLY))}
		if dead, err := t.lock.TryLock(); err == nil && dead {
			_ = t.remove()
		}
	}
}
