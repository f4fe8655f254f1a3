package repo

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// variables are those of the postBuild of a Kustomization.
type variables struct {
	known    map[string]string
	more     bool     // a source of them is not in the repository
	always   bool     // they are substituted even if there are none
	unknown  []string // those that got a placeholder
	inserted int      // bytes; past the limit of a manifest, nothing more is inserted
}

var (
	variable  = lazy.Regexp(`\$\$\{|\$\{#?([A-Za-z_]\w*)((?:[^{}\n]|\$\{\w+\})*)\}`)
	defaulted = lazy.Regexp(`^:?[-=]`)
	notInName = lazy.Regexp(`[^a-z0-9]+`)
)

// placeholder stands for a value that is not known. It is valid in a name.
func placeholder(name string) string {
	return "unknown-" + strings.Trim(notInName.ReplaceAllString(strings.ToLower(name), "-"), "-")
}

// substitute fills in the variables of manifests, but for objects that forbid it.
func (v *variables) substitute(text []byte) []byte {
	if len(v.known) == 0 && !v.more && !v.always {
		return text
	}
	var all []string
	for _, part := range source.SplitDocuments(string(text)) {
		const key = "kustomize.toolkit.fluxcd.io/substitute"
		document := strings.TrimPrefix(part.Text, "   \n")
		disabled := strings.Contains(document, key) && slices.ContainsFunc(parse("", []byte(document)).documents, func(n *source.Node) bool {
			return n.TextAt("metadata", "labels", key) == "disabled" || n.TextAt("metadata", "annotations", key) == "disabled"
		})
		if !disabled {
			document = variable.ReplaceAllStringFunc(document, v.bounded)
		}
		all = append(all, document)
	}
	return []byte(strings.Join(all, "---\n"))
}

func (v *variables) bounded(reference string) string {
	if v.inserted > source.MaxManifestBytes {
		return ""
	}
	value := v.value(reference)
	v.inserted += len(value)
	return value
}

// value expands one reference as a shell would. It runs no command.
func (v *variables) value(reference string) string {
	parts := variable.FindStringSubmatch(reference)
	name := parts[1]
	if name == "" {
		return "${" // it was escaped
	}
	if value, is := v.known[name]; sealed(value) || !is && v.more && !defaulted.MatchString(parts[2]) {
		if !slices.Contains(v.unknown, name) {
			v.unknown = append(v.unknown, name)
		}
		return placeholder(name)
	}
	if op := defaulted.FindString(parts[2]); op != "" { // taken as it is written, with its quotes
		if v.known[name] == "" {
			return variable.ReplaceAllStringFunc(parts[2][len(op):], v.bounded)
		}
		reference = "${" + name + "}"
	}
	parsed, err := syntax.NewParser().Document(strings.NewReader(reference))
	if err != nil {
		return reference
	}
	env := expand.FuncEnviron(func(name string) string { return strings.ReplaceAll(v.known[name], "\n", "") })
	value, err := expand.Document(&expand.Config{Env: env}, parsed)
	if err != nil {
		return reference
	}
	return value
}
