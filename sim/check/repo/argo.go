package repo

import (
	"cmp"
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// argoSource is a source of an Application.
//
// Source: argoproj/argo-cd, pkg/apis/application/v1alpha1/types.go and docs/user-guide/helm.md.
type argoSource struct {
	RepoURL, Path, Chart, Ref string
	TargetRevision            any
	Helm                      struct {
		ReleaseName, Namespace, Values string
		ValueFiles, APIVersions        []string
		IgnoreMissingValueFiles        bool
		Parameters                     []struct {
			Name        string
			Value       any
			ForceString bool
		}
	}
	Directory struct {
		Recurse          bool
		Include, Exclude string
	}
	Plugin *struct{ Name string }

	fields *source.Node
	at     []string // its path in the Application
}

func sourcesOf(application *source.Node) ([]argoSource, error) {
	spec := application.Get("spec")
	var all []argoSource
	for i, n := range spec.Get("sources").Items() {
		all = append(all, argoSource{fields: n, at: []string{"spec", "sources", entryStep(i)}})
	}
	if all == nil {
		all = []argoSource{{fields: spec.Get("source"), at: []string{"spec", "source"}}}
	}
	for i := range all {
		if err := decode(treeOf(all[i].fields), &all[i]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// application renders an Application. One source that fails leaves the others.
func (in *rendering) application() error {
	if in.object.TextAt("kind") == "ApplicationSet" {
		return in.applicationSet()
	}
	sources, err := sourcesOf(in.object)
	namespace := cmp.Or(in.object.TextAt("spec", "destination", "namespace"), in.Namespace)
	for _, s := range sources {
		if s.Ref != "" && s.Path == "" && s.Chart == "" {
			continue // it only has values for another
		}
		if err := in.source(s, sources, namespace); err != nil && len(sources) == 1 {
			return err
		} else if err != nil {
			in.skip(err)
		}
	}
	return err
}

func (in *rendering) source(s argoSource, all []argoSource, namespace string) error {
	from := chartSource{s.RepoURL, s.Chart, scalar(s.TargetRevision)}
	switch {
	case s.fields == nil:
		return errors.New("it has no source")
	case s.Chart != "" && !strings.Contains(s.RepoURL, "://"):
		from.url = "oci://" + s.RepoURL
	case s.Chart == "" && strings.HasPrefix(s.RepoURL, "oci://"):
		from.url, from.name = strings.TrimSuffix(s.RepoURL, path.Base(s.RepoURL)), path.Base(s.RepoURL)
	}
	if from.name != "" {
		return in.argoChart(from, s, all, namespace)
	}
	dir, err := in.local(s.RepoURL, s.Path)
	if err != nil {
		return err
	}
	if s.Plugin != nil {
		in.skip(&Skip{Why: "a plugin of Argo CD is not run", Detail: s.Plugin.Name, Fix: "check what argocd app manifests prints"})
	}
	switch {
	case in.isChart(dir):
		return in.argoChart(chartSource{name: dir}, s, all, namespace)
	case in.kustomizationIn(dir) != "":
		fields := treeOf(s.fields.Get("kustomize"))
		for i, image := range listOf(fields["images"]) {
			listOf(fields["images"])[i] = imageOf(textOf(image))
		}
		text, err := in.kustomize(dir, func(k tree) {
			extend(k, fields, "namePrefix", "nameSuffix", "namespace", "images", "replicas", "patches", "components", "commonLabels",
				"commonAnnotations")
		})
		if err == nil {
			in.emit(text, namespace)
		}
		return err
	}
	in.read = append(in.read, dir)
	in.take(slices.DeleteFunc(in.walk(dir, s.Directory.Recurse).manifests, func(name string) bool {
		below, _ := filepath.Rel(dir, name)
		included := s.Directory.Include == "" || globbed(s.Directory.Include, below)
		return !included || globbed(s.Directory.Exclude, below) || !in.accepts(name)
	}), namespace)
	return nil
}

// imageOf converts "old=new:tag" to an entry of a kustomization's images.
func imageOf(text string) tree {
	old, image, renamed := strings.Cut(text, "=")
	if !renamed {
		image = text
	}
	entry := tree{}
	if name, digest, found := strings.Cut(image, "@"); found {
		image, entry["digest"] = name, digest
	}
	if at := strings.LastIndex(image, ":"); at > strings.LastIndex(image, "/") {
		image, entry["newTag"] = image[:at], image[at+1:]
	}
	if entry["name"] = image; renamed {
		entry["name"], entry["newName"] = old, image
	}
	return entry
}

// globbed reports whether a path matches a pattern, or one of those in "{a,b}". A star matches slashes too.
func globbed(patterns, name string) bool {
	flat := strings.NewReplacer("/", "\x00", `\`, "\x00")
	return slices.ContainsFunc(strings.Split(strings.Trim(patterns, "{}"), ","), func(pattern string) bool {
		matches, _ := path.Match(flat.Replace(strings.TrimSpace(pattern)), flat.Replace(name))
		return matches
	})
}

// argoChart renders a source with helm. Parameters win over inline values, and these over files.
func (in *rendering) argoChart(from chartSource, s argoSource, all []argoSource, namespace string) error {
	own := idOf(in.object)
	rel := &release{name: cmp.Or(s.Helm.ReleaseName, own.name), namespace: cmp.Or(s.Helm.Namespace, namespace), apis: s.Helm.APIVersions}
	for _, name := range s.Helm.ValueFiles {
		if err := in.argoValues(name, from, s, all, rel); err != nil {
			return err
		}
	}
	inline := home{file: in.target.path, kind: own.kind, name: own.name, path: slices.Concat(s.at, []string{"helm", "valuesObject"})}
	switch object := s.fields.Get("helm").Get("valuesObject"); {
	case object != nil:
		rel.addTree(treeOf(object))
		rel.home = inline
	case s.Helm.Values != "":
		inline.path[len(inline.path)-1], inline.inText = "values", true
		in.addText(rel, parse("", []byte(s.Helm.Values)))
		rel.home = inline
	case rel.home.file != "":
	case from.local():
		rel.home = home{file: filepath.Join(from.name, "values.yaml")}
	default:
		rel.home = inline
	}
	for _, p := range s.Helm.Parameters {
		flag, value := "--set", scalar(p.Value)
		if p.ForceString {
			flag = "--set-string"
		}
		if !strings.HasPrefix(value, "{") { // which is a list
			value = strings.NewReplacer(`\,`, `\,`, ",", `\,`).Replace(value)
		}
		rel.set = append(rel.set, [3]string{flag, p.Name, value})
	}
	text, err := in.helm(from, rel)
	if err == nil {
		in.emit(text, namespace)
	}
	return err
}

// argoValues adds one of the valueFiles: "$ref/" and "/" start at the root of a repository, and all others in the chart.
func (in *rendering) argoValues(name string, from chartSource, s argoSource, all []argoSource, rel *release) error {
	file := filepath.Join(from.name, name)
	first, rest, _ := strings.Cut(name, "/")
	ref := slices.IndexFunc(all, func(s argoSource) bool { return "$"+s.Ref == first })
	switch {
	case strings.Contains(name, "://"):
		in.skip(&Skip{Why: "some of its values are encrypted, or not in the repository", Detail: maskMessage(name),
			Fix: "check what helm get manifest prints"})
		return nil
	case ref >= 0 || first == "":
		file = in.inTree(in.target.path, rest)
	case !from.local():
		if err := in.packedValues(from, []string{name}, rel); !s.Helm.IgnoreMissingValueFiles {
			return err
		}
		return nil
	}
	if !in.exists(file) && !in.outside(file) && s.Helm.IgnoreMissingValueFiles {
		return nil
	}
	return in.addValues(rel, file)
}
