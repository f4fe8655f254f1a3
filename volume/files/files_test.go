//go:build linux

package files

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// system is what the disk and the tree have in common.
type system interface {
	Stat(name string) (fs.FileInfo, error)
	ReadFile(name string) ([]byte, error)
	ReadDir(name string) ([]fs.DirEntry, error)
	WriteFile(name string, data []byte, perm fs.FileMode) error
	OpenFile(name string, flag int, perm fs.FileMode) (File, error)
	MkdirAll(name string, perm fs.FileMode) error
	MkdirTemp(dir, prefix string) (string, error)
	Remove(name string) error
	RemoveAll(name string) error
	Rename(from, to string) error
	Chtimes(name string, read, written time.Time) error
	DirFS(dir string) fs.FS
	CopyFS(dir string, from fs.FS) error
	WalkDir(root string, visit fs.WalkDirFunc) error
	OpenRoot(dir string) (Root, error)
}

// side is a directory of one system, with the files that are open in it.
type side struct {
	system
	dir  string
	root Root
	open []File
}

// arguments are drawn once, and given to both sides.
type arguments struct {
	name, other string
	data        []byte
	number      int64
}

func (s *side) at(name string) string { return path.Join(s.dir, name) }

// inFile calls do with one of the files that were opened, if there is one.
func (s *side) inFile(a arguments, do func(File) error) (any, error) {
	if len(s.open) == 0 {
		return nil, nil
	}
	return nil, do(s.open[len(a.name)%len(s.open)])
}

func (s *side) opens(name string, flag int) (any, error) {
	file, err := s.OpenFile(s.at(name), flag, 0o644)
	if err == nil {
		s.open = append(s.open, file)
	}
	return nil, err
}

// longAgo is before any time that the clock of this computer gives to a file.
var longAgo = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

var operations = map[string]func(*side, arguments) (any, error){
	"Stat": func(s *side, a arguments) (any, error) { is, err := s.Stat(s.at(a.name)); return text(is), err },
	"ReadFile": func(s *side, a arguments) (any, error) {
		data, err := s.ReadFile(s.at(a.name))
		return string(data), err
	},
	"ReadDir": func(s *side, a arguments) (any, error) {
		all, err := s.ReadDir(s.at(a.name))
		return fmt.Sprint(all), err
	},
	"WriteFile": func(s *side, a arguments) (any, error) { return nil, s.WriteFile(s.at(a.name), a.data, 0o644) },
	"MkdirAll":  func(s *side, a arguments) (any, error) { return nil, s.MkdirAll(s.at(a.name), 0o755) },
	"Remove":    func(s *side, a arguments) (any, error) { return nil, s.Remove(s.at(a.name)) },
	"RemoveAll": func(s *side, a arguments) (any, error) { return nil, s.RemoveAll(s.at(a.name)) },
	"Rename":    func(s *side, a arguments) (any, error) { return nil, s.Rename(s.at(a.name), s.at(a.other)) },
	"Chtimes": func(s *side, a arguments) (any, error) {
		at := longAgo.Add(time.Duration(a.number) * time.Second)
		return nil, s.Chtimes(s.at(a.name), at, at)
	},
	"Glob": func(s *side, a arguments) (any, error) { return fs.Glob(s.DirFS(s.at(a.name)), "*") },
	"CopyFS": func(s *side, a arguments) (any, error) {
		if strings.HasPrefix(a.other+"/", a.name+"/") { // a copy into its own source has no end
			return nil, nil
		}
		return nil, s.CopyFS(s.at(a.other), s.DirFS(s.at(a.name)))
	},
	"Overwrite": func(s *side, a arguments) (any, error) { return s.opens(a.name, Overwrite) },
	"Append":    func(s *side, a arguments) (any, error) { return s.opens(a.name, Append) },
	"Write": func(s *side, a arguments) (any, error) {
		return s.inFile(a, func(f File) error { _, err := f.Write(a.data); return err })
	},
	"WriteAt": func(s *side, a arguments) (any, error) {
		return s.inFile(a, func(f File) error {
			if _, err := f.WriteAt(a.data, a.number); err != nil && len(a.data) > 0 {
				return fs.ErrInvalid // for a file in append mode, package os has an error of its own
			}
			return nil
		})
	},
	"Truncate": func(s *side, a arguments) (any, error) {
		return s.inFile(a, func(f File) error { return f.Truncate(a.number) })
	},
	"Close":          func(s *side, a arguments) (any, error) { return s.inFile(a, File.Close) },
	"Root.Stat":      func(s *side, a arguments) (any, error) { is, err := s.root.Stat(a.name); return text(is), err },
	"Root.Mkdir":     func(s *side, a arguments) (any, error) { return nil, s.root.Mkdir(a.name, 0o755) },
	"Root.Remove":    func(s *side, a arguments) (any, error) { return nil, s.root.Remove(a.name) },
	"Root.WriteFile": func(s *side, a arguments) (any, error) { return nil, s.root.WriteFile(a.name, a.data, 0o644) },
	"Root.FS": func(s *side, a arguments) (any, error) {
		b, err := fs.ReadFile(s.root.FS(), a.name)
		return string(b), err
	},
}

// text describes a file by what a simulation may depend on.
func text(is fs.FileInfo) string {
	switch {
	case is == nil:
		return ""
	case is.IsDir():
		return is.Name() + "/"
	case is.ModTime().Year() == longAgo.Year():
		return fmt.Sprint(is.Name(), is.Size(), is.ModTime())
	}
	return fmt.Sprint(is.Name(), is.Size())
}

// reason returns the Errno of an error, or else what it wraps.
func reason(err error) error {
	if errno, is := errors.AsType[syscall.Errno](err); is {
		return errno
	}
	if cause := errors.Unwrap(err); cause != nil {
		return cause
	}
	return err
}

// everything returns all files with their content.
func (s *side) everything(t *rapid.T) (all []string) {
	require.NoError(t, s.WalkDir(s.dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == s.dir {
			return err
		}
		is, err := entry.Info()
		data, _ := s.ReadFile(name)
		all = append(all, fmt.Sprintf("%s %s %q", strings.TrimPrefix(name, s.dir), text(is), data))
		return err
	}))
	return all
}

func newSide(t *rapid.T, of system, parent string) *side {
	dir, err := of.MkdirTemp(parent, "side")
	require.NoError(t, err)
	root, err := of.OpenRoot(dir)
	require.NoError(t, err)
	require.Equal(t, dir, root.Name())
	s := &side{system: of, dir: dir, root: root}
	t.Cleanup(func() {
		for _, file := range s.open {
			_ = file.Close()
		}
		require.NoError(t, root.Close())
	})
	return s
}

// Whatever is done to both, the tree gives the results and the errors of the disk.
func TestTheTreeBehavesAsTheDisk(t *testing.T) {
	parent := t.TempDir()
	part := rapid.SampledFrom([]string{"a", "a", "a", "a", "bb", "bb", "bb", "bb", "c", "c", strings.Repeat("long", 64)})
	names := rapid.Map(rapid.SliceOfN(part, 1, 3), func(parts []string) string { return path.Join(parts...) })
	rapid.Check(t, func(t *rapid.T) {
		onDisk, inMemory := newSide(t, disk{}, parent), newSide(t, NewTree(), "/")
		steps := map[string]func(*rapid.T){"": func(t *rapid.T) { require.Equal(t, onDisk.everything(t), inMemory.everything(t)) }}
		for name, do := range operations {
			steps[name] = func(t *rapid.T) {
				a := arguments{names.Draw(t, "name"), names.Draw(t, "other"), rapid.SliceOfN(rapid.Byte(), 0, 5).Draw(t, "data"), rapid.Int64Range(0, 8).Draw(t, "number")}
				want, wantErr := do(onDisk, a)
				got, err := do(inMemory, a)
				require.Equal(t, reason(wantErr), reason(err), "on the disk: %v; in memory: %v", wantErr, err)
				require.Equal(t, want, got)
			}
		}
		t.Repeat(steps)
	})
}

// A script can put any byte into a name.
func TestNamesThatNoFileCanHave(t *testing.T) {
	for _, name := range []string{"", "/a\x00b"} {
		_, want := os.Stat(name)
		_, err := NewTree().Stat(name)
		require.Equal(t, want, err)
	}
}

func TestALockBelongsToTheFile(t *testing.T) {
	tree := NewTree()
	locks := func(name string) (*Handle, bool) {
		file, err := tree.OpenHandle(name, Overwrite)
		require.NoError(t, err)
		held, err := file.TryLock()
		require.NoError(t, err)
		return file, held
	}
	first, held := locks("log")
	require.True(t, held)
	second, held := locks("log")
	require.False(t, held)
	require.NoError(t, second.Close())
	require.NoError(t, tree.Rename("log", "moved"))
	_, held = locks("moved")
	require.False(t, held, "neither closing another handle nor a new name frees it")
	_, held = locks("log")
	require.True(t, held, "this is a new file")
	require.NoError(t, first.Close())
	_, held = locks("moved")
	require.True(t, held)
}
