package diagram

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// The most StatefulSets in a picture, and the most pods of each.
const mostLineups, mostSlots = 3, 10

// Lineup is the pods of one StatefulSet at an instant, in ordinal order.
// The pictures of ordering and of updates are both drawn from it.
type Lineup struct {
	story.Set
	Slots     []Slot      // of a large StatefulSet, those around the next turn
	Omitted   int         // the number of the other slots
	Revisions []*Revision // those in use, the oldest first
	Turns     []Turn      // in the order in which the controller takes them
	Refusal   error       // what stops the controller now, or nil

	outdated, held int    // pods without the target revision, and those of them below the partition
	unready        string // the lowest pod that is starting or stopping
	lastRemoved    string
	deleting       bool // the StatefulSet is being deleted
	unseen         bool // the controller has not yet seen the latest change of the StatefulSet
}

// Slot is one ordinal of a StatefulSet.
type Slot struct {
	Identity
	Index    int        // the ordinal, counted from spec.ordinals.start as the partition is
	Pod      *story.Pod // nil if there is no pod now
	Wanted   bool
	Primary  bool      // by its label and, if the members report a leader, also by that
	Revision *Revision // of the pod, or nil
	Held     bool      // the partition keeps the pod at an older revision
	Turn     *Turn     // nil if the controller leaves the pod alone
}

// Lineups returns the StatefulSets of a scene. Of many it returns the favourite one and those that are changing.
func (d *Diagrams) Lineups(scene *story.Scene, favourite string) (all []Lineup) {
	now := snapshot.At(d.story.Rec, scene.At)
	if now == nil {
		return nil
	}
	rank := func(s story.Set) int {
		return slices.Index([]bool{
			trace.Name(s.Namespace, s.Name) == favourite, s.Current != s.Update, s.Ready != s.Replicas, true,
		}, true)
	}
	sets := slices.Clone(scene.Sets)
	if len(sets) > mostLineups {
		slices.SortStableFunc(sets, func(a, b story.Set) int { return cmp.Compare(rank(a), rank(b)) })
	}
	for _, set := range sets[:min(len(sets), mostLineups)] {
		all = append(all, d.lineupOf(now, scene, set))
	}
	return all
}

func (d *Diagrams) lineupOf(now *snapshot.Snapshot, scene *story.Scene, of story.Set) Lineup {
	set, _ := store.Get[*appsv1.StatefulSet](now.View, of.Namespace, of.Name)
	pods := now.PodsOf(set)
	l := Lineup{Set: of, deleting: set.DeletionTimestamp != nil, unseen: set.Status.ObservedGeneration < set.Generation}
	l.Turns, l.Refusal = forecastOf(now, set, pods)
	l.count(set, pods)
	revisions := l.findRevisions(now.View, set, pods)
	for _, r := range l.Revisions {
		r.Number = d.numberOf(now.View, set, r.Hash)
	}

	removed := d.removals()[l.FullName()]
	removed = removed[:sort.Search(len(removed), func(i int) bool { return removed[i].at > scene.At })]
	if len(removed) > 0 {
		l.lastRemoved = removed[len(removed)-1].pod.Name
	}
	for _, ordinal := range l.crop(ordinalsOf(now.View, set, pods, removed)) {
		name := identity.PodName(set, ordinal)
		slot := Slot{
			Identity: identityOf(now.View, set, name, removed), Index: ordinal - identity.Start(set),
			Pod: scene.Pod(trace.Name(set.Namespace, name)), Wanted: identity.Wants(set, ordinal),
			Turn: turnOf(l.Turns, name),
		}
		if slot.Pod != nil {
			slot.Primary = slot.Pod.State == story.Primary && !slices.ContainsFunc(scene.Groups, func(g story.Group) bool {
				return g.Set == l.FullName() && g.Leader != trace.Name(set.Namespace, name)
			})
			slot.Revision = revisions[slot.Pod.Revision]
			slot.Held = slot.Pod.Revision != l.Update && slot.Index < int(l.Partition)
		}
		l.Slots = append(l.Slots, slot)
	}
	return l
}

// count counts the pods themselves, because the StatefulSet's status lags behind them.
func (l *Lineup) count(set *appsv1.StatefulSet, pods []*corev1.Pod) {
	l.Ready, l.Updated = 0, 0
	for _, pod := range pods {
		if !snapshot.Settled(pod) {
			l.unready = cmp.Or(l.unready, pod.Name)
		}
		if !identity.Wants(set, ordinalOf(pod)) {
			continue
		}
		if snapshot.Settled(pod) {
			l.Ready++
		}
		if snapshot.Revision(pod) == set.Status.UpdateRevision {
			l.Updated++
			continue
		}
		l.outdated++
		if ordinalOf(pod)-identity.Start(set) < int(l.Partition) {
			l.held++
		}
	}
}

// findRevisions lists the revisions in use, and returns them by hash.
func (l *Lineup) findRevisions(view *store.View, set *appsv1.StatefulSet, pods []*corev1.Pod) map[string]*Revision {
	byHash := map[string]*Revision{}
	for _, object := range revisionsOf(view, set) {
		target := object.Name == set.Status.UpdateRevision
		if target || slices.ContainsFunc(pods, func(p *corev1.Pod) bool { return snapshot.Revision(p) == object.Name }) {
			hash := strings.TrimPrefix(object.Name, set.Name+"-")
			byHash[hash] = &Revision{Hash: hash, Image: imageOf(object), Target: target}
			l.Revisions = append(l.Revisions, byHash[hash])
		}
	}
	return byHash
}

// ordinalOf reads the ordinal from the name, as the controller does. The label that has it can be missing.
func ordinalOf(pod *corev1.Pod) int {
	_, ordinal := identity.OfName(pod.Name)
	return ordinal
}

// ordinalsOf returns the ordinals that are wanted, have a pod, or have left a PVC behind.
func ordinalsOf(view *store.View, set *appsv1.StatefulSet, pods []*corev1.Pod, removed []removal) (all []int) {
	for i := range identity.Replicas(set) {
		all = append(all, identity.Start(set)+i)
	}
	for _, pod := range pods {
		all = append(all, ordinalOf(pod))
	}
	for _, r := range removed {
		if len(set.Spec.VolumeClaimTemplates) > 0 && claimOf(view, set, r.pod.Name) != nil {
			all = append(all, ordinalOf(r.pod))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// crop keeps the ordinals around the next turn, or else around a pod that is not Ready, or else the partition.
func (l *Lineup) crop(ordinals []int) []int {
	if l.Omitted = max(len(ordinals)-mostSlots, 0); l.Omitted == 0 {
		return ordinals
	}
	centre, busy := int(l.Partition), l.unready
	if len(l.Turns) > 0 {
		busy = l.Turns[0].Pod
	}
	if busy != "" {
		_, ordinal := identity.OfName(busy)
		centre = slices.Index(ordinals, ordinal)
	}
	first := min(max(centre-mostSlots/2, 0), l.Omitted)
	return ordinals[first : first+mostSlots]
}

// FullName returns the StatefulSet's name as commands take it.
func (l *Lineup) FullName() string { return trace.Name(l.Namespace, l.Name) }

// HasPartition reports whether the update strategy has a partition.
func (l *Lineup) HasPartition() bool {
	return l.Strategy == string(appsv1.RollingUpdateStatefulSetStrategyType)
}

// Next returns the turn that a subject's picture marks as next, or nil.
// In an update that is the next pod to be deleted, even while another one is still being created.
func (l *Lineup) Next(subject story.Subject) *Turn {
	for i := range l.Turns {
		if subject != story.Update || l.Turns[i].Action != Create {
			return &l.Turns[i]
		}
	}
	return nil
}

// Stops returns the partition that a line means before each slot, and after the last one.
func (l *Lineup) Stops() (stops []int) {
	for i := range l.Slots {
		stops = append(stops, max(l.Slots[i].Index, 0))
	}
	if len(stops) == 0 {
		return []int{0}
	}
	return append(stops, stops[len(stops)-1]+1)
}

// Line returns the place of a partition among the stops, or -1 if it has none in the picture.
func (l *Lineup) Line(partition int) int {
	stops := l.Stops()
	amongOmitted := l.Omitted > 0 && !slices.Contains(stops, partition)
	if !l.HasPartition() || amongOmitted {
		return -1
	}
	return min(sort.SearchInts(stops, partition), len(stops)-1)
}

// Arrow returns -1 if the slot at a place waits for its left neighbour, 1 for its right one, and otherwise 0.
func (l *Lineup) Arrow(place int) int {
	turn := l.Slots[place].Turn
	for _, side := range []int{-1, 1} {
		other := place + side
		if turn != nil && other >= 0 && other < len(l.Slots) && l.Slots[other].Name.Value == turn.After.Pod {
			return side
		}
	}
	return 0
}
