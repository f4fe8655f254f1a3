package cluster

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/clusterset"
	"statefulsim/controller/endpoints"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/sim/trace"
)

// openDefinition returns the definition of a kind whose controller checks the fields itself.
func openDefinition(n kinds.Names, version string, columns ...any) *unstructured.Unstructured {
	return store.NewDefinition(n, map[string]any{"name": version, "subresources": map[string]any{"status": map[string]any{}}, "additionalPrinterColumns": columns,
		"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}}})
}

// defineClusterSet defines ServiceExport or ServiceImport, with the columns of kubernetes-sigs/mcs-api.
func defineClusterSet(n kinds.Names) *unstructured.Unstructured {
	column := func(name, of, path string) any { return map[string]any{"name": name, "type": of, "jsonPath": path} }
	columns := []any{column("Age", "date", ".metadata.creationTimestamp")}
	if n.Kind == kinds.ServiceImports.Kind {
		columns = slices.Insert(columns, 0, column("Type", "string", ".spec.type"), column("IP", "string", ".spec.ips"))
	}
	return openDefinition(n, "v1alpha1", columns...)
}

// startClusterSet starts the controller for exported Services in all clusters, when the first one needs it.
func startClusterSet(c *Cluster, _ store.Kind) {
	if c.imports != nil || c.Scenario.KeepsTemplates() {
		return
	}
	c.imports = clusterset.New(cmp.Or(c.ClusterName, "local"), exporter{c})
	c.Install(kinds.ServiceExports.Of())
	c.Install(kinds.ServiceImports.Of())
	c.StartOperator(clusterset.Name, func() Reconciler { return c.imports }) // what it has heard is in its cluster's API server, and outlives a restart
	for _, other := range c.Siblings {
		other.Install(kinds.ServiceImports.Of())
	}
}

// exporter is the other clusters as the controller of one reaches them. It implements clusterset.Peers.
type exporter struct{ *Cluster }

func (c exporter) Send(o clusterset.Offer) {
	for _, to := range c.Siblings {
		if to.imports == nil {
			continue
		}
		c.send(c.controlPlane, to.controlPlane, "exports", func() {
			if !to.down(clusterset.Name) && to.imports.Hear(o, to.Time()) {
				to.wake(clusterset.Name, clusterset.Key)
			}
		})
	}
}

func (c exporter) Lease(cluster string, held bool) {
	e := trace.Event{Verb: trace.VerbReach, Kind: trace.KindOtherCluster, Name: cluster, Reason: trace.ReasonLeaseEnded, Level: trace.Headline,
		Detail: "its lease has ended, so its pods are removed from the names in clusterset.local"}
	if held {
		e.Reason, e.Detail = trace.ReasonLeaseRenewed, "its lease is renewed, so its pods are back in the names in clusterset.local"
	}
	c.Cause = c.Tell(e)
}

// down reports whether a process that talks to other clusters hears nothing from them.
func (c *Cluster) down(process string) bool { return c.Powerless() || c.ComponentOf(process).down }

// wake requests a reconcile of a process that has one controller, because of a message from another cluster.
func (c *Cluster) wake(process string, key store.Key) {
	c.ComponentOf(process).Controllers[0].Dirty(key, c.Latency("reconcile", process), c.Cause)
}

// exportedPort returns the port of an imported Service that its clients use: the one that they would use in a cluster that exports it. It returns
// nil for any other Service.
func (c *Cluster) exportedPort(derived *corev1.Service) *corev1.ServicePort {
	name := derived.Labels[endpoints.LabelImport]
	if name == "" {
		return nil
	}
	for _, from := range append([]*Cluster{c}, c.Siblings...) {
		if own, there := store.Get[*corev1.Service](from.Store.View(), derived.Namespace, name); there && len(own.Spec.Ports) > 0 {
			port := from.ClientPort(own)
			if at := slices.IndexFunc(derived.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name == port.Name }); at >= 0 {
				return &derived.Spec.Ports[at]
			}
		}
	}
	return nil
}
