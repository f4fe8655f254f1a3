package objects

import (
	"cmp"
	"slices"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// foresight is what the reader knows about ResourceGraphDefinitions and their instances.
type foresight struct {
	definitions []definition      // later ones replace earlier ones
	known       []*source.Node    // all objects so far, each in its namespace
	makers      map[string]string // the instance that makes an object, by its identity
	commanded   bool              // the manifests have been read, and what follows comes from commands
}

// definition is a compiled ResourceGraphDefinition. at is nil for a shipped one.
type definition struct {
	*graph.Graph
	at *source.Node
}

// deepestInstance is how deep instances may make other instances.
const deepestInstance = 5

// withMade returns the objects of the manifests with the patches of the variant, and then those that their instances will make. sim check
// applies these itself, so its patches may change them too.
func (r *Reader) withMade(objects, patches []*source.Node) []*source.Node {
	if r.checks() {
		objects = slices.Concat(objects, r.made(objects, 0))
	}
	for _, patch := range patches {
		objects = r.patched(objects, patch)
	}
	if r.checks() {
		return objects
	}
	return slices.Concat(objects, r.made(objects, 0))
}

// markMade says of each object which instance makes it.
func (r *Reader) markMade() {
	if r.kro.makers == nil {
		return
	}
	for _, all := range [][]lang.Manifest{r.Objects, r.Others} {
		for i := range all {
			all[i].MadeBy = r.kro.makers[identity(all[i].Source())]
		}
	}
}

// Made returns what kro will make because a command applies these objects in a namespace, which may be "".
func (r *Reader) Made(applied []*source.Node, namespace string) []lang.Manifest {
	applied, r.kro.commanded = slices.Clone(applied), true
	for i, n := range applied {
		if namespace != "" && n.Get("metadata") != nil {
			applied[i] = n.Replace("metadata", n.Get("metadata").With(source.Key{Name: "namespace", Place: n.Place}, nodeOf(namespace, nil, n.Place)))
		}
	}
	made := r.made(applied, 0)
	if made == nil {
		return nil
	}
	objects, others, at := r.Objects, r.Others, r.objectsAt
	r.Objects, r.Others, r.objectsAt = nil, nil, nil
	r.take(made)
	r.markMade()
	read := append(r.Objects, r.Others...)
	r.Objects, r.Others, r.objectsAt = objects, others, at
	return read
}

// made compiles the definitions among new objects, and returns the objects of the instances that are new or have a new definition.
func (r *Reader) made(objects []*source.Node, depth int) (all []*source.Node) {
	before := len(r.kro.definitions)
	for _, n := range objects {
		if n.TextAt("kind") == graph.Kind && n.TextAt("apiVersion") == graph.APIVersion {
			r.define(r.ApplySettings(n))
		}
	}
	fresh, older := r.kro.definitions[before:], r.kro.known
	r.kro.known = slices.Concat(older, objects)
	for i, n := range r.kro.known {
		if d, is := r.definitionOf(n); is && (i >= len(older) || slices.Contains(fresh, d) && r.latest(identity(n)) == n) {
			all = append(all, r.instance(d, r.ApplySettings(n), all)...)
		}
	}
	if all != nil && depth < deepestInstance {
		all = append(all, r.made(all, depth+1)...)
	}
	return all
}

// define compiles a definition, or reports its mistakes.
func (r *Reader) define(n *source.Node) {
	g, mistakes := graph.Compile(documentOf(n))
	for _, m := range mistakes {
		r.Report(n.Find(m.Path).Problem(m.What, m.Fix))
		r.Partial = true
	}
	if g != nil {
		r.kro.definitions = append(r.kro.definitions, definition{g, n})
	}
}

// definitionOf returns the definition of which an object is an instance.
func (r *Reader) definitionOf(n *source.Node) (definition, bool) {
	apiVersion, kind := n.TextAt("apiVersion"), n.TextAt("kind")
	for _, d := range slices.Backward(r.kro.definitions) {
		if d.Defines(apiVersion, kind) {
			return d, true
		}
	}
	if group(apiVersion) == graph.ShippedGroup {
		if g := graph.ShippedGraph(kind); g != nil && g.Defines(apiVersion, kind) {
			return definition{Graph: g}, true
		}
	}
	return definition{}, false
}

// latest returns the last version of an object that the reader has seen, or nil.
func (r *Reader) latest(id string) *source.Node {
	for _, n := range slices.Backward(r.kro.known) {
		if identity(n) == id {
			return n
		}
	}
	return nil
}

// instance returns the objects that an instance will make, unless they are among the given ones or those of other instances.
func (r *Reader) instance(d definition, n *source.Node, others []*source.Node) (all []*source.Node) {
	maker := words.Printable(n.TextAt("kind") + " " + n.TextAt("metadata", "name"))
	for _, node := range r.foreseen(d, n, maker) {
		for _, o := range node.Desired {
			if made := d.placed(node, o, n); !node.External && r.claims(maker, made, others) {
				all = append(all, made)
			}
		}
	}
	return all
}

// foreseen resolves an instance, and warns of what holds it up.
func (r *Reader) foreseen(d definition, n *source.Node, maker string) []*graph.Node {
	instance := documentOf(n)
	metadata, _ := instance["metadata"].(graph.Object)
	if wrong := d.Refuses(instance); wrong != nil {
		if !r.kro.commanded { // a command may be meant to fail, and the API server then says why
			r.Report(n.Find(wrong.Path).Problem("the "+d.Kind+" is not valid: "+wrong.What, wrong.Fix))
			r.Partial = true
		}
		return nil
	}
	metadata["namespace"] = cmp.Or(graph.Text(metadata, "namespace"), "default")
	for _, path := range d.Idle(instance) {
		r.warnAt(n.Find(path), path+" of a "+d.Kind+" is not simulated, and has no effect", "")
	}
	nodes, err := d.Foresee(instance, r.external)
	const cure = "set the field, give it a default in the definition, or read it with .?field.orValue(…)"
	if err != nil {
		r.warnAt(n.Get("kind").Place, "kro will make nothing for "+maker+": "+err.Error(), "")
	}
	for _, node := range nodes {
		if node.Lacks != nil {
			r.warnAt(n.Get("kind").Place, "the resource "+node.ID+" of "+maker+" waits for a field: "+node.Lacks.Error(), cure)
		}
	}
	return nodes
}

// external returns an object of the manifests that an instance reads, or nil.
func (r *Reader) external(_ *graph.Resource, desired graph.Object) graph.Object {
	n := r.latest(identity(nodeOf(desired, nil, source.Place{})))
	if n == nil {
		return nil
	}
	if d, is := r.definitionOf(n); is {
		return d.Defaulted(documentOf(n))
	}
	return documentOf(n)
}

// claims records that an instance makes an object. It reports false if the object is somebody else's too.
func (r *Reader) claims(maker string, made *source.Node, others []*source.Node) bool {
	id, called := identity(made), words.Printable(made.TextAt("kind")+" "+made.TextAt("metadata", "name"))
	given := r.latest(id)
	switch {
	case slices.ContainsFunc(others, func(n *source.Node) bool { return identity(n) == id }):
		r.warnAt(made.Place, maker+" and "+r.kro.makers[id]+" both make "+called+", so one of them will fail", "give the objects different names")
		return false
	case given != nil && r.kro.makers[id] == "" && !r.kro.commanded:
		r.warnAt(given.Get("kind").Place, maker+" makes "+called+" too: kro takes this one over, and deletes it with the instance", "give the objects different names")
		return false
	case r.hasNamesake(made, others):
		r.Wrong(made, maker+" makes "+called+", but another namespace has a set of that name", "give each set a different name, even across namespaces")
		return false
	}
	if r.kro.makers == nil {
		r.kro.makers = map[string]string{}
	}
	r.kro.makers[id] = maker
	return true
}

// hasNamesake reports whether a set has the name of one in another namespace. Other sets get a new name then, which kro would not know.
func (r *Reader) hasNamesake(set *source.Node, others []*source.Node) bool {
	isSet := func(n *source.Node) bool { return n.TextAt("kind") == kinds.StatefulSet.String() }
	return isSet(set) && !r.checks() && slices.ContainsFunc(slices.Concat(r.kro.known, others), func(n *source.Node) bool {
		return isSet(n) && n.TextAt("metadata", "name") == set.TextAt("metadata", "name") && namespaceOf(n) != namespaceOf(set)
	})
}

func (r *Reader) warnAt(at source.Place, what, cure string) {
	if p := at.Problem(what, cure); !slices.Contains(r.Warnings, p) {
		r.Warnings = append(r.Warnings, p)
	}
}
