package objects

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// hubObjects are manifests as KubeFed and Karmada read them.
type hubObjects struct {
	all   []*federation.Object
	nodes []*source.Node // of each
}

func toolOf(n *source.Node) federation.Tool {
	return federation.ToolOf(n.TextAt("apiVersion"), n.TextAt("kind"))
}

// readHub converts manifests, and checks the fields of Federated objects and policies. It returns false if one has a mistake.
func (r *Reader) readHub(objects []*source.Node) (h hubObjects, ok bool) {
	before := len(r.Problems)
	for _, n := range objects {
		if kind := n.TextAt("kind"); toolOf(n) != "" && n.Get("spec") != nil {
			c := &checker{of: "the " + kind, report: func(p source.Problem) { r.Report(p.Refusal()) }}
			c.check(n.Get("spec"), federation.SpecOf(kind), "spec")
		}
		o := &federation.Object{}
		if o.UnmarshalJSON(n.AppendJSON(nil)) != nil {
			continue // decoding it reports that
		}
		if o.GetNamespace() == "" && namespaced(n) {
			o.SetNamespace("default")
		}
		h.all, h.nodes = append(h.all, o), append(h.nodes, n)
	}
	r.Partial = r.Partial || len(r.Problems) > before
	return h, len(r.Problems) == before
}

// node returns the manifest of an object.
func (h hubObjects) node(o *federation.Object) *source.Node {
	return h.nodes[slices.IndexFunc(h.all, func(has *federation.Object) bool { return federation.Same(has, o) })]
}

// sound reports the mistake in a plan, if it has one.
func (r *Reader) sound(h hubObjects, p *federation.Plan) bool {
	err := p.Err
	for i := 0; err == nil && i < len(p.Copies); i++ {
		err = p.Copies[i].Err
	}
	if err != nil {
		r.Report(h.node(err.In).Find(err.Path).Problem(words.Printable(err.What), err.Cure))
		r.Partial = true
	}
	return err == nil
}

// manifest returns a copy as a manifest whose fields have the positions of those in its template.
func (h hubObjects) manifest(p *federation.Plan, c *federation.Copy) *source.Node {
	like := h.node(p.Source)
	if p.By == federation.KubeFed {
		from, template := like, like.Get("spec").Get("template")
		if like = (&source.Node{Place: from.Place, Kind: source.Mapping}); template != nil && template.Kind == source.Mapping {
			like.Keys, like.Values = template.Keys, template.Values
		}
		for i, k := range from.Keys {
			if k.Name == "apiVersion" || k.Name == "kind" || k.Name == "metadata" && like.Get(k.Name) == nil {
				like = like.With(k, from.Values[i])
			}
		}
	}
	n := nodeOf(c.Object.Object, like, like.Place)
	if h.node(p.Source).TextAt("metadata", "namespace") == "" {
		n = n.Replace("metadata", n.Get("metadata").Without("namespace"))
	}
	return n
}

// nodeOf converts a value of JSON. Its parts get the positions of those of like, which may be nil, or else that of their parent.
func nodeOf(value any, like *source.Node, at source.Place) *source.Node {
	if like == nil {
		like = &source.Node{Place: at}
	}
	n := &source.Node{Place: like.Place, Size: 1, Text: fmt.Sprint(value)}
	switch v := value.(type) {
	case map[string]any:
		n.Kind, n.Text = source.Mapping, ""
		keys := slices.Clone(like.Keys)
		for _, name := range slices.Sorted(maps.Keys(v)) {
			if like.Get(name) == nil {
				keys = append(keys, source.Key{Name: name, Place: n.Place})
			}
		}
		for _, k := range keys {
			if inner, has := v[k.Name]; has {
				n.Add(k, nodeOf(inner, like.Get(k.Name), n.Place))
			}
		}
	case []any:
		n.Kind, n.Text = source.Sequence, ""
		items := append(slices.Clone(like.Items()), make([]*source.Node, len(v))...)
		for i, inner := range v {
			n.Values = append(n.Values, nodeOf(inner, items[i], n.Place))
		}
	case string:
		n.Kind = source.String
	case bool:
		n.Kind = source.Bool
	case int64:
		n.Kind = source.Int
	case float64:
		n.Kind, n.Text = source.Float, strconv.FormatFloat(v, 'f', -1, 64)
	default:
		n.Kind, n.Text = source.Null, "null"
	}
	if n.Values == nil && n.Kind == like.Kind && n.Text == like.Text && len(like.Values) == 0 {
		return like // as it was written
	}
	return n
}

// inOneCluster replaces Federated objects, and objects that Karmada's policies select, with what one cluster gets. That is the first cluster of the first
// StatefulSet, as far as an object goes there. A scenario with several clusters has a hub instead.
func (r *Reader) inOneCluster(objects []*source.Node) []*source.Node {
	if r.Several || !slices.ContainsFunc(objects, func(n *source.Node) bool { return toolOf(n) != "" }) {
		return objects
	}
	h, ok := r.readHub(objects)
	copies, cluster := map[*source.Node]*source.Node{}, ""
	var plans []federation.Plan
	if ok {
		plans = federation.Imagined(h.all).Plans()
	}
	if at := slices.IndexFunc(plans, func(p federation.Plan) bool { return p.Name().GetKind() == "StatefulSet" && len(p.Copies) > 0 }); at >= 0 {
		cluster = plans[at].Copies[0].Cluster
	}
	for i := range plans {
		p := &plans[i]
		if !r.sound(h, p) || r.warnOfNowhere(h, p) {
			continue
		}
		c := p.In(cluster)
		if c == nil {
			c = &p.Copies[0]
		}
		copies[h.node(p.Source)] = h.manifest(p, c)
		if p.Name().GetKind() == "StatefulSet" {
			r.warn(h.node(p.Source).Find("kind"), oneOfMany(p, c), "")
			r.Warnings[len(r.Warnings)-1].OneOfMany = true
		}
	}
	var all []*source.Node
	for _, n := range objects {
		if c := copies[n]; c != nil {
			all = append(all, c)
		} else if toolOf(n) == "" {
			all = append(all, n)
		}
	}
	return all
}

// warn adds a warning without an excerpt.
func (r *Reader) warn(at source.Place, what string, cure words.Cure) {
	p := at.Problem(what, cure)
	p.Excerpt = ""
	r.Warnings = append(r.Warnings, p)
}

// warnOfNowhere warns of an object that no cluster gets, and reports whether it is one.
func (r *Reader) warnOfNowhere(h hubObjects, p *federation.Plan) bool {
	if len(p.Copies) == 0 {
		r.warn(h.node(p.Source).Find("spec.placement"), "no cluster gets the "+words.Printable(p.Source.GetKind()+" "+p.Source.GetName()),
			"choose clusters in its placement and in that of its FederatedNamespace; clusterSelector: {} chooses all")
	}
	return len(p.Copies) == 0
}

// federates reports whether n is the Federated object whose template a patch is meant for.
func federates(n, patch *source.Node) bool {
	if toolOf(n) != federation.KubeFed || n.Get("spec").Get("template") == nil {
		return false
	}
	return identity(n.Replace("apiVersion", nodeOf(federation.Target(n.TextAt("kind")), nil, n.Place)).
		Replace("kind", nodeOf(strings.TrimPrefix(n.TextAt("kind"), "Federated"), nil, n.Place))) == identity(patch)
}

// inTemplate applies such a patch.
func inTemplate(n, patch *source.Node) *source.Node {
	change := patch.Without("apiVersion", "kind", "metadata")
	if meta := patch.Get("metadata"); meta != nil && meta.Get("labels") != nil {
		change = patch.Without("apiVersion", "kind").Replace("metadata", meta.Without("name", "namespace"))
	}
	spec := n.Get("spec")
	return n.Replace("spec", spec.Replace("template", merged(spec.Get("template"), change, typeOf(patch), "")))
}

// oneOfMany says which copy of a set stands for all, and what the others are.
func oneOfMany(p *federation.Plan, c *federation.Copy) string {
	name := words.Printable(p.Source.GetKind() + " " + p.Source.GetName())
	if c.Cluster == federation.Unnamed {
		if p.Divided {
			return name + " is judged as one set, although Karmada divides its replicas: each cluster's part counts from 0 and is a database of its own"
		}
		return name + " is judged as the set that one cluster gets from " + string(p.By) + "; each cluster's set is a database of its own"
	}
	var shares []string
	for _, other := range p.Copies {
		n, _ := federation.Replicas(other.Object)
		shares = append(shares, fmt.Sprintf("%d in %s", n, words.Printable(other.Cluster)))
	}
	what := name + " is judged as the set that cluster " + words.Printable(c.Cluster) + " gets from " + string(p.By)
	if len(shares) > 1 {
		what += "; its replicas are " + words.And(shares) + ", and each cluster's set is a database of its own"
	}
	return what
}
