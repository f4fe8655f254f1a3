package repo

import (
	"cmp"
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// argoHelm is how an Application renders a chart.
//
// Source: argoproj/argo-cd, reposerver/repository/repository.go (helmTemplate and getResolvedValueFiles).
type argoHelm struct {
	capabilities
	ReleaseName, Namespace, Values string
	ValuesObject                   tree
	ValueFiles                     []string
	FileParameters                 []struct{ Name, Path string }
	Parameters                     []struct {
		Name, Value string
		ForceString bool
	}

	IgnoreMissingValueFiles, SkipSchemaValidation bool

	SkipCrds, SkipTests      irrelevant // sim renders neither
	Version, PassCredentials irrelevant
}

// withHelm renders a chart. Parameters win over inline values, and these over files.
func (a *argoRendering) withHelm() error {
	options := a.source.Helm
	rel := &release{
		name:         cmp.Or(options.ReleaseName, idOf(a.object).name),
		namespace:    cmp.Or(options.Namespace, a.namespace),
		capabilities: options.capabilities,
		noSchema:     options.SkipSchemaValidation,
	}
	if err := a.addValueFiles(rel); err != nil {
		return err
	}
	a.addInlineValues(rel)
	if err := a.addParameters(rel); err != nil {
		return err
	}
	text, err := a.helm(a.from, rel)
	if err == nil {
		a.emit(text, a.namespace)
	}
	return err
}

func (a *argoRendering) addInlineValues(rel *release) {
	inline := a.source.home
	inline.path = slices.Concat(inline.path, []string{"helm", "valuesObject"})
	switch options := a.source.Helm; {
	case options.ValuesObject != nil:
		rel.addTree(options.ValuesObject)
		rel.home = inline
	case options.Values != "":
		inline.path[len(inline.path)-1], inline.inText = "values", true
		a.addText(rel, parse("", []byte(options.Values)))
		rel.home = inline
	case rel.home.file != "":
	case a.from.local():
		rel.home = home{file: filepath.Join(a.from.name, "values.yaml")}
	default:
		rel.home = inline
	}
}

func (a *argoRendering) addParameters(rel *release) error {
	for _, p := range a.source.Helm.Parameters {
		flag, value := "--set", a.expand(p.Value)
		if p.ForceString {
			flag = "--set-string"
		}
		if !strings.HasPrefix(value, "{") { // which is a list
			value = strings.NewReplacer(`\,`, `\,`, ",", `\,`).Replace(value)
		}
		rel.set = append(rel.set, assignment{flag, p.Name, value})
	}
	for _, p := range a.source.Helm.FileParameters {
		if at, found := a.resolve(p.Path); found {
			f := a.fileIn(at.from, at.name)
			if f.unread() {
				return f.err
			}
			rel.set = append(rel.set, assignment{"--set-file", p.Name, string(f.data)})
		}
	}
	return nil
}

// sourceFile is a file, or a pattern for files, in a directory or a remote chart.
type sourceFile struct {
	from chartSource
	name string
}

func (f sourceFile) isPattern() bool { return strings.ContainsAny(f.name, "*?[") }

// resolve finds a file of values, or records that it is elsewhere. "$ref/" and "/" start at the root of a repository,
// and all other paths in the chart.
func (a *argoRendering) resolve(name string) (at sourceFile, found bool) {
	first, rest, _ := strings.Cut(name, "/")
	ref := slices.IndexFunc(a.spec.Sources, func(s argoSource) bool { return "$"+s.Ref == first })
	if strings.Contains(name, "://") {
		a.skipValues(maskMessage(name))
		return at, false
	}
	if ref < 0 && first != "" {
		return sourceFile{a.from, path.Clean(a.expand(name))}, true
	}
	rest = path.Clean(a.expand(rest))
	at = sourceFile{chartSource{name: a.treeStart(a.target.path, rest)}, rest}
	if ref >= 0 && a.source.Helm.IgnoreMissingValueFiles { // a file of another repository is not missing
		url := a.spec.Sources[ref].RepoURL
		if url != a.source.RepoURL && !a.isOwn(url) && !a.hasMatch(at) {
			a.skipValues(name)
			return at, false
		}
	}
	return at, true
}

// hasMatch reports whether a file exists, or any file for a pattern.
func (a *argoRendering) hasMatch(entry sourceFile) bool {
	files, err := a.matching(entry)
	return err == nil && slices.ContainsFunc(files, func(f sourceFile) bool { return a.hasFile(f.from, f.name) })
}

// addValueFiles adds each file once. A file that is named keeps its place, even if a pattern matches it earlier.
func (a *argoRendering) addValueFiles(rel *release) error {
	var named, added []sourceFile
	for _, name := range a.source.Helm.ValueFiles {
		if at, found := a.resolve(name); found {
			named = append(named, at)
		}
	}
	optional := a.source.Helm.IgnoreMissingValueFiles
	for _, entry := range named {
		files, err := a.matching(entry)
		if err != nil {
			return err
		}
		if len(files) == 0 && !optional {
			return errors.New("no file of values matches " + entry.name)
		}
		for _, f := range files {
			repeated := slices.Contains(added, f) || entry.isPattern() && slices.Contains(named, f)
			if repeated || optional && !a.hasFile(f.from, f.name) {
				continue
			}
			added = append(added, f)
			if err := a.addValuesIn(rel, f.from, f.name); err != nil {
				return err
			}
		}
	}
	return nil
}

// matching expands a pattern with the library that Argo CD uses, since the order of the files matters.
func (a *argoRendering) matching(entry sourceFile) (all []sourceFile, err error) {
	if !entry.isPattern() {
		return []sourceFile{entry}, nil
	}
	if !entry.from.local() {
		return nil, errors.New("sim does not expand the pattern " + entry.name + " inside a remote chart")
	}
	dir, pattern := doublestar.SplitPattern(entry.name)
	names, err := doublestar.Glob(a.Root.FS(filepath.Join(entry.from.name, dir)), pattern,
		doublestar.WithNoFollow(), doublestar.WithFailOnIOErrors())
	for _, name := range names {
		all = append(all, sourceFile{entry.from, path.Join(dir, name)})
	}
	return all, err
}
