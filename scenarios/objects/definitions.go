package objects

import (
	"encoding/json"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// mostUnused is how many bytes of the manifests' CustomResourceDefinitions are read in any case. The others are read only if something has their
// kind: an operator's bundle has megabytes of them.
const mostUnused = 32 << 10

// Custom is what the reader knows about custom kinds.
type Custom struct {
	Defined kinds.Catalog // Scenario.Defined
	Derived kinds.Catalog // Scenario.Derived

	used   []usedKind     // the custom kinds of all objects, and of the templates in them
	idle   []*source.Node // the kinds of objects that have a warning, which a later definition takes back
	stored []*kinds.Other // all objects of kinds that are not registered, also those in the files of commands
}

type usedKind struct{ group, kind string }

func isDefinition(n *source.Node) bool {
	return n.TextAt("kind") == kinds.Definitions.String() && n.TextAt("apiVersion") == kinds.DefinitionVersion
}

// isCustom reports whether names are those of a kind that only a definition can add.
func isCustom(n kinds.Names) bool {
	return n.Kind != "" && n.Plural != "" && strings.Contains(n.Group, ".") && n.Of().Custom() && !n.Of().Registered()
}

// checks reports whether the manifests are those of sim check, in whose drills their definitions take no part.
func (r *Reader) checks() bool {
	_, given := r.FS.(*Given)
	return given && !r.Session && (!r.AddsStep || r.Real)
}

// expanded returns a definition in full. It returns nil for one of the manifests that waits for ReadDefinitions.
func (r *Reader) expanded(n *source.Node) *source.Node {
	text := source.Outlined(n)
	switch {
	case text == "" || r.checks():
		return n
	case r.definitionBytes+len(text) > mostUnused && !r.commanded && !r.Session: // the clients of a served cluster may use any kind
		r.unread = append(r.unread, n)
		return nil
	}
	r.definitionBytes += len(text)
	return r.whole(n)
}

// whole parses the definition of an outline. It returns nil with a warning if that fails.
func (r *Reader) whole(outline *source.Node) *source.Node {
	var problems source.Problems
	report := func(p source.Problem) { problems = append(problems, p) }
	n := source.Whole(outline, report)
	if n != nil && len(problems) == 0 && n.TextAt("apiVersion") != "" && n.TextAt("kind") == kinds.Definitions.String() {
		return n
	}
	p := outline.Get("kind").Problem("this CustomResourceDefinition has no apiVersion", "apiVersion: "+kinds.DefinitionVersion)
	if len(problems) > 0 {
		p = problems[0]
	}
	p.What += "; it is left out"
	r.Warnings = append(r.Warnings, p)
	return nil
}

// learn records what an object defines and uses. It reports whether the object has an effect.
func (r *Reader) learn(n *source.Node, o *kinds.Other) bool {
	r.stored = append(r.stored, o)
	spec, _ := o.Body["spec"].(map[string]any)
	if kinds.Of(o) == kinds.Definitions && !r.checks() {
		if names := kinds.NamesIn(spec); isDefinition(n) && isCustom(names) { // others have a warning of their own, or define what is simulated anyway
			r.Defined = append(slices.DeleteFunc(r.Defined, func(had kinds.Names) bool { return had.Of() == names.Of() }), names)
		}
		return true
	}
	kind := kinds.Of(o)
	if !kind.Custom() {
		return r.Session && guardsClients(kind)
	}
	r.use(n)
	names, builtIn := kinds.BuiltIn().Find(kind)
	if builtIn && !r.Defined.Has(kind) {
		r.Defined = append(r.Defined, names)
	}
	if kind == kinds.ServiceExports.Of() && !r.Defined.Has(kinds.ServiceImports.Of()) {
		r.Defined = append(r.Defined, kinds.ServiceImports)
	}
	if builtIn && kind.FullName() == "ResourceGraphDefinition.kro.run" {
		if names := kinds.NamesInGraph(spec); isCustom(names) {
			r.Derived = append(r.Derived, names)
		}
	}
	return r.Defined.Has(kind) || r.Derived.Has(kind)
}

// guardsClients reports whether objects of a kind decide what clients may do. Only a served cluster has such clients.
func guardsClients(kind kinds.Kind) bool {
	return kind.GroupVersion().Group == "rbac.authorization.k8s.io" || strings.HasSuffix(kind.String(), "WebhookConfiguration")
}

// use records the kind of an object, and those of the objects in it.
func (r *Reader) use(n *source.Node) {
	r.addUsed(usedKind{group(n.TextAt("apiVersion")), n.TextAt("kind")})
	for _, inner := range n.Values {
		if len(inner.Values) > 0 {
			r.use(inner)
		}
	}
}

func (r *Reader) addUsed(of usedKind) {
	if of.group != "" && of.kind != "" && !slices.Contains(r.used, of) {
		r.used = append(r.used, of)
	}
}

// mayDefine reports whether the outline of a definition may be that of a kind in use.
func (r *Reader) mayDefine(outline *source.Node) bool {
	return slices.ContainsFunc(r.used, func(u usedKind) bool { return source.MayDefine(outline, u.group, u.kind) })
}

// ReadDefinitions reads the waiting definitions that are needed. All other files must have been read.
func (r *Reader) ReadDefinitions() {
	var left []*source.Node
	var idle tally
	for _, outline := range r.unread {
		if !r.mayDefine(outline) {
			left = append(left, outline)
		} else if n := r.whole(outline); n != nil && !r.warnOfRemoved(n) {
			r.object(withoutServerFields(n, nil), &idle)
		}
	}
	if len(left) > 0 {
		p := left[0].Get("kind").Problem(words.Count(len(left), "CustomResourceDefinition")+" left out to save time: the scenario has no object of such a kind", "")
		p.Excerpt = ""
		r.Warnings = append(r.Warnings, p)
	}
}

// SettleKinds applies the definitions to the objects that were read before them.
func (r *Reader) SettleKinds() {
	all := slices.Concat(r.Derived, r.Defined)
	for _, o := range r.stored {
		if names, _ := all.Find(kinds.Of(o)); names.Cluster {
			o.Namespace = ""
		}
	}
	for _, n := range r.idle {
		if all.Has(kinds.InGroup(group(n.TextAt("apiVersion")), n.TextAt("kind"))) {
			r.Warnings = slices.DeleteFunc(r.Warnings, func(p source.Problem) bool { return p.Pos == n.Get("kind").Pos() })
		}
	}
}

// WithDefinitions returns the custom resources among some objects of these manifests, and the definitions that may describe them.
func (g *Given) WithDefinitions(objects []lang.Manifest) (all []lang.Manifest) {
	r := &Reader{}
	for _, m := range objects {
		if kind := kinds.Of(m.Object); kind.Custom() && !kind.Registered() {
			all = append(all, m)
			r.addUsed(usedKind{kind.GroupVersion().Group, kind.String()})
		}
	}
	for i := 0; i < len(g.Files) && len(r.used) > 0; i++ {
		for _, n := range g.objects(&Reader{}, &g.Files[i]) {
			if source.Outlined(n) != "" {
				if !r.mayDefine(n) {
					continue
				}
				n = r.whole(n)
			}
			if o := (&kinds.Other{}); n != nil && isDefinition(n) && json.Unmarshal(n.AppendJSON(nil), o) == nil {
				all = append(all, lang.NewManifest(o, n))
			}
		}
	}
	return all
}
