package origin

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/internal/format/sarif"
)

// Repository is the tree of files that a code host shows.
type Repository struct {
	root, dir string                     // dir is where the names of the manifests start
	charts    func() map[string][]string // the directories of the charts, by their names
	source    string                     // the file that stands for what sim has rendered
}

// RenderedFrom returns the repository for manifests that were rendered from a file: of values, a kustomization or a HelmRelease.
func (r Repository) RenderedFrom(file string) Repository {
	r.source = file
	return r
}

// Around returns the git repository that has a directory. Without one, the directory itself is the root.
func Around(dir string) Repository {
	if whole, err := filepath.Abs(dir); err == nil {
		dir = whole
	}
	root, _ := confined.Top(dir)
	return Repository{root: root, dir: dir, charts: sync.OnceValue(func() map[string][]string { return chartsIn(os.DirFS(root)) })}
}

// Locate returns where a code host should show a finding, and a sentence to add if that is not the place itself. A line of Helm's output says
// nothing about the lines of its template, so a finding stands at the template as a whole.
func (r Repository) Locate(p Place) (at sarif.Location, note string) {
	if p.Mapped {
		return sarif.Location{File: r.relative(p.File), Line: p.Line, Column: p.Column}, ""
	}
	if p.Rendered && r.source != "" {
		return sarif.Location{File: r.relative(r.source)}, "This is in the manifests that are rendered from this file."
	}
	at, in := sarif.Location{File: r.relative(p.File), Line: p.Line, Column: p.Column}, p.File
	if p.Piped {
		at.File, in = "stdin", "the output"
	}
	if p.Template == "" {
		return at, ""
	}
	note = fmt.Sprintf("Helm rendered this from %s. It is at line %d of %s; the line in the template is not known.", p.Template, p.Line, in)
	switch file := r.fileOf(p.Template); {
	case file != "":
		at = sarif.Location{File: file}
	case p.Piped:
		at = sarif.Location{File: p.Template}
	}
	return at, note
}

// relative returns the name of a file from the root.
func (r Repository) relative(file string) string {
	if file = filepath.FromSlash(file); !filepath.IsAbs(file) {
		file = filepath.Join(r.dir, file)
	}
	if name, err := filepath.Rel(r.root, file); err == nil {
		file = name
	}
	return filepath.ToSlash(file)
}

// fileOf returns the file of a template. For a dependency that is not in the repository, it is the Chart.yaml that asks for it. It is "" if the
// repository has no such chart, or several.
func (r Repository) fileOf(template string) string {
	for rest, more := template, true; more; _, rest, more = strings.Cut(rest, "/charts/") { // a dependency may have a directory of its own
		if file := r.inChart(rest); file != "" {
			return file
		}
	}
	chart, _, _ := strings.Cut(template, "/")
	if strings.HasPrefix(template, chart+"/charts/") {
		return r.inChart(chart + "/Chart.yaml")
	}
	return ""
}

// inChart returns the only file that "CHART/PATH" can mean, or "".
func (r Repository) inChart(name string) (file string) {
	chart, within, _ := strings.Cut(name, "/")
	for _, dir := range r.charts()[chart] {
		if _, err := fs.Stat(os.DirFS(r.root), path.Join(dir, within)); err != nil {
			continue
		}
		if file != "" {
			return ""
		}
		file = path.Join(dir, within)
	}
	return file
}

// chartName finds the name in a Chart.yaml. Helm's comments have that, and the directory may have another.
var chartName = lazy.Regexp(`(?m)^name:\s*["']?([^\s"']+)`)

// deepest is how far below the root a chart is looked for: outside a repository, the root may be somebody's home.
const deepest = 6

// chartsIn returns the directories of charts by their names. It passes over what it cannot read.
func chartsIn(tree fs.FS) map[string][]string {
	charts := map[string][]string{}
	_ = fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case entry.IsDir() && (entry.Name() == ".git" || entry.Name() == "node_modules" || strings.Count(name, "/") >= deepest):
			return fs.SkipDir
		case entry.Name() == "Chart.yaml" && entry.Type().IsRegular():
			data, _ := source.LoadFS(tree, name, source.MaxBytes)
			if found := chartName.FindSubmatch(data); found != nil {
				charts[string(found[1])] = append(charts[string(found[1])], path.Dir(name))
			}
		}
		return nil
	})
	return charts
}
