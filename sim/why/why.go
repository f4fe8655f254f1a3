// Package why answers "why is it stuck?": it looks at one instant of a recorded run and finds what waits for something that
// will not come by itself, or only after long, which rule of Kubernetes or of its database holds it back, what led to that, and which
// command cures it. In a world that is healthy, or on its way, it finds nothing.
//
// This package has the order in which the rules apply, what can be asked about, and the text. The rules are in internal, one package for
// each subject: nodes, storage, backups, pods, databases, network. All build on package stuck, and each may import those before it.
// What one has to ask of a later one is an interface beside its Scan; newScan connects them.
package why

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// ResizeEnds reports whether a pod has the resources that its spec requests.
func ResizeEnds(pod *corev1.Pod) bool { return nodes.PendingResize(pod) == nil }

// aboutBroken are the rules about what does more harm the longer it lasts, and about what the troubles of pods only follow from.
func (s *scan) aboutBroken() []func() {
	return []func(){
		s.databases.TwoPrimaries, s.databases.TwoWriters, s.databases.TwoProcesses, s.backups.LastCopies, s.databases.NoPrimary,
		s.pods.AutoscalerConflict, s.network.CutLinks, s.network.SplitByKarmada,
	}
}

// aboutPods are the rules that can hold up a pod. The first that applies explains it.
func (s *scan) aboutPods() []func(*corev1.Pod) *Finding {
	return []func(*corev1.Pod) *Finding{
		s.pods.KeptByFinalizers, s.pods.KeptBySilentNode, s.storage.AwaitsPlugin, s.pods.UsesItsGrace, s.pods.Overdue,
		s.databases.FencedByHand, s.storage.AwaitsVolume, s.storage.VolumeElsewhere, s.nodes.NoNode, s.nodes.NeverScheduled,
		s.storage.AwaitsClaim, s.storage.AttachedElsewhere, s.pods.AwaitsConfig, s.storage.NotAttached,
		s.pods.NoImage, s.network.AwaitsServer, s.pods.GivenUp, s.databases.ProbesAbsentMember, s.network.ProbesClosedPort,
		s.network.ProbesUnknownPort, s.pods.AnswersTooLate, s.pods.KilledByProbe, s.pods.CrashLoop,
		s.pods.OnSilentNode, s.backups.BeyondItsArchive, s.databases.Deadlocked, s.databases.UnselectedPeer,
		s.databases.UnresolvedPeers, s.databases.Leaderless, s.databases.AwaitsBootstrap, s.databases.MemberProblem,
		s.backups.SidecarRuns, s.databases.NoData, s.pods.NeverReady, s.pods.InitRuns, s.pods.NotStarted, s.nodes.NotResized,
		s.databases.ServesNobody,
	}
}

// aboutTheRest are the rules that hold up anything else. They may build upon what was found before them.
func (s *scan) aboutTheRest() []func() {
	return []func(){
		s.storage.NoVolume, s.storage.NotExpanded, s.storage.ClaimInUse, s.storage.SnapshotNotReady, s.backups.RestoredEmpty,
		s.backups.RestoreAwaitsPod, s.storage.MarkedVolumes, s.storage.KeptObjects, s.storage.FullNamespaces,
		s.pods.OrderedCreation, s.pods.CannotAdopt, s.pods.BrokenRollout, s.pods.ParallelRollout, s.pods.UnavailableYet,
		s.pods.ScaleDown, s.pods.NotCreated, s.nodes.RejectedByNode, s.pods.ControllerDown, s.pods.HeldByPartition, s.pods.OnDelete,
		s.databases.OperatorOwes,
		s.pods.ImmutableField,
		s.databases.LoneSeeds, s.databases.NoLeader, s.databases.NeverLed, s.databases.OfflineParts, s.databases.TooFewMembers, s.databases.StaleReads,
		s.databases.HungDisk, s.backups.RefusesRequests, s.databases.ReadOnly, s.databases.NotFollowing, s.databases.OutOfCredits,
		s.network.Unserved, s.network.ForeignPods, s.network.PartlyServed, s.databases.UnderReplicated, s.backups.Unarchived,
		s.pods.RefusedJobs, s.backups.FailedJobs, s.nodes.RefusedEvictions, s.nodes.UnfinishedDrains, s.nodes.RivalBudgets,
		s.nodes.SilentNodes, s.network.Unpropagated, s.pods.Instances,
		s.waitingCommands,
		s.network.BlockedByPolicy,
	}
}

// At finds what was stuck at an instant of a run; one beyond its end means its end. What does more harm the longer it lasts comes first. The others come in
// an order in which the root of a trouble stands before what waits for it: pods, claims, StatefulSets, evictions, nodes, commands. Namespaces and names
// order those of one kind. Of many pods that are stuck in the same way one is explained, and the others are named; each of those that are asked about,
// like "Pod web-7", is explained for itself. It looks at all clusters of the recording.
func At(rec *record.Recording, at time.Duration, asked ...string) []Finding {
	return Finder{}.At(rec, at, asked...)
}

// At is the function At with the finder's option.
func (d Finder) At(rec *record.Recording, at time.Duration, asked ...string) []Finding {
	return d.findAll(rec, at, stuck.UsualPatience, asked)
}

// Of finds what is stuck of the things that somebody asks about. If none of them is, or only something around a pod that is not Ready, it explains what they are
// waiting for, even if they began a moment ago: the user asked about them.
func Of(rec *record.Recording, at time.Duration, a *About) []Finding { return Finder{}.Of(rec, at, a) }

// Of is the function Of with the finder's option.
func (d Finder) Of(rec *record.Recording, at time.Duration, a *About) (found []Finding) {
	for _, patience := range []time.Duration{stuck.UsualPatience, 0} {
		all := d.findAll(rec.Of(a.cluster), at, patience, a.asked())
		about := slices.DeleteFunc(slices.Clone(all), func(f Finding) bool { return !a.Has(&f) })
		if len(found) == 0 || a.explained(about) {
			found = withRoots(about, all)
		}
		if len(found) > 0 && a.explained(found) {
			break
		}
	}
	found = Together(found, a.asked()...)
	sought := func(f *Finding) int { // of a Service that was asked about: that is the question, whatever else is wrong with its pods
		if len(f.Clients) > 0 && !f.Group && slices.Contains(a.asked(), f.Object) {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(found, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(b.Urgency(), a.Urgency()), cmp.Compare(sought(&b), sought(&a)))
	})
	a.early(found)
	if a.unready != "" && len(found) > 0 && found[0].Object != a.unready {
		found[0].Details = append([]string{a.unready + " has no Ready endpoint, so its clients reach no pod"}, found[0].Details...)
	}
	return justBegun(found, at)
}

// Begun finds what is on its way at an instant, however briefly. It answers a question about an instant at which nothing has been stuck for long.
func (d Finder) Begun(rec *record.Recording, at time.Duration) []Finding {
	return justBegun(Together(d.findAll(rec, at, 0, nil)), at)
}

// justBegun takes back that findings last forever if they are too young to tell.
func justBegun(found []Finding, at time.Duration) []Finding {
	for i := range found {
		_, dated := found[i].Clock.Date(0) // a dump is often taken as soon as it happens, and the trial without a fix tells
		if f := &found[i]; !dated && f.Forever && at-f.Since < stuck.UsualPatience {
			f.Forever, f.Hoped, f.Until = false, true, "the work in progress finishes: it started only "+words.Length(at-f.Since)+" ago"
		}
	}
	return found
}

// withRoots adds to findings those that have to be cured first, if these are about other things.
func withRoots(found, all []Finding) []Finding {
	for i := 0; i < len(found); i++ {
		for j := range all {
			first := func(c Cure) bool { return c.Root && c.Awaits(&all[j]) }
			known := func(f Finding) bool { return f.Object == all[j].Object }
			if slices.ContainsFunc(found[i].Cure, first) && !slices.ContainsFunc(found, known) {
				found = append(found, all[j])
			}
		}
	}
	return found
}

func (d Finder) find(rec *record.Recording, at, patience time.Duration, asked []string) []Finding {
	s := newScan(rec, at)
	if s == nil {
		return nil
	}
	s.Patience, s.bugs = patience, d.Bugs
	s.FindAt = func(earlier time.Duration) []Finding { return d.find(rec, earlier, patience, asked) }
	if rec.Scenario.KeepsTemplates() { // its sets have no pods
		s.network.Unplaced()
		return s.Findings
	}
	if s.network.LostCluster() {
		return s.Findings
	}
	for _, judge := range s.aboutBroken() {
		s.apply(judge)
	}
	crowds := s.crowds(asked)
	for _, pod := range s.pluginsFirst() {
		switch crowd := crowds[pod]; {
		case s.goesWithItsNode(pod) && !slices.Contains(asked, stuck.ObjectOf(pod)):
		case crowd == nil:
			s.explain(pod)
		case crowd[0] == pod:
			s.explainOneOf(crowd)
		}
	}
	for _, judge := range s.aboutTheRest() {
		s.apply(judge)
	}
	for i := range s.Findings {
		f := &s.Findings[i]
		f.Context = rec.Scenario.CommandContext()
		for j := range f.Cure { // also those that a later rule has added
			s.Address(f, &f.Cure[j])
		}
	}
	slices.SortStableFunc(s.Findings, func(a, b Finding) int { return cmp.Compare(b.Urgency(), a.Urgency()) })
	return s.Findings
}

// pluginsFirst returns all pods, and first those of storage drivers' node plugins, for which others may wait.
func (s *scan) pluginsFirst() []*corev1.Pod {
	var plugins, others []*corev1.Pod
	for pod := range store.All[*corev1.Pod](s.View) {
		if pv.PluginIn(pod) != nil {
			plugins = append(plugins, pod)
		} else {
			others = append(others, pod)
		}
	}
	return append(plugins, others...)
}

// explainOneOf explains one of some pods that are stuck in the same way, and names the others there. If there is no explanation for the first few, there is
// none for the others.
func (s *scan) explainOneOf(crowd []*corev1.Pod) {
	at := len(s.Findings)
	i := slices.IndexFunc(crowd[:min(len(crowd), stuck.Few)], s.explain)
	if i < 0 {
		return
	}
	for _, other := range crowd[i+1:] {
		f := &s.Findings[at]
		f.Like, f.LikeLater = append(f.Like, stuck.ObjectOf(other)), f.LikeLater || s.Since(other.CreationTimestamp.Time) > f.Since+aSecond
		s.Index[stuck.ObjectOf(other)], s.Representatives[other] = at, crowd[i]
	}
}

// applyPodRules adds the finding of the first rule that applies to a pod, and reports whether one does.
func (s *scan) applyPodRules(pod *corev1.Pod) bool {
	for i, judge := range s.podRules {
		f := judge(pod)
		if f == nil {
			continue
		}
		f.PodRule, f.Owner = i+1, s.OwnerOf(pod)
		f.From = append(f.From, s.Before(pod), s.databases.MachineOf(s.Before(pod)))
		s.nodes.OfferBudget(pod, f)
		s.pods.BetweenEnds(pod, f)
		s.databases.AddMemberProblem(pod, f)
		s.databases.AddUnselected(pod, f)
		if bad, claim := s.storage.DiskFault(pod); bad != nil && pod.Spec.NodeName != "" {
			f.From = append(f.From, bad.Seq)
			f.Details = append(f.Details, "the disk behind its claim "+claim+" "+story.DiskState(bad)+" (since "+s.Instant(bad.At)+")")
		}
		s.databases.KeepLastCopy(pod, f)
		s.pods.KeptOld(pod, f)
		s.undoDeployment(pod, f)
		s.dateBack(pod, f)
		s.nodes.LeftCordoned(pod, f)
		s.nodes.UnderPressure(pod, f)
		if past := s.pods.PastItsBudget(pod); past != "" {
			f.Details = append(f.Details, past)
		}
		if f.HoldsUp = s.pods.HeldUp(pod); f.HoldsUp != "" {
			f.Details = append(f.Details, f.HoldsUp)
		}
		if snapshot.RunsUnready(pod) && f.State == snapshot.StateOf(pod) {
			f.Symptom = NotReady
		}
		s.Add(stuck.ObjectOf(pod), *f)
		return true
	}
	return false
}

// Untimed is At, with Rule and Until worded without the instants of the run.
func Untimed(rec *record.Recording, at time.Duration) []Finding {
	without := *rec
	without.Clock = stuck.Untimed
	return At(&without, at)
}
