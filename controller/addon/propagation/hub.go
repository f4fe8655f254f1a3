// Package propagation copies objects from a hub to clusters, as KubeFed's sync controller and Karmada's controllers do. Package federation decides
// what each cluster gets. Here a Hub sends that to a Member, whose answer becomes the status at the hub. The messages may be late or lost.
package propagation

import (
	"errors"
	"reflect"
	"slices"
	"time"

	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// A hub asks each cluster this often, and takes it for not ready after three missed answers (kubefed pkg/apis/core/v1beta1/defaults/defaults.go).
// The same is assumed for Karmada. What has failed is tried again with the next question.
const (
	period   = 10 * time.Second
	patience = 3 * period
)

// Key is the only key of a hub.
var Key = store.Key{Kind: store.Namespace, Name: "all"}

// Delivery is all that a cluster should have from the hub.
type Delivery struct {
	Serial   int // grows when the content changes
	Items    []Item
	Orphaned []store.Key // copies that stay, although the hub no longer has their source
}

// Item is one object of a delivery.
type Item struct {
	Key                   store.Key
	Object                *federation.Object // nil: the cluster keeps what it has
	By                    federation.Tool
	Adopts, KeepsReplicas bool
}

// Clusters are the clusters as the hub reaches them.
type Clusters interface {
	Send(cluster string, d Delivery)
	// Ready is called when a cluster has stopped answering, or answers again.
	Ready(cluster string, is bool)
}

// remote is what the hub knows of a cluster.
type remote struct {
	name        string
	sent        Delivery
	asked       time.Time
	answer      Receipt
	answered    time.Time
	due, silent bool
}

// Hub is the controller at the hub.
type Hub struct {
	clusters Clusters
	members  []federation.Cluster
	remotes  []*remote
	karmada  bool // every object of the hub may be a template

	plans    []federation.Plan
	orphaned []store.Key
	told     map[string]string // the latest Warning about each object and cluster
	stale    bool              // the plans have to be made again
}

// NewHub returns the controller of a hub for these clusters.
func NewHub(tool federation.Tool, members []federation.Cluster, clusters Clusters) *Hub {
	h := &Hub{clusters: clusters, members: members, karmada: tool == federation.Karmada, told: map[string]string{}, stale: true}
	for _, m := range members {
		h.remotes = append(h.remotes, &remote{name: m.Name})
	}
	return h
}

// ToolOf returns the tool that acts on a kind, or "".
func ToolOf(kind store.Kind) federation.Tool {
	if kind.Registered() {
		return ""
	}
	return federation.ToolOf(kind.GroupVersion().Group+"/", kind.String())
}

// reads reports whether objects of a kind can affect the plans.
func (h *Hub) reads(kind store.Kind) bool {
	return ToolOf(kind) != "" || h.karmada && (kind.InManifests() || !kind.Registered() && kind != kinds.Definitions)
}

// Keys returns Key for a change that can affect the plans.
func (h *Hub) Keys(change store.Change, _ *store.View) []store.Key {
	if !h.reads(change.Kind) {
		return nil
	}
	h.stale = true
	return []store.Key{Key}
}

func (h *Hub) remote(cluster string) *remote {
	return h.remotes[slices.IndexFunc(h.remotes, func(r *remote) bool { return r.name == cluster })]
}

// Drifted tells the hub that a copy has changed in a cluster. A reconcile has to follow.
func (h *Hub) Drifted(cluster string) { h.remote(cluster).due = true }

// Hear takes the answer of a cluster, and reports whether a reconcile is needed.
func (h *Hub) Hear(cluster string, answer Receipt, now time.Time) bool {
	r := h.remote(cluster)
	if answer.Serial < r.answer.Serial {
		return false
	}
	news := r.silent || !reflect.DeepEqual(r.answer, answer)
	if r.silent {
		h.clusters.Ready(cluster, true)
	}
	r.answer, r.answered, r.silent = answer, now, false
	return news
}

// Reconcile sends each cluster what it should have, and writes the status of the hub's objects.
func (h *Hub) Reconcile(_ store.Key, cache *store.View, api *store.Client) (time.Duration, error) {
	if api.Down != nil {
		return period, nil
	}
	if h.stale {
		h.plan(cache)
	}
	next := period
	for _, r := range h.remotes {
		if api.Now.Sub(r.asked) > 2*period { // the hub itself was down, and has asked nothing
			r.answered = api.Now
		}
		if !r.silent && api.Now.Sub(r.answered) >= patience {
			r.silent = true
			h.clusters.Ready(r.name, false)
		}
		if r.due || api.Now.Sub(r.asked) >= period {
			r.due, r.asked = false, api.Now
			h.clusters.Send(r.name, r.sent)
		}
		next = min(next, r.asked.Add(period).Sub(api.Now))
	}
	errs := []error{h.finalize(api)}
	for i := range h.plans {
		errs = append(errs, h.report(&h.plans[i], api))
	}
	return next, errors.Join(errs...)
}

// plan makes the plans and the deliveries.
func (h *Hub) plan(view *store.View) {
	hub := federation.Hub{Clusters: h.members, Before: h.plans}
	leaving := map[store.Key]bool{}
	for _, kind := range slices.Concat(kinds.All(), kinds.Others()) {
		if !h.reads(kind) {
			continue
		}
		for o := range view.Objects(kind) {
			if leaving[store.KeyOf(o)] = o.GetDeletionTimestamp() != nil; !leaving[store.KeyOf(o)] {
				hub.Objects = append(hub.Objects, federation.From(o))
			}
		}
	}
	h.plans, h.stale = hub.Plans(), false
	for _, was := range hub.Before {
		if gone, there := leaving[store.KeyOf(was.Source)]; was.Orphans && (gone || !there) {
			h.orphaned = append(h.orphaned, copyKey(&was))
		}
	}
	h.orphaned = slices.DeleteFunc(h.orphaned, func(key store.Key) bool {
		return slices.ContainsFunc(h.plans, func(p federation.Plan) bool { return copyKey(&p) == key })
	})
	for _, r := range h.remotes {
		if d := h.delivery(r); !reflect.DeepEqual(d, r.sent) {
			d.Serial++
			r.sent, r.due = d, true
		}
	}
}

func (h *Hub) delivery(r *remote) Delivery {
	d := Delivery{Serial: r.sent.Serial, Orphaned: slices.Clone(h.orphaned)}
	for i := range h.plans {
		p := &h.plans[i]
		item := Item{Key: copyKey(p), By: p.By, Adopts: p.Adopts, KeepsReplicas: p.KeepsReplicas}
		switch c := p.In(r.name); {
		case c == nil && p.Err == nil:
			continue
		case c != nil && c.Err == nil && !c.Held:
			item.Object = c.Object
		}
		d.Items = append(d.Items, item)
	}
	slices.SortStableFunc(d.Items, func(a, b Item) int { return int(min(a.Key.Kind, kinds.Count)) - int(min(b.Key.Kind, kinds.Count)) }) // a namespace before its content
	return d
}

// copyKey returns the key that the copies of a plan have.
func copyKey(p *federation.Plan) store.Key { return store.KeyOf(p.Name()) }
