package upgrade

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// Pool is the nodes that are upgraded together.
type Pool struct {
	Name     string
	Selector string         // of its nodes
	Nodes    []*corev1.Node // by name
}

// workers selects the nodes that do not run the control plane, which kubeadm upgrades in another way.
const workers = "!node-role.kubernetes.io/control-plane"

// FindPool returns the pool with a name, or the nodes of a label selector. For "" it returns the only pool, or the workers if there is none.
func FindPool(d *lang.Dump, name string) (*Pool, error) {
	pools := map[string]string{}
	for node := range lang.Dumped[*corev1.Node](d) {
		if key := poolLabel(node); key != "" && pools[node.Labels[key]] == "" {
			pools[node.Labels[key]] = key + "=" + node.Labels[key]
		}
	}
	names := slices.Sorted(maps.Keys(pools))
	switch {
	case pools[name] != "":
		return selected(d, name, pools[name])
	case strings.ContainsAny(name, "=!(/"):
		return selected(d, name, name)
	case len(names) == 0 && (name == "" || name == "workers"):
		return selected(d, "workers", workers)
	case len(names) == 0:
		return nil, fmt.Errorf("no node of %s has a label that names its pool: use a label selector, such as disk=ssd, or workers", d.Name)
	case name != "":
		return nil, fmt.Errorf("%s has no pool %q: name %s, or use a label selector", d.Name, name, words.OneOf(names))
	case len(names) > 1:
		return nil, fmt.Errorf("which pool of %s? Name %s, or use a label selector", d.Name, words.OneOf(names))
	}
	return selected(d, names[0], pools[names[0]])
}

// poolEnds are the ends of labels with which other tools and people name pools, such as karpenter.sh/nodepool.
var poolEnds = []string{"pool", "pool-name", "nodegroup", "nodegroup-name", "node-group", "instancegroup"}

// poolLabel returns the key of the label that names the pool of a node, or "".
func poolLabel(node *corev1.Node) string {
	if p := providerOf(node); p != nil && !p.inPlace() {
		return p.PoolLabel
	}
	for _, key := range slices.Sorted(maps.Keys(node.Labels)) {
		if node.Labels[key] != "" && slices.ContainsFunc(poolEnds, func(end string) bool { return strings.HasSuffix(key, end) }) {
			return key
		}
	}
	return ""
}

func selected(d *lang.Dump, name, text string) (*Pool, error) {
	selector, err := labels.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%q is not a label selector, such as disk=ssd: %w", text, err)
	}
	pool := &Pool{Name: name, Selector: text}
	for node := range lang.Dumped[*corev1.Node](d) {
		if selector.Matches(labels.Set(node.Labels)) {
			pool.Nodes = append(pool.Nodes, node)
		}
	}
	if len(pool.Nodes) == 0 {
		return nil, fmt.Errorf("no node of %s matches %s: see %s get nodes --show-labels", d.Name, text, cmdline.Program(d.CommandContext()))
	}
	slices.SortFunc(pool.Nodes, func(a, b *corev1.Node) int { return strings.Compare(a.Name, b.Name) })
	return pool, nil
}

// kubeadmMark is the annotation that kubeadm gives its nodes, up to 1.33.
const kubeadmMark = "kubeadm.alpha.kubernetes.io/cri-socket"

// providerOf returns who upgrades a node, or nil if the node does not tell. Its cloud alone does not: a machine on AWS may be Karpenter's.
func providerOf(node *corev1.Node) *Provider {
	scheme, _, _ := strings.Cut(node.Spec.ProviderID, "://")
	for _, p := range Providers {
		byHand := p.inPlace() && scheme == "" && node.Annotations[kubeadmMark] != ""
		if byHand || node.Labels[p.PoolLabel] != "" && (scheme == p.Scheme || scheme == "") {
			return p
		}
	}
	return nil
}

// Provider returns who upgrades the pool, or an error that asks.
func (p *Pool) Provider() (*Provider, error) {
	first := providerOf(p.Nodes[0])
	if first != nil && !slices.ContainsFunc(p.Nodes, func(n *corev1.Node) bool { return providerOf(n) != first }) {
		return first, nil
	}
	why := "Its nodes do not tell"
	scheme, _, _ := strings.Cut(p.Nodes[0].Spec.ProviderID, "://")
	if at := slices.IndexFunc(Providers, func(p *Provider) bool { return p.Scheme == scheme }); first == nil && scheme != "" && at >= 0 {
		why = fmt.Sprintf("Its nodes run on %s, but are in no pool of %s", scheme, Providers[at].Name)
	}
	return nil, errors.New("who upgrades " + p.Name + "? " + why + ". Add --provider kubeadm (in place), gke, eks or aks")
}

func (p *Pool) zones() (zones []string) {
	for _, n := range p.Nodes {
		zones = append(zones, zoneOf(n))
	}
	slices.Sort(zones)
	return slices.Compact(zones)
}

func zoneOf(n *corev1.Node) string { return n.Labels[corev1.LabelTopologyZone] }

func namesOf(nodes []*corev1.Node) (names []string) {
	for _, n := range nodes {
		names = append(names, n.Name)
	}
	return names
}
