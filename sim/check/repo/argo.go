package repo

import (
	"bytes"
	"cmp"
	"errors"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// applicationSpec is the spec of an Application.
//
// Source: argoproj/argo-cd, pkg/apis/application/v1alpha1/types.go.
type applicationSpec struct {
	Project        string
	Source         *argoSource
	Sources        []argoSource
	SourceHydrator struct {
		DrySource             *argoSource
		SyncSource, HydrateTo irrelevant // the branches that get the rendered manifests
	}
	Destination struct {
		Namespace    string
		Server, Name irrelevant
	}

	SyncPolicy, IgnoreDifferences, Info, RevisionHistoryLimit irrelevant
}

// argoSource is a source of an Application.
type argoSource struct {
	RepoURL, Path, Chart, Ref, TargetRevision string

	Helm      argoHelm
	Kustomize argoKustomize
	Directory struct {
		Recurse, DisableExtensionFilter bool
		Include, Exclude                string
		Jsonnet                         unsupported
	}
	Plugin *struct {
		Name            string
		Env, Parameters irrelevant // the plugin is reported as a whole
	}
	Name   irrelevant
	Fields original

	home home // the mapping that has the last word on its inline values
}

// sources returns the sources that Argo CD renders.
func (spec applicationSpec) sources() (all []argoSource) {
	add := func(s argoSource, at ...string) {
		s.home.path = at
		all = append(all, s)
	}
	switch {
	case spec.SourceHydrator.DrySource != nil:
		add(*spec.SourceHydrator.DrySource, "spec", "sourceHydrator", "drySource")
	case len(spec.Sources) > 0:
		for i, s := range spec.Sources {
			add(s, "spec", "sources", entryStep(i))
		}
	case spec.Source != nil:
		add(*spec.Source, "spec", "source")
	}
	return all
}

// argoRendering is the rendering of one source of an Application.
//
// Source: argoproj/argo-cd, reposerver/repository/repository.go.
type argoRendering struct {
	*rendering
	spec      applicationSpec
	source    argoSource
	namespace string
	from      chartSource // its directory or its remote chart
}

// application renders an Application. One source that fails leaves the others.
func (in *rendering) application() error {
	if in.object.TextAt("kind") == "ApplicationSet" {
		return in.applicationSet()
	}
	var app resource[applicationSpec]
	if err := in.understand(in.object, &app); err != nil {
		return err
	}
	sources, namespace := app.Spec.sources(), cmp.Or(app.Spec.Destination.Namespace, in.Namespace)
	if len(sources) == 0 {
		return errors.New("it has no source")
	}
	for _, s := range sources {
		if s.Ref != "" && s.Path == "" && s.Chart == "" {
			continue // it only has values for another
		}
		s.home.file, s.home.kind, s.home.name = in.target.path, string(Application), idOf(in.object).name
		a := &argoRendering{rendering: in, spec: app.Spec, source: s, namespace: namespace}
		if err := a.renderSource(); err != nil && len(sources) == 1 {
			return err
		} else if err != nil {
			in.skip(err)
		}
	}
	if len(sources) > 1 {
		in.reportRepeated()
	}
	return nil
}

// reportRepeated records the objects that several sources define differently.
func (in *rendering) reportRepeated() {
	seen := map[id]*source.Node{}
	for _, n := range (&objects.Given{Files: in.rendered}).Objects() {
		own := idOf(n)
		if earlier := seen[own]; earlier != nil && own.name != "" && !reflect.DeepEqual(treeOf(earlier), treeOf(n)) {
			in.skip(&Skip{Why: "several of its sources define one object, and Argo CD applies only the last",
				Detail: own.kind + " " + own.qualified(), Fix: checkRendered, overrides: true})
		}
		seen[own] = n
	}
}

// remoteChart returns the chart that a source names. Its name is "" for a source in git.
func (s argoSource) remoteChart() chartSource {
	switch {
	case s.Chart != "" && !strings.Contains(s.RepoURL, "://"):
		return chartSource{"oci://" + s.RepoURL, s.Chart, s.TargetRevision}
	case s.Chart == "" && strings.HasPrefix(s.RepoURL, "oci://"):
		return ociChart(s.RepoURL, s.TargetRevision)
	}
	return chartSource{s.RepoURL, s.Chart, s.TargetRevision}
}

func (a *argoRendering) renderSource() error {
	if a.from = a.source.remoteChart(); a.from.name == "" {
		dir, err := a.local(a.source.RepoURL, a.source.Path)
		if err != nil {
			return err
		}
		a.from = chartSource{name: dir}
	}
	if err := a.applyOverrides(); err != nil {
		return err
	}
	if plugin := a.source.Plugin; plugin != nil {
		a.skipProgram("a plugin of Argo CD is not run", plugin.Name)
	}
	tools := map[string]func() error{"helm": a.withHelm, "kustomize": a.withKustomize, "directory": a.asDirectory}
	var chosen []func() error
	for name, render := range tools {
		if !isZero(a.source.Fields[name]) {
			chosen = append(chosen, render)
		}
	}
	switch {
	case len(chosen) > 1:
		return errors.New("a source can have only one of helm, kustomize and directory")
	case !a.from.local():
		return a.withHelm()
	case len(chosen) == 1:
		return chosen[0]()
	case a.kustomizationIn(a.from.name) != "":
		return a.withKustomize()
	case a.isChart(a.from.name):
		return a.withHelm()
	}
	return a.asDirectory()
}

// skipProgram records a program that makes manifests. Any file of the source may be its input.
func (a *argoRendering) skipProgram(why, name string) {
	a.skip(&Skip{Why: why, Detail: name, Fix: "check what argocd app manifests prints"})
	if a.from.local() {
		for _, below := range a.filesBelow(a.from.name) {
			a.consulted = append(a.consulted, filepath.Join(a.from.name, below))
		}
	}
}

// applyOverrides merges the .argocd-source files into the source (mergeSourceParameters).
func (a *argoRendering) applyOverrides() error {
	app := idOf(a.object)
	own := ".argocd-source-" + app.namespace + "_" + app.name + ".yaml" // if it is outside Argo CD's namespace
	if !a.hasFile(a.from, own) {
		own = ".argocd-source-" + app.name + ".yaml"
	}
	for _, name := range []string{".argocd-source.yaml", own} {
		if !a.hasFile(a.from, name) {
			continue
		}
		f := a.verbatim(a.fileIn(a.from, name))
		if f.err != nil {
			return f.err
		}
		if len(f.documents) == 0 {
			continue
		}
		var override argoSource
		if f.documents[0].Kind != source.Mapping {
			return errors.New(f.name + " is not a mapping")
		}
		if err := a.understand(f.documents[0], &override); err != nil {
			return errors.New(f.name + ": " + err.Error())
		}
		patch := treeOf(f.documents[0].Without("repoURL", "path", "chart", "targetRevision"))
		if _, err := decode(mergePatch(a.source.Fields, patch), &a.source); err != nil {
			return err
		}
		hasValues := override.Helm.ValuesObject != nil || override.Helm.Values != ""
		if hasValues && name == own && a.from.local() { // an edit of the shared file would change other Applications
			a.source.home = home{file: filepath.Join(a.from.name, name)}
		}
	}
	return nil
}

// expand fills in the variables of Argo CD's build environment (newEnv). Any other variable is empty.
func (a *argoRendering) expand(text string) string {
	known := map[string]string{
		"$":                                 "$",
		"ARGOCD_APP_NAME":                   idOf(a.object).name,
		"ARGOCD_APP_NAMESPACE":              a.namespace,
		"ARGOCD_APP_PROJECT_NAME":           a.spec.Project,
		"ARGOCD_APP_SOURCE_REPO_URL":        a.source.RepoURL,
		"ARGOCD_APP_SOURCE_PATH":            a.source.Path,
		"ARGOCD_APP_SOURCE_TARGET_REVISION": a.source.TargetRevision,
	}
	return os.Expand(text, func(name string) string {
		value, is := known[name]
		if !is && strings.HasPrefix(name, "ARGOCD_") { // such as the commit
			a.unknown = append(a.unknown, name)
			return placeholder(name)
		}
		return value
	})
}

// asDirectory takes the manifests of a directory (getPotentiallyValidManifestFile).
func (a *argoRendering) asDirectory() error {
	dir, options := a.from.name, a.source.Directory
	a.read = append(a.read, dir)
	for _, below := range a.filesBelow(dir) {
		name, extension := filepath.Join(dir, below), path.Ext(below)
		switch {
		case !options.Recurse && strings.Contains(below, "/"):
		case options.Include != "" && !matchesText(options.Include, below):
		case matchesText(options.Exclude, below):
		case extension == ".jsonnet":
			a.skipProgram("Jsonnet is not evaluated", a.shown(name))
		case !options.DisableExtensionFilter && !slices.Contains([]string{".yaml", ".yml", ".json"}, extension):
		case bytes.Contains(a.text(name), []byte("+argocd:skip-file-rendering")):
		case a.accepts(name):
			a.take([]string{name}, a.namespace)
		}
	}
	return nil
}
