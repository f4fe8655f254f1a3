// Package bugs has deliberate bugs for the simulator. They test that the invariants and the search would find real
// ones.
package bugs

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
)

// Bug is a deliberate bug in the simulator. It tests that the invariants and the search would find a real one.
type Bug struct {
	Name     string // in lower case with hyphens
	Doc      string // a description, in a full sentence
	CaughtBy string // the invariant that it usually breaks first

	plant func(*cluster.Cluster)
}

// Ground returns the name of the scenario in which a search finds the bug.
func (b Bug) Ground() string {
	for _, kind := range cluster.Databases {
		if slices.ContainsFunc(kind.Bugs, func(own workload.Bug) bool { return own.Name == b.Name }) {
			return "search-" + b.software(kind.Name)
		}
	}
	return "search-ground"
}

// software returns the kind of the bug or, since the presets of a database in parts run different protocols, the preset
// with which its name begins.
func (b Bug) software(kind string) string {
	for _, preset := range lang.PresetsOf(kind) {
		if process := lang.DefaultProcess(preset); process.Is().Divides && strings.HasPrefix(b.Name, preset+"-") {
			return preset
		}
	}
	return kind
}

// All lists the deliberate bugs, sorted by name.
func All() []Bug { return bugs }

// Named returns the deliberate bug of this name. The error suggests similar names.
func Named(name string) (Bug, error) {
	var names []string
	for _, b := range bugs {
		if b.Name == name {
			return b, nil
		}
		names = append(names, b.Name)
	}
	return Bug{}, fmt.Errorf("there is no deliberate bug %s: %s", words.Quoted(name), words.DidYouMean(name, names))
}

// Planter returns a function that adds a bug to a new cluster. The name "" means no bug.
func Planter(name string) (func(*cluster.Cluster), error) {
	if name == "" {
		return func(*cluster.Cluster) {}, nil
	}
	b, err := Named(name)
	return b.plant, err
}

var bugs = sorted(slices.Concat(controllerBugs, kubeletBugs, storageBugs, raftBugs, networkBugs, watchBugs,
	databaseBugs()))

// databaseBugs returns the bugs that the kinds of databases bring along.
func databaseBugs() (all []Bug) {
	for _, kind := range cluster.Databases {
		for _, b := range kind.Bugs {
			all = append(all, Bug{b.Name, b.Doc, b.CaughtBy, func(c *cluster.Cluster) { c.Bugs.Database = b.Name }})
		}
	}
	return all
}

func sorted(all []Bug) []Bug {
	slices.SortFunc(all, func(a, b Bug) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// wrap wraps the reconciler of a control plane component, also after its restarts.
func wrap(c *cluster.Cluster, name string, around func(*cluster.Controller, cluster.Reconciler) cluster.Reconciler) {
	for _, i := range c.Components {
		for _, controller := range i.Controllers {
			if controller.Name == name {
				fresh := controller.Fresh
				controller.Fresh = func() cluster.Reconciler { return around(controller, fresh()) }
				controller.Use(around(controller, controller.Reconciler))
			}
		}
	}
}
