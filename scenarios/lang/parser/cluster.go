package parser

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

func (r *reader) readCluster(n *source.Node) {
	if n == nil {
		n = &source.Node{Place: source.Place{In: r.text}, Kind: source.Mapping}
	}
	if !r.fits(n, &lang.ClusterForm) {
		return
	}
	r.scenario.Cluster.DNS = r.readDNS(n.Get("dns"))
	size := r.machine(n.Get("node"), lang.DefaultNode, &lang.MachineForm)
	if n.Get("nodes") == nil || n.Get("zones") != nil || n.Get("nodesPerZone") != nil {
		r.readZones(n, size)
	}
	for _, item := range r.List(n.Get("nodes"), "nodes") {
		if node := r.machine(item, size, &lang.NodeForm); r.Required(item, "a node", "name", "name: node-a") != nil {
			node.Name = r.nodeName(item.Get("name"))
			r.addNode(item, node)
		}
	}
}

// nodeName returns the name of a node. It may have dots, as those that clouds give their machines.
func (r *reader) nodeName(n *source.Node) string {
	name := r.Text(n)
	if !lang.ObjectName.MatchString(name) {
		r.Wrong(n, words.Quoted(name)+" is not a valid name for a node", "use lower-case letters, digits, '-' and '.'")
		return ""
	}
	return name
}

func (r *reader) readDNS(n *source.Node) lang.DNS {
	dns := lang.DefaultDNS
	if n == nil || !r.fits(n, &lang.DNSForm) {
		return dns
	}
	lang.ReadOptions(&r.Decoder, n, lang.DNSOptions, &dns)
	return dns
}

// readZones creates the same number of equal nodes in each zone.
func (r *reader) readZones(n *source.Node, size lang.Node) {
	zones, each := lang.DefaultZones, int64(1)
	if given := n.Get("zones"); given != nil {
		zones = nil
		for _, z := range r.List(given, "zones") {
			zones = append(zones, r.Name(z, "a zone"))
		}
	}
	if given := n.Get("nodesPerZone"); given != nil {
		each = r.Int(given, 1, lang.MaxClusterNodes)
	}
	if int64(len(zones))*each > lang.MaxClusterNodes {
		r.Wrong(n, fmt.Sprintf("the cluster has more than %d nodes", lang.MaxClusterNodes), "")
		return
	}
	for _, zone := range zones {
		for i := int64(1); i <= each; i++ {
			node := size
			node.Zone, node.Name = zone, lang.NodeName(zone, int(i), int(each))
			r.addNode(n, node)
		}
	}
}

func (r *reader) addNode(n *source.Node, made lang.Node) {
	same := func(other lang.Node) bool { return other.Name == made.Name }
	if slices.ContainsFunc(r.scenario.Cluster.Nodes, same) {
		r.Wrong(n, "two nodes are named "+words.Quoted(made.Name), "give each a different name")
		return
	}
	if len(r.scenario.Cluster.Nodes) == lang.MaxClusterNodes {
		r.Wrong(n, fmt.Sprintf("the cluster has more than %d nodes", lang.MaxClusterNodes), "")
		return
	}
	r.scenario.Cluster.Nodes = append(r.scenario.Cluster.Nodes, made)
}

// machine reads the size, labels and taints of a node. otherwise has the defaults.
func (r *reader) machine(n *source.Node, otherwise lang.Node, of *lang.Form) lang.Node {
	made := otherwise
	if !r.fits(n, of) {
		return made
	}
	if v := n.Get("zone"); v != nil {
		made.Zone = r.Name(v, "a zone")
	}
	made.ForgetShutdown(n)
	lang.ReadOptions(&r.Decoder, n, lang.NodeOptions, &made)
	if problem, cure := made.ShutdownProblem(); problem != "" {
		r.Wrong(n, problem, cure)
	}
	if v := n.Get("labels"); v != nil {
		made.Labels = r.Labels(v)
	}
	for _, v := range r.List(n.Get("taints"), "taints") {
		made.Taints = append(made.Taints, r.taint(v))
	}
	return made
}

func (r *reader) taint(n *source.Node) string {
	if !lang.IsTaint(r.Text(n)) {
		r.Wrong(n, words.Quoted(n.Text)+" is not a taint", "key=value:NoSchedule, with PreferNoSchedule or NoExecute as the other effects")
	}
	return n.Text
}

func (r *reader) readKubernetes(n *source.Node) {
	if n == nil {
		return
	}
	k := &r.scenario.Kubernetes
	if n.Kind != source.Mapping {
		k.Version = r.version(n)
		return
	}
	if !r.fits(n, &lang.KubernetesForm) {
		return
	}
	if v := n.Get("version"); v != nil {
		k.Version = r.version(v)
	}
	if v := n.Get("gates"); v != nil && v.Kind != source.Mapping {
		r.Wrong(v, "the feature gates are not a mapping", "gates: {MaxUnavailableStatefulSet: false}")
	} else if v != nil {
		k.Gates = r.gates(v, k.Number())
	}
}

func (r *reader) version(n *source.Node) string {
	version := strings.TrimPrefix(r.Text(n), "v")
	if !slices.Contains(lang.Versions, version) {
		r.Wrong(n, "Kubernetes "+words.Quoted(version)+" is not simulated", "use one of "+strings.Join(lang.Versions, ", "))
		return ""
	}
	return version
}

// gates reads feature gates by name. The version must have each of them.
func (r *reader) gates(n *source.Node, version string) map[string]bool {
	set := make(map[string]bool, len(n.Keys))
	var names []string
	for _, g := range lang.Gates {
		names = append(names, g.Name)
	}
	for i, key := range n.Keys {
		at := slices.Index(names, key.Name)
		if at < 0 {
			r.WrongKey(key, words.Quoted(key.Name)+" is not a simulated feature gate", words.Suggest(key.Name, names))
			continue
		}
		if !lang.Gates[at].In(version) {
			r.WrongKey(key, "Kubernetes "+version+" has no feature gate "+key.Name, "use a newer version")
			continue
		}
		set[key.Name] = r.Bool(n.Values[i])
	}
	return set
}
