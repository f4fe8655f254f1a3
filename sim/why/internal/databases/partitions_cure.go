package databases

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// regather adds why members are away, the cures that bring them back, and the remedies that the others name. It reports whether all that are away are on
// their way back.
func regather(s *Snapshot, earlier Earlier, d *parted, away []string, f *Finding) (coming bool) {
	coming, said := true, d.Worst() == story.Degraded
	cited := map[string]bool{}
	outvoted := func(g *membership.Group) bool { return g != nil && g.Needs > 0 && !g.Enough() }
	lacksVoters := slices.ContainsFunc(d.sets, func(set *appsv1.StatefulSet) bool { return outvoted(membership.GroupOf(s, set)) })
	for _, set := range d.sets {
		g, own := membership.GroupOf(s, set), needed(s, set, away)
		if g != nil && !g.Serves && own == nil && !said && outvoted(g) == lacksVoters { // controllers without a quorum explain the other sets
			own, said, f.Rule = g, true, f.Rule+" "+lack(s, g)
		}
		if own != nil {
			back := Finding{Forever: true}
			bringTogether(s, earlier, own, &back)
			borrow(s, earlier, d, own, &back)
			f.From, f.Cure, coming = append(f.From, back.From...), append(f.Cure, back.Cure...), coming && back.Hoped
			f.Needs(back.Files)
		}
		if g != nil {
			heedMembers(s, earlier, g, cited, f)
		}
	}
	return coming
}

// needed returns the members of a set as a group that needs all of them, up to the last one that is away with copies; nil if none is.
func needed(s *Snapshot, set *appsv1.StatefulSet, away []string) *membership.Group {
	last := -1
	for _, pod := range away {
		if _, ordinal := identity.OfName(pod); inSet(pod, set) {
			last = max(last, ordinal)
		}
	}
	if last < 0 {
		return nil
	}
	g := &membership.Group{Set: set, Runs: s.Rec.Scenario.Runs.Of(set)}
	for ordinal := identity.Start(set); ordinal <= last || identity.Wants(set, ordinal); ordinal++ {
		name := trace.Name(set.Namespace, identity.PodName(set, ordinal))
		if g.Voters = append(g.Voters, name); stuck.MemberIn(s.Frame, name) != nil {
			g.Live = append(g.Live, *stuck.MemberIn(s.Frame, name))
		}
	}
	g.Needs, g.Members = len(g.Voters), g.Live
	return g
}

// borrow puts the first cure of each missing member's pod in front, so that it is tried for the parts too: a pod that comes back empty does not help them.
func borrow(s *Snapshot, earlier Earlier, d *parted, g *membership.Group, f *Finding) {
	for i := range f.Cure {
		c := &f.Cure[i]
		if _, scales := c.Scaling(); scales && d.keeps(g.Set) {
			c.Note = "brings back " + words.And(g.Dismissed()) + " with the copies; before the next scale-down, move the " + story.PartWord(d.Runs) + "s to other members"
		}
	}
	for _, name := range slices.Backward(g.Missing()) {
		told := earlier.Of("Pod " + name)
		if told == nil || len(told.Cure) == 0 || !told.Cure[0].Triable() {
			continue
		}
		c := told.Cure[0]
		if c.Repairs() { // Complete finds the faults again
			c.Steps = nil
		} else {
			c.Heals = false
		}
		f.Cure = append([]Cure{c}, f.Cure...)
		f.Needs(told.Files)
	}
}

// placesWithin is how long a database may wait before it replaces a lost copy: CockroachDB's server.time_until_store_dead, the longest of the defaults, and a
// minute more.
const placesWithin = 6 * time.Minute

// expect decides whether the worst parts recover by themselves, and adds the cures for copies whose members are not away.
func expect(s *Snapshot, earlier Earlier, d *parted, worst *story.Ailment, behind []string, coming bool, f *Finding) {
	faults := s.NetworkFaults()
	hope := func(until string) { f.Forever, f.Hoped, f.Until = false, true, until }
	troubled := func(pod string) bool {
		m := stuck.MemberIn(s.Frame, pod)
		return m == nil || m.Trouble != nil || earlier.Of("Pod "+pod) != nil
	}
	switch lacking := worst.Copies - keepers(d); {
	case len(faults) > 0:
		f.Details, f.From = append(f.Details, stuck.StillLast(faults)), append(f.From, stuck.FaultStarts(faults)...)
		f.Cure = append(f.Cure, stuck.Repair("repair the network or DNS between the members"))
	case !coming, slices.ContainsFunc(behind, troubled):
	case len(worst.Away) > 0:
		hope(words.And(worst.Away) + words.Plural(len(worst.Away), " is", " are") + " back and in sync")
	case worst.Health == story.Offline, worst.Blocked != "":
	case len(worst.Behind) > 0:
		hope(words.And(worst.Behind) + words.Plural(len(worst.Behind), " has", " have") + " caught up")
	case worst.Unplaced > 0 && lacking > 0:
		f.Rule += " A member keeps at most one copy of each."
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(d.keeper()).Scale(identity.Replicas(d.keeper())+lacking),
			"or ask the database for fewer copies"))
	case worst.Unplaced > 0:
		awaitPlaces(s, earlier, d, f, hope)
	}
}

// awaitPlaces explains copies that no member keeps although the sets want enough members.
func awaitPlaces(s *Snapshot, earlier Earlier, d *parted, f *Finding, hope func(until string)) {
	held := false
	for _, pod := range s.PodsOf(d.keeper()) {
		if told := earlier.Of(stuck.ObjectOf(pod)); told != nil && !told.Hoped {
			held, f.From, f.Cure = true, append(f.From, told.From...), append(f.Cure, stuck.FixFirst(told.Object, " ("+told.State+")"))
		}
	}
	if !held && s.At-f.Since < placesWithin {
		hope(d.Runs.Software() + " has placed the missing copies")
	}
}

// keepers returns how many members the sets want that keep copies.
func keepers(d *parted) (n int) {
	for _, set := range d.sets {
		if d.keeps(set) {
			n += identity.Replicas(set)
		}
	}
	return n
}

// lastResort returns the command that makes offline parts go on without the copies that are away, if the software has one. No member names it as a remedy,
// because they all serve their other parts.
func lastResort(s *Snapshot, d *parted) []Cure {
	runs := slices.IndexFunc(d.Holders, func(h story.Holder) bool { return h.Runs })
	if runs < 0 {
		return nil
	}
	r, pod := trace.Remedy{Loses: true}, d.Holders[runs].Pod
	for i := range d.Parts {
		switch p, behind := &d.Parts[i], d.With(i, story.Behind); {
		case p.Health != story.Offline || len(p.InSync) > 0:
		case d.Runs.Preset == "kafka" && len(behind) > 0:
			r.Steps = []trace.Order{{Pod: pod, Command: "kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type unclean --all-topic-partitions"}}
			r.Action = trace.Action{Runbook: "kafka/unclean-election", Roles: trace.Roles{trace.Subject: {pod}}}
		case d.Runs.Preset == "elasticsearch" || d.Runs.Preset == "opensearch":
			if r.Steps = append(r.Steps, trace.Order{Pod: pod, Command: reroute(p.Name, behind, pod)}); len(r.Steps) == 1 {
				r.Action = trace.Action{Runbook: d.Runs.Preset + "/force-primaries", Roles: trace.Roles{trace.Subject: {pod}}, Given: map[string]string{}}
			}
			if len(behind) == 0 {
				r.Action.Given["empty"] = "true"
			}
		}
	}
	if r.Steps == nil {
		return nil
	}
	return []Cure{membership.RemedyCure(s, r)}
}

// reroute returns the request that forces a primary for a shard such as "docs[4]": on a member with a stale copy, or else an empty one on another.
func reroute(shard string, stale []string, other string) string {
	kind := "allocate_empty_primary"
	if len(stale) > 0 {
		kind, other = "allocate_stale_primary", stale[0]
	}
	index, number, _ := strings.Cut(strings.TrimSuffix(shard, "]"), "[")
	_, node := trace.SplitName(other)
	return fmt.Sprintf(`POST _cluster/reroute {"commands": [{%q: {"index": %q, "shard": %s, "node": %q, "accept_data_loss": true}}]}`, kind, index, number, node)
}
