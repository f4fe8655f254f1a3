package why

import (
	"cmp"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/network"
	"statefulsim/sim/why/internal/stuck"
)

// search is what stays the same while the rules are applied to one instant.
type search struct {
	snapshot *stuck.Snapshot
	asked    []string     // the objects that the user has named
	bugs     *defect.List // see Finder
}

// rule is a line of the table rules. It enters its findings in the list, which the rules' own functions never get.
type rule func(search, *stuck.List)

// alone is a rule that needs only the snapshot.
func alone(find func(*stuck.Snapshot) []Finding) rule {
	return func(in search, list *stuck.List) {
		in.isolate(find, func() { list.Add(find(in.snapshot)...) })
	}
}

// after is a rule that also reads the findings of the rules before it.
func after(find func(*stuck.Snapshot, stuck.Earlier) []Finding) rule {
	return func(in search, list *stuck.List) {
		in.isolate(find, func() { list.Add(find(in.snapshot, list.Earlier)...) })
	}
}

// pass is a rule that gets a copy of the findings so far, and returns those that replace them.
func pass(revise func(*stuck.Snapshot, []Finding) []Finding) rule {
	return func(in search, list *stuck.List) {
		in.isolate(revise, func() { *list = *stuck.NewList(revise(in.snapshot, list.Findings())...) })
	}
}

// isolate confines a bug to one rule. The name of the rule's function is the item in the list of bugs.
func (in search) isolate(function any, apply func()) {
	if in.bugs == nil {
		apply()
		return
	}
	name := runtime.FuncForPC(reflect.ValueOf(function).Pointer()).Name() // ends like "storage.NoVolume"
	in.bugs.Do("rule "+strings.TrimPrefix(path.Ext(name), "."), apply)
}

// find applies the rules to one instant of one cluster.
func (d Finder) find(rec *record.Recording, at, patience time.Duration, asked []string) []Finding {
	findAt := func(other time.Duration) []Finding { return d.find(rec, other, patience, asked) }
	s := stuck.Search{Patience: patience, FindAt: findAt}.At(rec, at)
	switch {
	case s == nil:
		return nil
	case rec.Scenario.KeepsTemplates(): // its StatefulSets have no pods
		return network.Unplaced(s)
	case len(s.Blackouts(s.Here())) > 0: // its objects are only what its API server knew last
		return network.LostCluster(s)
	}
	list := stuck.NewList()
	for _, apply := range rules {
		apply(search{snapshot: s, asked: asked, bugs: d.Bugs}, list)
	}
	found := list.Findings()
	for i := range found {
		f := &found[i]
		f.Context = rec.Scenario.CommandContext()
		for j := range f.Cure { // also those that were added after Complete
			stuck.Address(s, f, &f.Cure[j])
		}
	}
	slices.SortStableFunc(found, func(a, b Finding) int { return cmp.Compare(b.Urgency(), a.Urgency()) })
	return found
}
