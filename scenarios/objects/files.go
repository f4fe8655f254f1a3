package objects

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// manifestFiles returns the files for the given names, without duplicates. For a directory these are its files with the extension of a
// manifest (k8s.io/cli-runtime pkg/resource/visitor.go:ExpandPathsToFileVisitors), in order. scenarios are embedded scenarios to suggest for
// a missing file.
func manifestFiles(names []string, recursive bool, scenarios []string) (files []string, err error) {
	for _, name := range names {
		info, err := os.Stat(name)
		found := []string{name}
		switch at := (source.Pos{File: name}); {
		case name == Stdin:
		case errors.Is(err, fs.ErrNotExist):
			return nil, source.Problems{{Pos: at, What: "the file does not exist", Cure: source.MissingFileCure(name, scenarios)}}
		case err != nil:
			return nil, source.Problems{{Pos: at, What: "the file cannot be read: " + source.Cause(err).Error()}}
		case info.IsDir():
			if found, err = filesOfDirectory(name, recursive); err != nil {
				return nil, err
			}
		}
		for _, file := range found {
			if !slices.Contains(files, file) {
				files = append(files, file)
			}
		}
	}
	return files, nil
}

func filesOfDirectory(dir string, recursive bool) (files []string, err error) {
	if _, err := os.Stat(filepath.Join(dir, "Chart.yaml")); err == nil {
		return nil, isChart(dir)
	}
	below := false
	root := filepath.Clean(dir) + string(filepath.Separator) // dir may be a symbolic link
	err = filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != root && !recursive:
			below = true
			return filepath.SkipDir
		case !entry.IsDir() && isWanted(name):
			files = append(files, name)
		}
		return nil
	})
	switch {
	case err != nil:
		return nil, source.Problems{{Pos: source.Pos{File: dir}, What: "the directory cannot be read: " + source.Cause(err).Error()}}
	case len(files) == 0 && below:
		return nil, source.Problems{{Pos: source.Pos{File: dir}, What: "no file in this " +
			"directory ends in .yaml, .yml or .json", Cure: "use -R to include its subdirectories"}}
	case len(files) == 0:
		return nil, hasNone(dir)
	}
	return files, nil
}

// Among is Read for files that are in memory. A file that is Found is in the directory with which its name begins, or below it.
func Among(files []GivenFile) (*Given, error) {
	g := &Given{}
	for _, f := range files {
		dir, below, _ := strings.Cut(f.Name, "/")
		switch {
		case f.Found && below == "Chart.yaml":
			return nil, isChart(dir)
		case g.file(f.Name) == nil && (!f.Found || isWanted(f.Name)):
			g.Files = append(g.Files, f)
		}
	}
	for _, f := range files {
		dir, _, _ := strings.Cut(f.Name, "/")
		if f.Found && !slices.ContainsFunc(g.Files, func(kept GivenFile) bool { return strings.HasPrefix(kept.Name, dir+"/") }) {
			return nil, hasNone(dir)
		}
	}
	return g, nil
}

func isChart(dir string) error {
	return source.Problems{{Pos: source.Pos{File: dir}, What: "this is a Helm chart, whose templates must be rendered first", Cure: helmCure(filepath.ToSlash(dir))}}
}

func hasNone(dir string) error {
	return source.Problems{{Pos: source.Pos{File: dir}, What: "no file in this directory ends in .yaml, .yml or .json"}}
}

// isWanted reports whether a file of a directory is read.
func isWanted(name string) bool { return isManifest(name) || filepath.Base(name) == "Kustomization" }

func isManifest(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(name)))
}

// manifestFile reads the objects of the file or directory that a scenario names at n. It must be in the scenario's directory or below it.
func (r *Reader) manifestFile(n *source.Node, named string) []*source.Node {
	if inline := r.Files.Get(named); inline != nil {
		return r.gather(r.List(inline, "the objects of a file"))
	}
	if given, is := r.FS.(*Given); is {
		if file := given.file(named); file != nil {
			return given.objects(r, file)
		}
	}
	name, valid := r.PathOf(n, named)
	if !valid {
		return nil
	}
	if info, err := fs.Stat(r.FS, name); err == nil && info.IsDir() {
		return r.manifestDirectory(n, name)
	}
	data, found := r.contentOf(n, named, name)
	if !found {
		return nil
	}
	return r.fileObjects(path.Join(path.Dir(r.ScenarioFile), name), data)
}

// Content reads the file that a scenario names at n, and returns its name for messages. It must be in the scenario's directory or below it.
func (r *Reader) Content(n *source.Node, named string) (name string, data []byte, found bool) {
	name, valid := r.PathOf(n, named)
	if !valid {
		return "", nil, false
	}
	data, found = r.contentOf(n, named, name)
	return path.Join(path.Dir(r.ScenarioFile), name), data, found
}

// PathOf returns the path of a file within the scenario's directory.
func (r *Reader) PathOf(n *source.Node, named string) (name string, valid bool) {
	name = path.Clean(named)
	if path.IsAbs(named) || strings.HasPrefix(name, "..") || strings.Contains(named, `\`) {
		r.leadsOutside(n, named)
		return "", false
	}
	if !fs.ValidPath(name) || r.FS == nil {
		r.Wrong(n, words.Quoted(named)+" is not a valid path", "")
		return "", false
	}
	return name, true
}

func (r *Reader) leadsOutside(n *source.Node, named string) {
	r.Wrong(n, "the path "+words.Quoted(named)+" leads outside the scenario's directory", "put it into the scenario's directory or below it")
}

// contentOf returns the content of the file with this path within the scenario's directory.
func (r *Reader) contentOf(n *source.Node, named, name string) (data []byte, found bool) {
	data, err := source.ReadFS(r.FS, name, source.MaxManifestBytes)
	switch {
	case err == nil:
		return data, true
	case errors.Is(err, fs.ErrNotExist):
		r.Wrong(n, "there is no file "+words.Quoted(named)+" in the scenario's directory", didYouMeanFile(r.FS, name))
	case strings.Contains(err.Error(), "escapes"): // os.Root's error, which has no type, for a link that leads outside
		r.leadsOutside(n, named)
	default:
		r.Wrong(n, "the file "+words.Quoted(named)+" cannot be read: "+source.Cause(err).Error(), "")
	}
	return nil, false
}

// manifestDirectory reads the manifests of a directory, as "kubectl apply -f" does.
func (r *Reader) manifestDirectory(n *source.Node, name string) (objects []*source.Node) {
	entries, err := fs.ReadDir(r.FS, name)
	if err != nil {
		r.Wrong(n, "the directory "+words.Quoted(name)+" cannot be read: "+source.Cause(err).Error(), "")
	}
	before := r.skipping
	r.skipping = true
	for _, e := range entries {
		if !e.IsDir() && isManifest(e.Name()) {
			objects = append(objects, r.manifestFile(n, path.Join(name, e.Name()))...)
		}
	}
	r.skipping = before
	return objects
}

// fileObjects returns the objects in the content of a file.
func (r *Reader) fileObjects(name string, data []byte) []*source.Node {
	if len(data) <= source.MaxManifestBytes && len(bytes.TrimSpace(source.ToUTF8(data))) == 0 {
		r.isEmpty(source.Problem{Pos: source.Pos{File: name}, What: "the file is empty"})
		return nil
	}
	t, content, problem := source.ReadText(name, data, source.MaxManifestBytes)
	if problem != nil {
		r.Report(*problem)
		return nil
	}
	r.Warnings = append(r.Warnings, t.Warnings...)
	return r.objectsIn(t, string(content))
}

// isEmpty records the first manifest without objects. That is an error only if no other manifest has any, as with kubectl.
func (r *Reader) isEmpty(p source.Problem) {
	if r.empty == nil {
		r.empty = &p
	}
}

// didYouMeanFile returns the cure for a missing file: a similar name in the same directory.
func didYouMeanFile(fsys fs.FS, name string) words.Cure {
	entries, err := fs.ReadDir(fsys, path.Dir(name))
	if err != nil {
		return ""
	}
	known := make([]string, len(entries))
	for i := range entries {
		known[i] = path.Join(path.Dir(name), entries[i].Name())
	}
	if best := source.NearestFile(name, known); best != "" {
		return words.Typo{Typed: name, Meant: best}
	}
	return "paths are relative to the scenario file"
}
