package web

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// listFile names the files of a site, so that the next writing can tell them from the user's. It begins with listMark.
const (
	listFile = "files.txt"
	listMark = "# written by sim web\n"
)

// Vacant returns an error unless a site can be written to a directory: it does not exist, is empty, or has only a site. Anything else in it could be
// lost, or published by mistake.
func Vacant(dir string) error {
	_, err := own(dir)
	return err
}

// own returns the files and directories of an earlier site in a directory, parents first. It fails if there is anything else.
func own(dir string) (found []string, err error) {
	if _, err := os.ReadDir(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, unwritable(dir, err)
	}
	listed := listedIn(os.DirFS(dir))
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return unwritable(dir, err)
		case name == ".":
			return nil
		case d.IsDir() && listed[name+"/"], d.Type().IsRegular() && listed[name]:
			found = append(found, name)
			return nil
		}
		return fmt.Errorf("the site needs a directory of its own, but %s contains %s, which sim web did not write; name another directory", words.Printable(dir), words.Printable(name))
	})
	return found, err
}

// listedIn returns the files that the list in a directory names, and their directories with a final slash.
func listedIn(dir fs.FS) map[string]bool {
	listed := map[string]bool{}
	if is, err := fs.Lstat(dir, listFile); err != nil || !is.Mode().IsRegular() || is.Size() > 1<<24 {
		return listed
	}
	text, _ := fs.ReadFile(dir, listFile) // then it is not ours
	if names, ours := strings.CutPrefix(string(text), listMark); ours {
		for name := range strings.SplitSeq(names+listFile, "\n") {
			listed[name] = true
			for parent := path.Dir(name); parent != "." && parent != "/"; parent = path.Dir(parent) {
				listed[parent+"/"] = true
			}
		}
	}
	return listed
}

// Write writes the site to a directory that is Vacant, and removes the files of an earlier site that are no longer part of it.
func (s *Site) Write(dir string) error {
	old, err := own(dir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return unwritable(dir, err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return unwritable(dir, err)
	}
	defer root.Close()
	if err := fill(root, s.Files(), old); err != nil {
		return unwritable(dir, err)
	}
	return nil
}

// fill lists the old files and the new ones before it writes any. If it fails halfway, the next attempt still knows them all.
func fill(root *os.Root, files map[string][]byte, old []string) error {
	names := slices.Sorted(maps.Keys(files))
	list := func(names ...[]string) error {
		return root.WriteFile(listFile, []byte(listMark+strings.Join(slices.Concat(names...), "\n")+"\n"), 0o644)
	}
	if err := list(names, old); err != nil {
		return err
	}
	// Browsers take the service worker as the sign of a complete new version, so it comes last.
	for _, name := range append(slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == serviceWorker }), serviceWorker) {
		if err := root.MkdirAll(path.Dir(name), 0o755); err != nil {
			return err
		}
		if err := root.WriteFile(name, files[name], 0o644); err != nil {
			return err
		}
	}
	for _, name := range slices.Backward(old) {
		needed := name == listFile || slices.ContainsFunc(names, func(n string) bool { return n == name || strings.HasPrefix(n, name+"/") })
		if !needed {
			if err := root.Remove(name); err != nil {
				return err
			}
		}
	}
	return list(names)
}

func unwritable(dir string, err error) error {
	return fmt.Errorf("the site cannot be written to %s: %w; name another directory", words.Printable(dir), source.Cause(err))
}
