package cluster

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/propagation"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// hub is the controller of KubeFed or Karmada with its way to the clusters. It implements propagation.Clusters.
type hub struct {
	*propagation.Hub
	in      *Cluster
	process string
}

// joined is a cluster's side of a hub.
type joined struct {
	propagation.Member
	hub     *hub
	writing bool // the hub is making the present change
}

func defineHubKind(n kinds.Names) *unstructured.Unstructured {
	if n.Group == kinds.KubeFedGroup {
		return openDefinition(n, "v1beta1")
	}
	return openDefinition(n, "v1alpha1")
}

// startHub starts the controller of the scenario's hub.
func startHub(c *Cluster, _ store.Kind) {
	s := c.Scenario
	h := &hub{in: c, process: strings.ToLower(string(s.Hub.Tool)) + "-controller-manager"}
	if s.Hub.Tool == "" || s.Hub.Cluster != c.ClusterName || c.component(h.process) != nil {
		return
	}
	h.Hub = propagation.NewHub(s.Hub.Tool, s.Members(), h)
	for _, m := range s.Members() {
		c.Sibling(m.Name).joined = &joined{Member: propagation.Member{IsHub: m.Name == c.ClusterName}, hub: h}
	}
	c.StartOperator(h.process, func() Reconciler { return h.Hub }) // what it remembers is in the API server, and outlives a restart
}

// keepTemplates takes from Karmada's hub the controllers that would make pods or volumes. Its kube-controller-manager runs without them
// (karmada artifacts/deploy/kube-controller-manager.yaml).
func (c *Cluster) keepTemplates() {
	for _, p := range c.Components {
		p.Controllers = slices.DeleteFunc(p.Controllers, func(one *Controller) bool {
			return !slices.Contains([]string{"garbage-collector", "namespace-controller"}, one.Name)
		})
	}
}

// Send carries a delivery to the API server of a cluster, and the answer back.
func (h *hub) Send(cluster string, d propagation.Delivery) {
	to := h.in.Sibling(cluster)
	to.call(h.in.controlPlane, "propagate", func(api *store.Client) {
		for _, item := range d.Items {
			to.assumeNamespace(item.Key.Namespace, d)
		}
		to.joined.writing = true
		receipt, answers := to.joined.Apply(d, api)
		if to.joined.writing = false; answers {
			h.from(to, "propagate answer", func() bool { return h.Hear(cluster, receipt, to.Time()) })
		}
	})
}

// from carries a message to the hub. hear reports whether that has to reconcile.
func (h *hub) from(c *Cluster, kind string, hear func() bool) {
	c.send(c.controlPlane, h.in.controlPlane, kind, func() {
		if !h.in.down(h.process) && hear() {
			h.in.wake(h.process, propagation.Key)
		}
	})
}

func (h *hub) Ready(cluster string, is bool) {
	tool := string(h.in.Scenario.Hub.Tool)
	e := trace.Event{Verb: trace.VerbReach, Kind: trace.KindOtherCluster, Name: cluster, Reason: trace.ReasonClusterNotReady, Level: trace.Headline,
		Detail: "it does not answer " + tool + ", so it keeps what it has and gets no changes"}
	if is {
		e.Reason, e.Detail = trace.ReasonClusterReady, "it answers "+tool+" again, and gets the changes that it has missed"
	}
	h.in.Tell(e)
}

// tellHub reports a change of a copy, which the hub watches.
func (c *Cluster) tellHub(change store.Change, cause int) {
	if j := c.joined; j != nil && !j.writing && j.Has(change.Key()) {
		c.Because(cause, j.hub.process, func() {
			j.hub.from(c, "watch", func() bool { j.hub.Drifted(c.ClusterName); return true })
		})
	}
}

// assumeNamespace adds the namespace of a copy unless the delivery has it. Karmada copies namespaces by itself, and for KubeFed see
// federation.Hub.withinNamespace.
func (c *Cluster) assumeNamespace(name string, d propagation.Delivery) {
	key := store.Key{Kind: store.Namespace, Name: name}
	if _, there := c.Store.View().Object(key); name != "" && !there && !slices.ContainsFunc(d.Items, func(i propagation.Item) bool { return i.Key == key }) {
		namespace := store.Namespace.New()
		namespace.SetName(name)
		_ = c.Create(namespace) // if it is refused, so is the copy, and the hub reports that
	}
}
