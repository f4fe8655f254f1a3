package repo

import (
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// applicationSet makes the Applications of the generators that need no cluster: lists, and directories in git.
//
// Source: argoproj/argo-cd, docs/operator-manual/applicationset/Generators-List.md and Generators-Git.md.
func (in *rendering) applicationSet() error {
	spec := in.object.Get("spec")
	goTemplate := spec.TextAt("goTemplate") == "true"
	var text strings.Builder
	for _, g := range spec.Get("generators").Items() {
		var all []tree
		switch {
		case g.Get("list") != nil:
			for _, element := range g.Get("list").Get("elements").Items() {
				all = append(all, treeOf(element))
			}
		case g.Get("git").Get("directories") != nil:
			all = in.directories(g.Get("git").Get("directories").Items(), goTemplate)
		default:
			in.skip(&Skip{Why: "only the generators list and git directories are followed", Fix: "check what argocd appset generate prints",
				Detail: strings.Join(slices.Sorted(maps.Keys(treeOf(g))), ", ")})
		}
		for _, parameters := range all {
			f := filling{parameters: parameters, goTemplate: goTemplate}
			application, _ := f.fill(treeOf(spec.Get("template"))).(tree)
			if f.err != nil {
				return f.err
			}
			text.WriteString("---\n" + encode(merged(application, tree{"apiVersion": in.object.TextAt("apiVersion"), "kind": "Application"})))
			if text.Len() > source.MaxManifestBytes {
				return errTooMuchOutput
			}
		}
	}
	in.emit([]byte(text.String()), idOf(in.object).namespace)
	return nil
}

// directories returns the parameters for each directory that some patterns match.
func (in *rendering) directories(patterns []*source.Node, goTemplate bool) (all []tree) {
	matches := map[bool][]string{}
	for _, p := range patterns {
		found, _ := fs.Glob(in.Root.FS(in.root), path.Clean(p.TextAt("path")))
		excluded := p.TextAt("exclude") == "true"
		matches[excluded] = append(matches[excluded], found...)
	}
	for _, dir := range matches[false] {
		base, segments := path.Base(dir), strings.Split(dir, "/")
		if hidden(base) || slices.Contains(matches[true], dir) || !leadsToDir(filepath.Join(in.root, dir)) {
			continue
		}
		normalized := notInName.ReplaceAllString(strings.ToLower(base), "-")
		p := tree{"path": tree{"path": dir, "basename": base, "basenameNormalized": normalized, "segments": segments}}
		if !goTemplate {
			p = tree{"path": dir, "path.basename": base, "path.basenameNormalized": normalized}
			for i, segment := range segments {
				p["path"+entryStep(i)] = segment
			}
		}
		all = append(all, p)
	}
	return all
}

// filling puts parameters into the strings of a template.
type filling struct {
	parameters tree
	goTemplate bool
	size       int // of what Go templates have printed
	err        error
}

var parameter = lazy.Regexp(`\{\{[^{}]*\}\}`)

func (f *filling) fill(value any) any {
	switch value := value.(type) {
	case tree:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			value[key] = f.fill(value[key])
		}
	case []any:
		for i := range value {
			value[i] = f.fill(value[i])
		}
	case string:
		return f.text(value)
	}
	return value
}

func (f *filling) text(text string) string {
	if !f.goTemplate {
		return parameter.ReplaceAllStringFunc(text, func(reference string) string {
			name := strings.Trim(reference, "{} ")
			for _, value := range []any{f.parameters[name], valueAt(f.parameters, strings.Split(name, "."))} {
				if value != nil {
					return scalar(value)
				}
			}
			return reference
		})
	}
	filled := boundedBuffer{limit: source.MaxManifestBytes - f.size}
	t, err := template.New("").Parse(text)
	if err == nil {
		err = t.Execute(&filled, f.parameters)
	}
	if err != nil {
		f.err = err
	}
	f.size += filled.data.Len()
	return filled.data.String()
}
