//go:build !js

package files

import (
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// here keeps the files.
var here disk

// disk is the file system of this computer.
type disk struct{}

func (disk) Stat(name string) (fs.FileInfo, error)        { return os.Stat(name) }
func (disk) ReadFile(name string) ([]byte, error)         { return os.ReadFile(name) }
func (disk) ReadDir(name string) ([]fs.DirEntry, error)   { return os.ReadDir(name) }
func (disk) MkdirAll(name string, perm fs.FileMode) error { return os.MkdirAll(name, perm) }
func (disk) MkdirTemp(dir, prefix string) (string, error) { return os.MkdirTemp(dir, prefix) }
func (disk) Remove(name string) error                     { return os.Remove(name) }
func (disk) RemoveAll(name string) error                  { return os.RemoveAll(name) }
func (disk) Rename(from, to string) error                 { return os.Rename(from, to) }
func (disk) Chtimes(name string, read, written time.Time) error {
	return os.Chtimes(name, read, written)
}
func (disk) DirFS(dir string) fs.FS                          { return os.DirFS(dir) }
func (disk) CopyFS(dir string, from fs.FS) error             { return os.CopyFS(dir, from) }
func (disk) WalkDir(root string, visit fs.WalkDirFunc) error { return filepath.WalkDir(root, visit) }

func (disk) WriteFile(name string, data []byte, perm fs.FileMode) error {
	return os.WriteFile(name, data, perm)
}

func (disk) OpenFile(name string, flag int, perm fs.FileMode) (File, error) {
	file, err := os.OpenFile(name, flag, perm)
	if err != nil {
		return nil, err
	}
	return file, nil
}

func (disk) OpenRoot(dir string) (Root, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	return root, nil
}
