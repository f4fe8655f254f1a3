package objects

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// Copies returns the manifests that each cluster gets from a hub with these manifests, and reports the mistakes in them.
func (r *Reader) Copies(hub []*source.Node, members []federation.Cluster) map[string][]*source.Node {
	h, ok := r.readHub(hub)
	if !ok {
		return nil
	}
	var names []string
	for _, c := range members {
		names = append(names, c.Name)
	}
	for i, o := range h.all {
		for _, m := range federation.Mentions(o) {
			if toolOf(h.nodes[i]) != "" && !slices.Contains(names, m.Cluster) {
				r.warn(h.nodes[i].Find(m.Path), "no joined cluster is named "+words.Quoted(m.Cluster)+", so this has no effect", words.Suggest(m.Cluster, names))
			}
		}
	}
	for _, idle := range (federation.Hub{Objects: h.all}).IdleSelectors() {
		r.warn(h.nodes[slices.Index(h.all, idle.In)].Find(idle.Path), idle.What, idle.Cure)
	}
	copies := map[string][]*source.Node{}
	for _, p := range (federation.Hub{Objects: h.all, Clusters: members}).Plans() {
		if !r.sound(h, &p) || r.warnOfNowhere(h, &p) {
			continue
		}
		for _, c := range p.Copies {
			copies[c.Cluster] = append(copies[c.Cluster], h.manifest(&p, &c))
		}
	}
	return copies
}

// ReadCopies reads what this cluster gets from a hub.
func (r *Reader) ReadCopies(copies, hub []*source.Node) []lang.Manifest {
	objects, others, at := r.Objects, r.Others, r.objectsAt
	r.Objects, r.Others, r.objectsAt = nil, nil, map[string]int{}
	r.take(copies)
	for name := range at {
		r.objectsAt[name] = 0 // only whether a Service exists is asked
	}
	for _, m := range r.Objects {
		if !r.warnOfUnsentService(m, hub) {
			r.warnOfMissingService(m)
		}
	}
	read := append(r.Objects, r.Others...)
	r.Objects, r.Others, r.objectsAt = objects, others, at
	for i := range read {
		read[i].Propagated = true
	}
	return read
}

// warnOfUnsentService warns of a set whose Service stays at the hub, and reports whether it is one.
func (r *Reader) warnOfUnsentService(m lang.Manifest, hub []*source.Node) bool {
	set, is := m.Object.(*appsv1.StatefulSet)
	if !is {
		return false
	}
	name := set.Spec.ServiceName
	if _, has := r.objectsAt["Service "+set.Namespace+"/"+name]; has || !slices.ContainsFunc(hub, func(n *source.Node) bool {
		return n.TextAt("kind") == "Service" && n.TextAt("metadata", "name") == name && namespaceOf(n) == set.Namespace
	}) {
		return false
	}
	r.warnOnce(m.Problem("spec.serviceName", "the hub does not send the Service "+words.Quoted(name)+" along with this set, so the pods have no names in DNS",
		"add it to the resourceSelectors of the PropagationPolicy; with KubeFed, make it a FederatedService"))
	return true
}

// Rewritten returns a manifest with other content, whose fields keep their positions.
func Rewritten(n *source.Node, content map[string]any) *source.Node {
	return nodeOf(content, n, n.Place)
}

// Replaced returns manifests after one is applied, in a namespace unless that is "".
func Replaced(all []*source.Node, n *source.Node, namespace string) []*source.Node {
	if meta := n.Get("metadata"); namespace != "" && namespaced(n) {
		n = n.Replace("metadata", meta.With(source.Key{Name: "namespace", Place: meta.Place}, nodeOf(namespace, nil, meta.Place)))
	}
	return append(slices.DeleteFunc(all, func(was *source.Node) bool { return identity(was) == identity(n) }), n)
}
