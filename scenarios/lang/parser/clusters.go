package parser

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// site is what the reader knows of one cluster while it reads about another.
type site struct {
	objects objects.Reader
	known   names
}

// enter makes the reader know the names of a cluster: "" is the first one. leave returns to the previous cluster.
func (r *reader) enter(cluster string) (leave func()) {
	from, to := r.scenario.Here, r.scenario.ClusterOr(cluster)
	next := r.sites[to]
	if next != nil {
		r.known.cluster, next.known.cluster = from, to
	}
	if next == nil || to == from {
		return func() {}
	}
	*r.sites[from] = site{r.Reader, r.known}
	next.objects.Decoder, next.objects.Warnings, next.objects.Custom = r.Decoder, r.Warnings, r.Custom
	next.known.clients, next.known.steps, next.known.plans, next.known.waits = r.known.clients, r.known.steps, r.known.plans, r.known.waits
	r.Reader, r.known, *r.scenario = next.objects, next.known, *r.scenario.In(to)
	return func() { r.enter(from) }
}

// inside reads a part of the file that is about one cluster.
func (r *reader) inside(cluster string, read func()) {
	defer r.enter(cluster)()
	read()
}

// eachCluster calls read for every cluster, with its part of the file. That is nil in a scenario without the key clusters.
func (r *reader) eachCluster(root *source.Node, read func(own *source.Node)) {
	for _, name := range r.scenario.ClusterNames() {
		leave := r.enter(name)
		read(root.Get("clusters").Get(name))
		leave()
	}
}

// readClusters reads the nodes and the manifests of every cluster, and the links between them.
func (r *reader) readClusters(root *source.Node) {
	r.nameClusters(root)
	r.eachCluster(root, func(own *source.Node) {
		nodes, common, run := root.Get("cluster"), root.Get("manifests"), *r.Run
		if own != nil && own.Kind == source.Mapping {
			nodes = variants.Merged("cluster", nodes, nodesOf(own))
			if !r.inherits(own) {
				common, run.Patches = nil, nil
			}
			run.Patches = slices.Concat(run.Patches, r.List(own.Get("manifests"), "manifests"))
			r.Run = &run
		}
		r.readCluster(nodes)
		r.Real = root.Get("from") != nil
		r.beginFrom(root)
		r.readJoining(own)
		r.readManifests(common)
	})
	r.readHub(root)
	r.readLinks(root.Get("clusterLinks"))
}

// nodesOf returns the keys of a cluster that the top-level key cluster has too.
func nodesOf(own *source.Node) *source.Node {
	for _, k := range own.Keys {
		if !slices.Contains(lang.ClusterForm.Names(), k.Name) {
			own = own.Without(k.Name)
		}
	}
	return own
}

func (r *reader) inherits(own *source.Node) bool {
	return own.Get("inherits") == nil || r.Bool(own.Get("inherits"))
}

// nameClusters reads the names and regions of the clusters.
func (r *reader) nameClusters(root *source.Node) {
	n := root.Get("clusters")
	switch {
	case n == nil:
		return
	case n.Kind != source.Mapping || len(n.Keys) == 0:
		r.Wrong(n, "clusters must be a mapping with at least one cluster", "clusters: {east: {region: us-east}, west: {region: us-west}}")
		return
	case len(n.Keys) > lang.MaxClusters:
		r.Wrong(n, fmt.Sprintf("the scenario has %d clusters, but at most %d are allowed", len(n.Keys), lang.MaxClusters), "")
	}
	r.sites, r.Several = map[string]*site{}, true
	for i, k := range n.Keys[:min(len(n.Keys), lang.MaxClusters)] {
		if !source.IsName(k.Name) {
			r.WrongKey(k, words.Quoted(k.Name)+" is not a valid name for a cluster", source.LabelCure)
			continue
		}
		region := k.Name
		if own := n.Values[i]; own.Kind != source.Null && r.fits(own, &lang.SiteForm) && own.Get("region") != nil {
			region = r.Name(own.Get("region"), "a region")
		}
		r.scenario.Clusters = append(r.scenario.Clusters, lang.Site{Name: k.Name, Region: region})
		r.sites[k.Name] = &site{objects: r.Reader}
	}
	r.scenario.Here = r.scenario.ClusterOr("")
}

// readAllRuns reads what runs in each cluster.
func (r *reader) readAllRuns(root *source.Node) {
	r.eachCluster(root, func(own *source.Node) {
		runs := root.Get("runs")
		if r.scenario.KeepsTemplates() {
			runs = own.Get("runs")
		} else if own != nil {
			runs = r.inherited(runs, own)
		}
		if more := own.Get("runs"); more != nil {
			runs = variants.Merged("runs", runs, more)
		}
		r.inside(r.scenario.Here, func() { r.readRuns(r.withOperated(runs)) })
		r.shippedRuns()
		r.annotatedRuns()
		r.known.kro = r.scenario.KroIfUsed()
		r.known.runs = r.scenario.Runs
	})
}

// inherited returns the entries of the top-level runs that apply to a cluster, or nil. One whose set only other clusters have does not.
func (r *reader) inherited(runs, own *source.Node) *source.Node {
	if !r.inherits(own) {
		return nil
	}
	if runs == nil || runs.Kind != source.Mapping {
		return runs
	}
	for _, k := range runs.Keys {
		if !r.known.has(k.Name) && r.elsewhere(k.Name) {
			runs = runs.Without(k.Name)
		}
	}
	if len(runs.Keys) == 0 {
		return nil
	}
	return runs
}

// has reports whether the cluster has what a key of runs names.
func (k *names) has(key string) bool {
	name, deployment := strings.CutPrefix(key, lang.DeploymentRuns)
	return deployment && k.templateOf("Deployment", name) != nil || k.homed[key] != nil || k.sets[key] != nil
}

// elsewhere reports whether another cluster has what a key of runs names.
func (r *reader) elsewhere(key string) bool {
	return slices.ContainsFunc(r.scenario.Clusters, func(c lang.Site) bool { return c.Name != r.scenario.Here && r.sites[c.Name].known.has(key) })
}

// withoutRepeats drops warnings that several clusters have about the same manifest.
func withoutRepeats(all []source.Problem) []source.Problem {
	seen := map[source.Problem]bool{}
	return slices.DeleteFunc(all, func(p source.Problem) bool {
		was := seen[p]
		seen[p] = true
		return was
	})
}
