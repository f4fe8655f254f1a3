package repo

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios/source"
)

const checkRendered = "render the manifests with argocd, flux or kustomize, and pipe them to sim check -"

// understand decodes a document, and records each field that the struct does not account for.
func (in *rendering) understand(document *source.Node, into any) error {
	fields := treeOf(document)
	in.settings = append(in.settings, fields)
	unknown, err := decode(fields, into)
	in.reportFields(document, unknown)
	return err
}

func (in *rendering) reportFields(document *source.Node, fields []unreadField) {
	for _, field := range fields {
		if field.valid {
			in.unsupportedField(document, field.path)
		} else {
			in.unknownField(document, field.path)
		}
	}
}

// unknownField records a field or a value that is misspelt, or newer than sim.
func (in *rendering) unknownField(document *source.Node, field fieldPath) {
	in.skip(&Skip{
		Why:       "sim does not understand a field that may change the manifests",
		Detail:    in.cite(document, field),
		Fix:       "check its spelling, or " + checkRendered,
		overrides: true,
	})
}

// unsupportedField records a valid field that sim does not apply.
func (in *rendering) unsupportedField(document *source.Node, field fieldPath) {
	in.skip(&Skip{
		Why:       "sim does not support a field that may change the manifests",
		Detail:    in.cite(document, field),
		Fix:       checkRendered,
		overrides: true,
	})
}

// cite names a field with its file and line. It leaves out the value, which may be a secret.
func (in *rendering) cite(document *source.Node, field fieldPath) string {
	at := in.locate(document, field)
	return fmt.Sprintf("%s (%s:%d)", field, at.File, at.Line)
}

// locate returns where the user wrote a field of a document, which may have been rendered since.
func (in *rendering) locate(document *source.Node, field fieldPath) source.Pos {
	rendered, _ := positionOf(document, field)
	targets := append([]*target{in.target}, in.cluster.targets...)
	maker := slices.IndexFunc(targets, func(t *target) bool { return slices.Contains(t.objects, document) })
	if maker < 0 {
		return rendered
	}
	t := targets[maker]
	if t.object.TextAt("kind") == "ApplicationSet" {
		for _, inSet := range []fieldPath{fieldPath{"spec", "template"}.with(field...), {"spec", "templatePatch"}} {
			if _, has := positionOf(t.object, inSet); has {
				return in.locate(t.object, inSet)
			}
		}
	}
	var files []string
	var documents []*source.Node
	for _, name := range t.read {
		if in.shown(name) == rendered.File {
			return rendered
		}
		files = append(append(files, name), in.chartParts(name)...)
		if !in.isDir(name) {
			documents = append(documents, in.stored(name).objects()...)
		}
	}
	for _, written := range documentsOf(document, documents) {
		if at, has := positionOf(written, field); has {
			return at
		}
	}
	// The field comes from a template or from the text of a patch, so only its key can be looked for.
	key := regexp.MustCompile(`\b` + regexp.QuoteMeta(field[len(field)-1]) + `"?:`)
	for _, name := range append(files, t.path) {
		if line := slices.IndexFunc(strings.Split(string(in.text(name)), "\n"), key.MatchString); line >= 0 {
			return source.Pos{File: in.shown(name), Line: line + 1}
		}
	}
	return rendered
}

// positionOf returns the position of a field. If the document lacks it, that is the position of its nearest parent.
func positionOf(n *source.Node, field fieldPath) (at source.Pos, has bool) {
	at = n.Pos()
	for _, step := range field {
		if i := slices.IndexFunc(n.Keys, func(k source.Key) bool { return k.Name == step }); i >= 0 {
			at, n = n.Keys[i].Pos(), n.Values[i]
		} else if i, err := strconv.ParseUint(strings.Trim(step, "[]"), 10, 16); err == nil && int(i) < len(n.Items()) {
			at, n = n.Values[i].Pos(), n.Values[i]
		} else {
			return at, false
		}
	}
	return at, true
}

// overriding returns what is not understood in a target and in those that lead to it. t may be nil.
func (t *target) overriding() (all []Skip) {
	for ; t != nil; t = t.parent {
		for _, s := range t.skipped {
			if s.overrides {
				all = append(all, s)
			}
		}
	}
	return all
}
