package worker

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing/fstest"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// mostFiles limits the files of a spec.
const mostFiles = 1000

// library returns the built-in files.
var library = sync.OnceValue(func() fstest.MapFS {
	all := fstest.MapFS{}
	err := fs.WalkDir(scenarios.Library(), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			all[name] = &fstest.MapFile{}
			all[name].Data, err = fs.ReadFile(scenarios.Library(), name)
		}
		return err
	})
	if err != nil {
		panic(err) // the files are embedded
	}
	return all
})

// folder is the library with the user's files in it. It notes which files are read.
type folder struct {
	files fstest.MapFS
	read  []string
}

func folderOf(files map[string]string) (*folder, error) {
	if len(files) > mostFiles {
		return nil, fmt.Errorf("there are %d files, and the browser takes at most %d; use the command line", len(files), mostFiles)
	}
	f := &folder{files: maps.Clone(library())}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := checkPath(name); err != nil {
			return nil, err
		}
		f.files[name] = &fstest.MapFile{Data: []byte(files[name])}
	}
	return f, nil
}

func checkPath(name string) error {
	if !fs.ValidPath(name) || name == "." || strings.Contains(name, `\`) || strings.ContainsFunc(name, words.Unprintable) {
		return fmt.Errorf("a file cannot be named %s: use a relative path without .., such as manifests/mysql.yaml", words.Quoted(name))
	}
	return nil
}

// Open implements fs.FS.
func (f *folder) Open(name string) (fs.File, error) {
	if f.files[name] != nil && !slices.Contains(f.read, name) {
		f.read = append(f.read, name)
	}
	return f.files.Open(name)
}

// text returns the content of a file, if it exists.
func (f *folder) text(name string) (text string, exists bool) {
	if f == nil || f.files[name] == nil {
		return "", false
	}
	return string(f.files[name].Data), true
}

// builtIn reports whether a file is as the library has it.
func (f *folder) builtIn(name string) bool {
	return library()[name] != nil && slices.Equal(library()[name].Data, f.files[name].Data)
}

// scenarioFile returns the path of the file that a spec's main means.
func (f *folder) scenarioFile(main string) (string, error) {
	if main == "" {
		return "", fmt.Errorf("which scenario? Give main, such as %s", words.Quoted("primary-crash"))
	}
	if err := checkPath(main); err != nil {
		return "", err
	}
	for _, name := range []string{main, main + ".yaml"} {
		if f.files[name] != nil {
			return name, nil
		}
	}
	what := "there is no scenario and no file named " + words.Quoted(main)
	if best := words.Nearest(strings.TrimSuffix(main, ".yaml")+".yaml", slices.Sorted(maps.Keys(f.files))); best != "" {
		what += ": did you mean " + words.Quoted(best) + "?"
	}
	return "", errors.New(what)
}
