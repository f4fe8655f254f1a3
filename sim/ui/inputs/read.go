package inputs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/ui/inputs/kind"
)

// Reader reads files, directories, charts, kustomizations and repositories.
type Reader struct {
	repo.Options
	Recursive bool
	Workload  string // the one to take from a repository
	Stdin     io.Reader
}

// Workload is the manifests that are applied together.
type Workload struct {
	Name  string // for its scenario
	Files *scenarios.Given
	Notes []string // what was assumed or left out when they were read

	// IsScenario says that the only file was a pipe, and held no manifests. Runs then reads it as a scenario.
	IsScenario bool

	rules scenarios.Alerts // the files of alerting rules among the manifests
}

// Open returns the repository that has to be rendered; nil if the paths are plain manifests.
func (r *Reader) Open(paths []string) (*repo.Repository, repo.Shape, error) {
	if err := r.checkNamespace(); err != nil {
		return nil, 0, err
	}
	info, err := os.Stat(paths[0])
	var tree *repo.Repository
	if len(paths) == 1 && err == nil && (info.IsDir() || info.Mode().IsRegular()) {
		if tree, err = repo.Open(paths[0], r.Options); err != nil {
			return nil, 0, err
		}
	}
	switch {
	case r.Values != nil && (tree == nil || !tree.IsChart() || r.Workload != ""):
		return nil, 0, errors.New("--values takes the values of one chart, as in: CHART -f FILE. Manifests need no flag")
	case r.Workload != "" && tree == nil:
		return nil, 0, errors.New("--workload chooses among the workloads of one directory; give only that directory")
	case r.Workload != "":
		return tree, repo.Tree, nil
	case tree == nil:
		return nil, 0, nil
	}
	if shape := tree.Shape(r.Recursive); shape != repo.Manifests {
		return tree, shape, nil
	}
	return nil, 0, nil
}

// Home returns the namespace of objects that name none. If the manifests suggest it, witness is the object that does.
func (r *Reader) Home(files *scenarios.Given) (namespace, witness string) {
	if r.Namespace != "" {
		return r.Namespace, ""
	}
	if namespace, witness = repo.Home(files); namespace == "default" {
		return "", ""
	}
	return namespace, witness
}

// Read reads one workload. If a repository has several, the error names them.
func (r Reader) Read(ctx context.Context, paths []string) (*Workload, error) {
	r.Root = confined.Of(paths...)
	defer r.Root.Close()
	tree, shape, err := r.Open(paths)
	if err != nil {
		return nil, err
	}
	if tree == nil {
		return r.plain(paths)
	}
	defer tree.Close()
	rendered, err := r.render(ctx, tree, shape, paths[0])
	if err != nil {
		return nil, err
	}
	w := &Workload{Name: nameOf(paths[0]), Files: rendered.Files, Notes: rendered.Unknown()}
	for _, warning := range tree.Warnings() {
		w.Notes = append(w.Notes, brief(warning))
	}
	return w, survey.Usable(rendered, check.Options{})
}

func (r *Reader) plain(paths []string) (w *Workload, err error) {
	var files *scenarios.Given
	if isOnePipe(paths) {
		files, err = r.readPipe(paths[0])
	} else {
		files, err = r.Root.Manifests(paths, r.Recursive, r.Stdin)
	}
	if err != nil {
		return nil, err
	}
	if isOnePipe(paths) && kind.OfText(files.Files[0].Data) != kind.Manifests {
		return &Workload{Files: files, IsScenario: true}, nil
	}
	w = &Workload{Name: nameOf(paths[0]), rules: check.TakeRules(files)}
	w.Files, w.Notes, err = r.Place(files)
	return w, err
}

// Place puts the objects that name no namespace into their Home. The notes say so if the user has not chosen it.
func (r *Reader) Place(files *scenarios.Given) (placed *scenarios.Given, notes []string, err error) {
	namespace, witness := r.Home(files)
	if witness != "" {
		notes = []string{fmt.Sprintf("Objects without a namespace run in %s, the namespace of %s. Name another with -n.",
			namespace, witness)}
	}
	return repo.InNamespace(files, namespace), notes, r.checkNamespace()
}

func (r *Reader) checkNamespace() error {
	if r.Namespace != "" && !source.IsName(r.Namespace) {
		return fmt.Errorf("--namespace takes a name of lower-case letters, digits and dashes, not %q", r.Namespace)
	}
	return nil
}

func (r *Reader) render(ctx context.Context, tree *repo.Repository, shape repo.Shape, path string) (*repo.Workload, error) {
	if shape == repo.Single {
		if w, err := tree.Render(ctx); w != nil || err != nil {
			return w, err
		}
	}
	found, err := tree.Scan(ctx)
	if err != nil {
		return nil, err
	}
	all := survey.Divide(found.Workloads, check.Options{})
	switch {
	case r.Workload != "":
		return survey.Choose(all, r.Workload)
	case len(found.Workloads) == 1:
		return found.Workloads[0], nil
	case len(all) == 0:
		return nil, fmt.Errorf("%s has no StatefulSet or database resource that can run; sim check lists what was left out",
			words.Quoted(path))
	}
	list := ""
	for _, w := range all {
		list += "\n  " + words.Printable(w.ID)
	}
	return nil, fmt.Errorf("%s has %d workloads; choose one with --workload:%s", words.Quoted(path), len(all), list)
}

// Rereadable reports whether another process can read the same manifests from plain files.
func (w *Workload) Rereadable() bool {
	return !slices.ContainsFunc(w.Files.Files, func(f scenarios.GivenFile) bool { return f.Piped })
}

// nameOf returns the name of the scenario for the manifests at a path.
func nameOf(path string) string {
	whole, _ := filepath.Abs(path) // gives "." a name
	if stem := source.Stem(filepath.ToSlash(cmp.Or(whole, path))); source.IsName(stem) && kind.Of(path) != kind.Pipe {
		return stem
	}
	return "manifests"
}

// brief returns a problem on one line.
func brief(p scenarios.Problem) string { return fmt.Sprintf("%v: %s", p.Pos, p.What) }
