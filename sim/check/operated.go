package check

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
)

// This file has what is different for a set that stands for the resource of a real operator.

// resources returns the databases of those resources.
func (b *baseScenario) resources() (all []*operated.Database) {
	for i := range b.Sets {
		if d := b.Sets[i].Operated(); d != nil && !slices.Contains(all, d) {
			all = append(all, d)
		}
	}
	return all
}

// assumeResources says on the card what a scenario says in a warning.
func (b *baseScenario) assumeResources() {
	for _, d := range b.resources() {
		b.warnings = slices.DeleteFunc(b.warnings, func(w scenarios.Problem) bool { return w.What == d.Summary() })
		b.assume("%s; the drills update and restart %s as that operator would, and the operator's own pod survives them all", d.Summary(), words.Plural(len(d.Members), "it", "them"))
		for _, clause := range d.Assumed {
			if !slices.Contains(b.assumed, clause) {
				b.assume("%s", clause)
			}
		}
	}
	for i := range b.Sets {
		if s := &b.Sets[i]; s.Operated() != nil {
			s.Saved = b.savedBeside(s)
		}
	}
}

// operatedRuns returns what an operator's set runs.
func (b *baseScenario) operatedRuns(s *rules.Set) string {
	runs := s.Operated().In(s.Name).Runs
	if !rules.ProcessOf(runs).Is().Divides {
		return runs
	}
	data, ingest := b.Load(s)
	return runs + ",data=" + data + ",ingest=" + ingest
}

// reread gives the sets of operators what their changed resources run, unless the user has said something else of them.
func (b *baseScenario) reread(before *baseScenario) {
	for i := range b.Sets {
		if s, was := &b.Sets[i], &before.Sets[i]; s.Operated() != nil && was.Runs == before.operatedRuns(was) {
			s.Runs = b.operatedRuns(s)
			b.runs = b.chosenProcesses()
		}
	}
}

// unsaid takes away the processes that a scenario has from the resources alone: those of sets that stand by, or that the user calls plain.
func (b *baseScenario) unsaid(s *scenarios.Scenario) {
	for set := range s.Runs {
		if !slices.ContainsFunc(b.runs, func(p process) bool { return p.set == set }) {
			delete(s.Runs, set)
		}
	}
}

// unmade returns why the resources in the manifests gave no set, if they say that.
func (b *baseScenario) unmade() (all scenarios.Problems) {
	for _, w := range b.warnings {
		if w.Unsimulated {
			all = append(all, w)
		}
	}
	return all
}

// unused reports whether an operator's Service gets no client: one for the members, if there is another for clients, or one for a single replica.
// That is down whenever the replica is, which would hide how the database fares.
func (b *baseScenario) unused(m scenarios.Manifest) bool {
	d, service := m.MadeFor, m.Object.(*corev1.Service)
	switch {
	case d == nil:
		s := b.shippedSet(m)
		return s != nil && s.Replicas == 2 && service.Spec.Selector["role"] == rules.Replica
	case service.Spec.ClusterIP == corev1.ClusterIPNone:
		return slices.ContainsFunc(d.Objects, func(o operated.Object) bool {
			other, is := o.(*corev1.Service)
			return is && other.Spec.ClusterIP != corev1.ClusterIPNone
		})
	}
	return service.Spec.Selector["role"] == rules.Replica && identity.Replicas(d.Members[0].Set) == 2
}

// looksUp reports whether the simulated replicas of an operator's set hold up writes without DNS. Real ones keep their connections.
func looksUp(s *rules.Set) bool {
	return s.Operated() != nil && strings.Contains(s.Runs, ",replication=")
}

// savedBeside reports whether anything but its operator may back up a set.
func (b *baseScenario) savedBeside(s *rules.Set) bool {
	return b.scheduleOf(s) != nil || b.elsewhere(s) != "" || slices.ContainsFunc(b.dumps(), func(d dump) bool { return d.copies(b, s) })
}

// operatedCopy says what the operator does for the data of a set. is is false if it does nothing, and something else may.
func operatedCopy(s *rules.Set) (c Copy, is bool) {
	d := s.Operated()
	if d == nil || d.Backup.By == "" && s.Saved {
		return c, false
	}
	return Copy{Set: trace.Name(s.Namespace, s.Name), By: d.Backup.By, Says: d.Backup.Says}, true
}

// operatorWait is how long an operator may take to see the rollback in a drill.
func (b *baseScenario) operatorWait(d *Drill) (longest time.Duration) {
	for _, database := range b.resources() {
		if o := lang.DefaultOperator(database.Operator.Preset()); o.WaitsForPod && d.ID == "bad-update" {
			longest = max(longest, o.StepTimeout)
		}
	}
	return longest
}

// shrinks reports whether the drill scale applies to a set.
func shrinks(s *rules.Set) bool { return s.Operated() == nil || s.Operated().In(s.Name).Shrinks }

// lacks says why a drill hits nothing.
func (b *baseScenario) lacks(d *Drill) string {
	switch {
	case d.ID == "scale" && slices.ContainsFunc(b.Sets, func(s rules.Set) bool { return s.Replicas > 1 && !shrinks(&s) }):
		return "the operator does not simply remove a member when it is asked for one fewer"
	case d.ID == restoring && b.resources() != nil:
		return "sim does not restore the database of an operator"
	}
	return d.lacks
}

// heedOperators takes out the fixes that an operator would undo, or whose objects it does not have, and calls claims by their real names.
func (b *baseScenario) heedOperators(stuck *Stuck) {
	set := b.setOf(stuck.Object)
	for _, d := range b.resources() {
		own := set != nil && set.Operated() == d
		created := func(c Cure) bool {
			return slices.ContainsFunc(d.Objects, func(o operated.Object) bool { return c.names(o.GetName()) })
		}
		stuck.drop(func(c Cure) bool { return c.does(edits) && (own || created(c)) })
		if own && d.Operator.OwnsPods && stuck.Object == "StatefulSet "+trace.Name(set.Namespace, set.Name) {
			stuck.Resource = d.String()
		}
		if own && stuck.Symptom == why.NotReady && d.Operator.KeepsOut != "" {
			stuck.Cures = []Cure{manual(d.Operator.KeepsOut)}
		}
		for _, m := range d.Members {
			simulated, actual := m.Prefix+m.Set.Name+"-", m.Set.Name+"-"
			for _, rule := range []*string{&stuck.Rule, &stuck.Untimed.Rule} {
				*rule = strings.ReplaceAll(*rule, simulated, actual)
			}
			stuck.each(func(c *Cure) { c.renames = append(c.renames, simulated, actual) })
		}
	}
}
