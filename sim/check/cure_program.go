package check

import (
	"cmp"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/why"
)

// forReader prepares a result for a card. Cures are found and tried with simulated processes, so it keeps those that hold for the software in
// the pods, and only then words them.
func (b *baseScenario) forReader(r *Result) {
	all := r.Stuck
	r.Stuck = slices.DeleteFunc(slices.Clone(all), func(s Stuck) bool {
		explains := func(pod Stuck) bool { return b.onlyPod(s.Object, pod.Object) }
		return s.Symptom == why.NoLeader && slices.ContainsFunc(all, explains)
	})
	if _, open := r.down(); open && slices.ContainsFunc(all, func(s Stuck) bool { return s.Timer }) {
		r.Pending = true
	}
	neverRan := slices.ContainsFunc(all, func(s Stuck) bool { return s.shows(pullBackOff) })
	for i := range r.Stuck {
		s := &r.Stuck[i]
		set := b.setOf(s.Object)
		s.Cures = slices.DeleteFunc(slices.Clone(s.Cures), func(c Cure) bool { return !b.holds(&c, s, set) })
		if !slices.ContainsFunc(s.Cures, func(c Cure) bool { return c.Proof.Outcome != "" }) {
			s.Cures = nil // a warning alone is no remedy
		}
		s.each(func(c *Cure) {
			if *c = c.general(r.Doubtful); set != nil {
				b.qualify(c, s, set, neverRan)
			} else if c.losesWrites() {
				b.warnOfEmptying(c, r)
			}
		})
		b.heedOperators(s)
		s.word()
	}
}

// pullBackOff is the kubelet's reason for a container whose image cannot be pulled.
const pullBackOff = "ImagePullBackOff"

// holds reports whether a cure was tried, and would work without harm on the real software too. set has what is stuck, and may be nil.
func (b *baseScenario) holds(c *Cure, s *Stuck, set *rules.Set) bool {
	// The model of a single database would replicate to a second pod, but nothing says that the real one does.
	grows := c.Has(why.NeedsReplication) && slices.ContainsFunc(b.Sets, func(set rules.Set) bool { return !set.Said && c.names(set.Name) })
	undone := c.does(rewrites) && slices.ContainsFunc(b.Objects, func(m scenarios.Manifest) bool { return m.MadeBy != "" && c.names(m.Object.GetName()) })
	if c.Proof.Outcome == "" || grows || undone || c.Has(why.NeedsPeersFile) && !b.readsPeers(s.Object) {
		return c.Proof.Outcome == "" && c.Has(why.WritesAtRisk) && c.Manual != "" // a warning goes with the remedies
	}
	if set == nil {
		return true
	}
	refilled := !b.onlyCopy(s.Object) && (set.Said || set.Modelled() && s.DiskGone)
	copied, _ := b.Copied(set)
	switch {
	case c.does(deletesClaim) && !c.Has(why.VacantClaims) && !refilled:
		return false
	case c.does(replacesPod) && set.Replicas == 1 && b.Deletes(set): // a command in the manifests deletes the data then
		return false
	case b.emptied(set) && copied: // it would come back empty, and wipe its replicas
		return !c.does(replacesPod)
	}
	return !b.emptied(set) || s.shows(pullBackOff) || !c.losesWrites()
}

// qualify adds to a cure what it means for the data of a set.
func (b *baseScenario) qualify(c *Cure, s *Stuck, set *rules.Set, neverRan bool) {
	if scratch := b.Scratch(set); scratch != "" && !neverRan && c.does(deletesPod) {
		c.Remarks = append(c.Remarks, why.Remark{Text: "what is in its emptyDir " + scratch + " is lost"})
	}
	if b.emptied(set) && s.shows(pullBackOff) { // the pod has no data yet, so what was lost in the trial says nothing
		c.Comment, c.Borrowed = why.Comment{Note: b.formerData(set)}, false
	}
	if b.Forgets(set) {
		c.correct(why.KeepsVolume, "")
	}
	if warning := b.fact(set, fact.EmptyMember); warning != "" {
		c.correct(why.FillsFromPeers, warning)
	}
	elsewhere := b.movedPod(set)
	if copied, _ := b.Copied(set); copied || elsewhere != "" {
		c.doubtLoss()
	}
	if c.does(fences) {
		c.Proof.Instead = elsewhere
	}
	if c.does(replacesPod) && b.StartsSealed(set) {
		c.Proof.Instead = b.fact(set, fact.AfterRestart)
	}
}

// warnOfEmptying adds to a command that loses writes, and is about no StatefulSet, which databases keep nothing at all
// when their pod is replaced.
func (b *baseScenario) warnOfEmptying(c *Cure, r *Result) {
	for i := range b.Sets {
		if s := &b.Sets[i]; r.hits(s) && b.emptied(s) {
			c.Remarks = slices.Insert(c.Remarks, 0, why.Remark{Text: s.Name + " loses all its data with its pod"})
		}
	}
}

// drop takes out some cures.
func (s *Stuck) drop(harms func(Cure) bool) { s.Cures = slices.DeleteFunc(s.Cures, harms) }

// general is the cure without what belongs to one simulated run: its doubtful figures, the number of its writes, and its files.
func (c Cure) general(doubtful []string) Cure {
	c = c.clone()
	if slices.Contains(doubtful, lossFigure) {
		c.doubtLoss()
	}
	if slices.Contains(doubtful, outageFigure) {
		c.Proof.Outcome = cmp.Or(c.Proof.Untimed, c.Proof.Outcome)
	}
	c.Uncounted = true
	c.Commands = slices.DeleteFunc(c.Commands, func(line Command) bool { return slices.Equal(line.Names, []string{c.Volumes}) })
	c.correct(why.NeedsVolumes, "first create a PersistentVolume of the same class for each of these claims, on a node that has a disk mounted for it")
	return c
}

// formerData says where the data of the previous pod of a set is; "" if it may have had none.
func (b *baseScenario) formerData(set *rules.Set) string {
	says, onNode := b.Whereabouts(set)
	switch program, _ := b.Recognised(set); {
	case onNode:
		return says + ": cordon the other nodes first, or the new pod starts empty"
	case says == "" && program != nil && program.Data != "":
		return "its data went with the previous pod"
	}
	return says
}

// movedPod says that a pod which is recreated on another node may have none of its data; "" if it has them.
func (b *baseScenario) movedPod(s *rules.Set) string {
	switch {
	case b.OneDisk(s, "node-lost").Says != "":
		return "the new pod starts if the only copy of its volume is on another node"
	case b.NodeLabel(s) != "":
		return "the new pod has its data only if it runs on the same node"
	case !b.StaysBehind(s):
		return ""
	case b.PerNode(s):
		return "the new pod has none of its data on another node"
	}
	return "the new pod has none of the old pod's data"
}

// each changes all cures.
func (s *Stuck) each(change func(*Cure)) {
	for i := range s.Cures {
		change(&s.Cures[i])
	}
}

// word writes the cures as lines.
func (s *Stuck) word() {
	s.Cure = make([]string, len(s.Cures))
	for i, c := range s.Cures {
		s.Cure[i] = c.String()
	}
}
