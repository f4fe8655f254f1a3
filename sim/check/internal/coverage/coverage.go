// Package coverage completes an inventory with the databases that sim check recognises outside StatefulSets.
// These hold data even if they have no persistent volume.
package coverage

import (
	"encoding/json"
	"slices"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/view/inventory"
)

// WithDatabases returns the inventory of some manifests, with the workloads marked that run a database.
func WithDatabases(l inventory.List, m *rules.Manifests) inventory.List {
	l = slices.Clone(l)
	for n, software := range m.DatabasesOutside() {
		at := slices.IndexFunc(l, func(e inventory.Entry) bool { return e.Node == n })
		if at >= 0 && l[at].Reason != inventory.Supporting {
			l[at].Reason, l[at].Software = inventory.DataOutsideSet, software
		}
	}
	return l
}

// OfObjects returns the inventory of manifests that have not been validated.
func OfObjects(objects ...*source.Node) inventory.List {
	l := inventory.OfObjects(objects...)
	if len(l.With(inventory.Stateless, inventory.DataOutsideSet)) == 0 {
		return l
	}
	var m rules.Manifests
	for _, e := range l {
		kind, known := kinds.For(e.Node.TextAt("apiVersion"), e.Object.Kind)
		if !known || !kind.InManifests() {
			continue
		}
		if object := kind.New(); json.Unmarshal(e.Node.AppendJSON(nil), object) == nil {
			object.SetNamespace(e.Object.Namespace)
			m.Objects = append(m.Objects, lang.NewManifest(object, e.Node))
		}
	}
	return WithDatabases(l, &m)
}
