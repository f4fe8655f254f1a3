package check

import (
	"context"
	"slices"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// withPods are the rules about data that a pod loses when it is replaced.
var withPods = []string{"no-data-volume", "data-beside", "data-on-node", "data-hidden", "stop-deletes-data", "start-deletes-data"}

// newPods finds the fields of a patch that replace pods, or change how many there are.
var newPods = lazy.Regexp(`(?m)^  (?:template|replicas):`)

// workload is the object whose pods the advice is about. That of advice about a volume or a Service is its set.
func (a *Advice) workload() string {
	if d := a.tip.Set.Operated(); d != nil && a.tip.OfResource {
		return d.String()
	}
	if template, _ := scaled(a.tip.In.Object); template != nil || a.Rule == "data-beside" || a.tip.Alone() {
		return a.Object
	}
	return "StatefulSet " + trace.Name(a.tip.Set.Namespace, a.tip.Set.Name)
}

// endangered is the must that has to be followed before a change, because the pods that the change replaces lose their data; nil if there is none. A must whose
// change is made says itself how to save the data.
func (is *state) endangered(c *Change) *Advice {
	for i := range is.card.Advice {
		a := &is.card.Advice[i]
		made := slices.ContainsFunc(is.changes, func(other *Change) bool { return other.Rule == a.Rule && other.Object == a.Object })
		if a.open() && slices.Contains(withPods, a.Rule) && !made && (newPods.MatchString(c.Patch) || c.advice.tip.OfResource && !rules.IsObject(c.advice.tip.YAML)) && a.workload() == c.advice.workload() {
			return a
		}
	}
	return nil
}

// spare takes back the changes that would cost data when they are applied. Sets that do not start have none.
func (s *Search) spare(ctx context.Context, first, all state) (state, error) {
	if !first.card.started() {
		return all, nil
	}
	var safe []*Change
	for _, c := range all.changes {
		if must := all.endangered(c); must != nil {
			s.left = append(s.left, c.advice.leftOut("do "+must.Rule+" first: until then, any pod that is replaced can lose its data"))
			continue
		}
		safe = append(safe, c)
	}
	if len(safe) == len(all.changes) {
		return all, nil
	}
	return s.follow(ctx, first, safe)
}

// inTurn says which changes have to wait until saved data is loaded again: each asks for something of the server that has the data.
func (f *Fix) inTurn() (all []string) {
	for i := range f.Changes {
		empties := &f.Changes[i]
		var waiting []string
		for j := range f.Changes {
			if c := &f.Changes[j]; i != j && empties.advice.saving != "" && c.Object == empties.Object && c.Heed != "" && c.advice.tip.Rule.Loses {
				waiting = append(waiting, c.Rule)
			}
		}
		if waiting != nil {
			all = append(all, "if "+empties.Object+" is already running, apply "+empties.Rule+" on its own and load the saved data. Only then continue with "+words.And(waiting))
		}
	}
	return all
}
