// Package clusterset exports Services to other clusters and imports theirs, as the Multi-Cluster Services API says (KEP-1645). Each cluster has
// a controller of its own, which sends the others what it exports. The KEP leaves that to the implementation.
package clusterset

import (
	"maps"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/endpoints"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// The KEP recommends a lease for each cluster and names no times ("Endpoint TTL"). These are assumed, after those of a node's lease.
const (
	Renewal       = 10 * time.Second
	LeaseDuration = 40 * time.Second
)

// Name is the name of the controller.
const Name = "mcs-controller"

// Key is its only key.
var Key = store.Key{Kind: serviceImport, Name: "all"}

var serviceExport, serviceImport = kinds.ServiceExports.Of(), kinds.ServiceImports.Of()

// Offer is all that a cluster exports. Receiving one renews the lease of that cluster.
type Offer struct {
	Cluster string
	Sent    time.Time
	Exports []Export
}

// Export is a Service with a valid ServiceExport.
type Export struct {
	Cluster string
	Since   time.Time // when the ServiceExport was created
	Service *corev1.Service
	Slices  []*discoveryv1.EndpointSlice
}

// Peers are the other clusters.
type Peers interface {
	Send(Offer)
	// Lease is called when the lease of a cluster that exports something has ended, or is renewed after that.
	Lease(cluster string, held bool)
}

// lease is the latest offer of a cluster.
type lease struct {
	Offer
	until time.Time
	ended bool
}

// Controller is the controller of one cluster.
type Controller struct {
	peers Peers
	own   Offer
	heard map[string]*lease
	stale bool // the imports have to be written again
}

// New returns the controller of a cluster.
func New(cluster string, peers Peers) *Controller {
	return &Controller{peers: peers, own: Offer{Cluster: cluster}, heard: map[string]*lease{}}
}

// Hear takes the offer of another cluster. It reports whether a reconcile is needed.
func (c *Controller) Hear(o Offer, now time.Time) bool {
	was := c.heard[o.Cluster]
	if was != nil && !o.Sent.After(was.Sent) {
		return false // a later one has overtaken it
	}
	c.heard[o.Cluster] = &lease{Offer: o, until: now.Add(LeaseDuration)}
	if was != nil && was.ended && len(o.Exports) > 0 {
		c.peers.Lease(o.Cluster, true)
	}
	c.stale = c.stale || was == nil || was.ended || !reflect.DeepEqual(was.Exports, o.Exports)
	return c.stale
}

// Keys returns Key for a change of an export, of an import, of what belongs to either, or of a namespace.
func (c *Controller) Keys(change store.Change, cache *store.View) []store.Key {
	o := change.Object()
	name := o.GetName()
	switch change.Kind {
	case store.EndpointSlice:
		name = o.GetLabels()[discoveryv1.LabelServiceName]
		fallthrough
	case store.Service:
		if _, exported := cache.Object(store.Key{Kind: serviceExport, Namespace: o.GetNamespace(), Name: name}); !exported && o.GetLabels()[endpoints.LabelImport] == "" {
			return nil
		}
	case serviceExport, serviceImport, store.Namespace:
	default:
		return nil
	}
	c.stale = true
	return []store.Key{Key}
}

// Reconcile sends the cluster's offer if it has changed or its lease is due, ends the leases of silent clusters, and writes the imports.
func (c *Controller) Reconcile(_ store.Key, cache *store.View, api *store.Client) (time.Duration, error) {
	if api.Down != nil {
		return Renewal, nil // it cannot tell what its cluster has, so it lets its lease end
	}
	if now := c.exports(cache); !reflect.DeepEqual(now, c.own.Exports) || api.Now.Sub(c.own.Sent) >= Renewal {
		c.own.Exports, c.own.Sent = now, api.Now
		c.peers.Send(c.own)
	}
	next := c.own.Sent.Add(Renewal)
	all := slices.Clone(c.own.Exports)
	for _, name := range slices.Sorted(maps.Keys(c.heard)) {
		l := c.heard[name]
		if !l.ended && !api.Now.Before(l.until) {
			if l.ended, c.stale = true, true; len(l.Exports) > 0 {
				c.peers.Lease(name, false)
			}
		}
		if !l.ended && l.until.Before(next) {
			next = l.until
		}
		for _, e := range l.Exports {
			if l.ended {
				e.Slices = nil // the name and its address stay
			}
			all = append(all, e)
		}
	}
	if c.stale {
		if err := write(api, merge(all)); err != nil {
			return 0, err
		}
		c.stale = false
	}
	return next.Sub(api.Now), nil
}

// exports returns the valid exports of the cluster.
func (c *Controller) exports(view *store.View) (all []Export) {
	for export := range view.Objects(serviceExport) {
		if service, _ := exportable(view, export); service != nil {
			all = append(all, Export{c.own.Cluster, export.GetCreationTimestamp().Time, service, slices.Collect(store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID))})
		}
	}
	return all
}

// exportable returns the Service of a ServiceExport, or the condition that says why there is none.
func exportable(view *store.View, export store.Object) (*corev1.Service, verdict) {
	switch service, there := store.Get[*corev1.Service](view, export.GetNamespace(), export.GetName()); {
	case !there:
		return nil, verdict{"Valid", "False", "NoService", "There is no Service of this name in the namespace."}
	case service.Spec.Type == corev1.ServiceTypeExternalName:
		return nil, verdict{"Valid", "False", "InvalidServiceType", "A Service of type ExternalName cannot be exported."}
	default:
		return service, verdict{"Valid", "True", "Valid", "The Service is exported."}
	}
}
