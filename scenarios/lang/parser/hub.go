package parser

import (
	"cmp"
	"fmt"
	"slices"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

func toolOf(m lang.Manifest) federation.Tool {
	return federation.ToolOf(m.Object.GetObjectKind().GroupVersionKind().ToAPIVersionAndKind())
}

// readJoining reads how placements see the present cluster.
func (r *reader) readJoining(own *source.Node) {
	if v := own.Get("labels"); v != nil {
		r.scenario.Cluster.Labels = r.Labels(v)
	}
	if v := own.Get("joined"); v != nil {
		r.scenario.Cluster.Unjoined = !r.Bool(v)
	}
}

// readHub finds the cluster whose manifests have Federated objects or Karmada's policies, and adds what it creates to the objects of each cluster.
// Federated objects in the top-level manifests belong to the first cluster that gets them.
func (r *reader) readHub(root *source.Node) {
	if r.sites == nil {
		return
	}
	var inHub []source.Pos
	r.eachCluster(root, func(*source.Node) {
		r.Others = slices.DeleteFunc(r.Others, func(m lang.Manifest) bool { return toolOf(m) == federation.KubeFed && slices.Contains(inHub, m.Pos) })
		if r.scenario.Others = r.Others; r.becomesHub(r.Others) {
			for _, m := range r.Others {
				inHub = append(inHub, m.Pos)
			}
		}
	})
	if r.hub != nil {
		r.propagate(true)
	}
}

// becomesHub reports whether manifests make the present cluster the hub, or it is that already.
func (r *reader) becomesHub(all []lang.Manifest) bool {
	s := r.scenario
	for _, m := range all {
		switch tool := toolOf(m); {
		case tool == "" || r.sites == nil || s.Hub == lang.Hub{Cluster: s.Here, Tool: tool}:
		case s.Hub.Tool == "":
			s.Hub, r.hub = lang.Hub{Cluster: s.Here, Tool: tool}, []*source.Node{}
			for _, has := range slices.Concat(r.Objects, r.Others) {
				r.hub = append(r.hub, has.Source())
			}
		default:
			cure := "give it to the cluster " + s.Hub.Cluster + " alone"
			if tool == federation.Karmada {
				cure = "give the policies and their objects to a cluster of their own: clusters: {east: {}, west: {}, karmada: {manifests: [FILE]}}"
			}
			r.Report(m.Problem("kind", fmt.Sprintf("this would make the cluster %s a hub of %s, but a scenario has one hub: the cluster %s, of %s", s.Here, tool, s.Hub.Cluster, s.Hub.Tool), cure))
			return false
		}
	}
	return s.Hub.Tool != "" && s.Hub.Cluster == s.Here
}

// propagate records the names of what each cluster gets from the hub's present manifests. At the beginning it also adds the objects.
func (r *reader) propagate(begins bool) {
	members, before := r.scenario.Members(), len(r.Problems)
	copies := r.Copies(r.hub, members)
	for _, c := range members {
		leave := r.enter(c.Name)
		for _, m := range r.ReadCopies(copies[c.Name], r.hub) {
			r.known.manifest(m, m.Object.GetNamespace())
			if kind := kinds.Of(m.Object); begins && kind.Registered() && !slices.ContainsFunc(r.scenario.Objects, func(own lang.Manifest) bool {
				return kinds.Of(own.Object) == kind && own.Object.GetName() == m.Object.GetName() && own.Object.GetNamespace() == m.Object.GetNamespace()
			}) {
				r.scenario.Objects = append(slices.Clip(r.scenario.Objects), m)
			}
		}
		r.known.partial = r.known.partial || begins && len(r.Problems) > before
		leave()
	}
}

// foreseeHub follows a command at the hub, so that later parts of the scenario can name the sets and pods that it brings about. Mistakes in a file are
// reported. What a patch leads to is up to the run, since steps need not happen in the order of the file.
func (r *reader) foreseeHub(do cmdline.Command) {
	var applied []lang.Manifest
	if a, is := do.(cmdline.Apply); is {
		for _, file := range a.Files {
			applied = append(applied, r.named[file]...)
		}
	}
	if !r.becomesHub(applied) {
		return
	}
	switch do := do.(type) {
	case cmdline.Apply:
		for _, m := range applied {
			r.hub = objects.Replaced(r.hub, m.Source(), do.Namespace)
		}
		r.propagate(false)
	case cmdline.Scale:
		r.foreseePatch(do.Objects, "merge", fmt.Appendf(nil, `{"spec": {"replicas": %d}}`, do.Replicas))
	case cmdline.Patch:
		r.foreseePatch(do.Objects, do.Type, do.Document)
	}
}

// foreseePatch patches the hub's manifests. It takes a strategic patch for a merge patch, which is the same for replicas and placements.
func (r *reader) foreseePatch(of cmdline.Objects, kind string, patch []byte) {
	for i, n := range r.hub {
		o := &federation.Object{}
		text := n.AppendJSON(nil)
		if o.UnmarshalJSON(text) != nil || !mayName(of, o) {
			continue
		}
		operations, err := jsonpatch.DecodePatch(patch)
		if kind != "json" {
			text, err = jsonpatch.MergePatch(text, patch)
		} else if err == nil {
			text, err = operations.Apply(text)
		}
		if err == nil && o.UnmarshalJSON(text) == nil {
			r.hub[i] = objects.Rewritten(n, o.Object)
		}
	}
	problems, warnings := r.Problems, r.Warnings
	r.propagate(false)
	r.Problems, r.Warnings = problems, warnings
}

// mayName reports whether a command may be about an object.
func mayName(of cmdline.Objects, o *federation.Object) bool {
	kind := kinds.Of(o).FullName()
	return (o.GetNamespace() == "" || o.GetNamespace() == cmp.Or(of.Namespace, "default")) &&
		(slices.Contains(of.Kinds, kind) || slices.Contains(of.Names, cmdline.Name{Kind: kind, Name: o.GetName()}))
}

// served checks that the present cluster has the Service of a client. In clusterset.local any cluster may export it.
func (r *reader) served(c *lang.Client) (problem string, cure words.Cure) {
	if c.Domain != lang.ClusterSetDomain {
		return r.known.absent("Service of namespace "+c.Namespace, c.Service, r.known.services[c.Namespace])
	}
	all := r.known.exports
	for name, s := range r.sites {
		if name != r.scenario.Here {
			all = append(slices.Clip(all), s.known.exports...)
		}
	}
	if r.known.partial || slices.Contains(all, c.Namespace+"/"+c.Service) {
		return "", ""
	}
	return "no cluster exports a Service " + words.Quoted(c.Service) + " of the namespace " + c.Namespace,
		"add {apiVersion: " + kinds.ClusterSetGroup + "/v1alpha1, kind: ServiceExport, metadata: {name: " + words.Printable(c.Service) + "}} to the manifests"
}
