package whatif

import (
	"cmp"
	"slices"
	"sort"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

// Read returns the outcome of a run of Play. Without steps, it is what happens if nobody does anything.
func Read(rec *sim.Recording) *Outcome {
	databases, _ := workloads.Of(rec.Scenario.From).Databases(workloads.Options{}) // only options can be wrong
	return ReadWith(rec, databases)
}

// ReadWith is Read for a cluster of whose databases the user has said more than the dump does.
func ReadWith(rec *sim.Recording, databases []*workloads.Database) *Outcome {
	r := reader{rec: rec, tallies: map[Ref]*tally{}, pods: map[store.Key]counted{}, dead: map[types.UID]int{}}
	if len(rec.Steps) > 0 {
		r.asked = rec.Steps[0].From
	}
	first := r.frameAt(r.asked - 1)
	r.before, r.end = rec.Frames[first].Store, rec.Frames[len(rec.Frames)-1].Store
	for pod := range store.All[*corev1.Pod](r.before) {
		r.recount(store.KeyOf(pod), r.before)
		if c := r.pods[store.KeyOf(pod)]; c.in != nil && c.Count == (Count{}) {
			c.in.ailing = true
		}
	}
	for _, t := range r.tallies {
		t.begin(r.wants(t, r.before))
	}
	r.know(databases)
	r.changed, r.touched = nil, map[store.Key]bool{}
	r.follow(first)
	o := &Outcome{Lasted: r.last, Ended: rec.Virtual - r.asked, Changed: r.touched, Drawn: rec.Draws > 0, Lost: losses(rec, databases)}
	r.unready(o)
	for _, t := range r.tallies {
		t.close(o.Ended)
		t.Wants = r.wants(t, r.end)
		if t.of != nil && t.of.first == t && t.of.periods != nil {
			t.NoPrimary = t.of.withoutPrimary(r.asked, r.rec.Virtual)
		}
		o.Workloads = append(o.Workloads, t.Workload)
	}
	slices.SortFunc(o.Workloads, func(a, b Workload) int { return a.compare(b.Ref) })
	r.pending(o)
	r.steps(o)
	return o
}

// reader follows the pods of a recording. Its work grows with their changes, not with the size of the cluster.
type reader struct {
	rec         *sim.Recording
	asked, last time.Duration
	before, end *store.View
	tallies     map[Ref]*tally
	changed     []*tally
	touched     map[store.Key]bool // nil until the question is asked
	pods        map[store.Key]counted
	dead        map[types.UID]int // how many of a pod's processes have ended, which its status may not show yet
}

// counted is what a pod adds to the count of its workload.
type counted struct {
	in *tally
	Count
}

// frameAt returns the index of the last frame up to a time, or of the first one.
func (r *reader) frameAt(at time.Duration) int {
	return max(sort.Search(len(r.rec.Frames), func(i int) bool { return r.rec.Frames[i].At > at })-1, 0)
}

// follow goes through the frames after the first.
func (r *reader) follow(first int) {
	events, turns := r.rec.Events[r.rec.Place(r.rec.Frames[first].Seq+1):], r.turns()
	for _, f := range r.rec.Frames[first+1:] {
		for ; len(turns) > 0 && turns[0].at <= f.At; turns = turns[1:] {
			r.turn(turns[0], f.Store)
		}
		for ; len(events) > 0 && events[0].Seq <= f.Seq; events = events[1:] {
			if events[0].Kind == store.Pod.String() {
				r.recount(podKey(events[0].Name), f.Store)
			}
		}
		r.note(f.At, f.Store)
	}
}

// turn is the end of a container's process, or the start of the next.
type turn struct {
	at   time.Duration
	of   *sim.Process
	dead int
}

func (r *reader) turns() (all []turn) {
	type container struct {
		pod  types.UID
		name string
	}
	ended := map[container]bool{}
	for i := range r.rec.Processes {
		p := &r.rec.Processes[i]
		c := container{p.UID, p.Container}
		if ended[c] {
			all = append(all, turn{p.From, p, -1})
		}
		if p.Ended != 0 {
			ended[c], all = true, append(all, turn{p.Until, p, 1})
		}
	}
	sort.SliceStable(all, func(i, j int) bool { return all[i].at < all[j].at })
	return all
}

// turn counts a pod as not Ready from the instant at which it dies with its node, rather than from when Kubernetes notices.
func (r *reader) turn(t turn, view *store.View) {
	key := podKey(t.of.Pod)
	pod, there := store.Get[*corev1.Pod](view, key.Namespace, key.Name)
	if there && slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == t.of.Container }) {
		r.dead[t.of.UID] += t.dead
		r.recount(key, view)
		r.note(t.at, view)
	}
}

func podKey(name string) store.Key {
	namespace, name := trace.SplitName(name)
	return store.Key{Kind: store.Pod, Namespace: namespace, Name: name}
}

// recount brings the count of a pod's workload up to date.
func (r *reader) recount(key store.Key, view *store.View) {
	was, is := r.pods[key], counted{}
	if pod, there := store.Get[*corev1.Pod](view, key.Namespace, key.Name); there && measure.LongRunning(pod) {
		ref := OwnerOf(pod, view)
		if is.in = r.tallies[ref]; is.in == nil {
			is.in = &tally{Workload: Workload{Ref: ref}}
			r.tallies[ref] = is.in
		}
		switch {
		case pod.DeletionTimestamp != nil:
			is.Terminating = 1
		case pod.Spec.NodeName == "":
			is.Pending = 1
		case condition.PodReady(pod) && r.dead[pod.UID] == 0:
			is.Ready = 1
		}
	}
	if was != is {
		if r.pods[key] = is; r.touched != nil {
			r.touched[key] = true
		}
		r.add(was, -1)
		r.add(is, 1)
	}
}

func (r *reader) add(c counted, sign int) {
	if c.in != nil {
		now := &c.in.End
		now.Ready, now.Pending, now.Terminating = now.Ready+sign*c.Ready, now.Pending+sign*c.Pending, now.Terminating+sign*c.Terminating
		r.changed = append(r.changed, c.in)
	}
}

// note judges the workloads whose counts have changed.
func (r *reader) note(at time.Duration, view *store.View) {
	for _, t := range r.changed {
		r.last = max(at-r.asked, r.last)
		if t.note(r.last, r.wants(t, view)); t.of != nil {
			r.noteDatabase(t.of, r.last, view)
		}
	}
	r.changed = r.changed[:0]
}

// wants returns how many pods a workload should have.
func (r *reader) wants(t *tally, view *store.View) int {
	switch t.Kind {
	case "StatefulSet":
		if set, there := store.Get[*appsv1.StatefulSet](view, t.Namespace, t.Name); there && set.Spec.Replicas != nil {
			return int(*set.Spec.Replicas)
		}
	case "Deployment":
		if d, there := store.Get[*appsv1.Deployment](view, t.Namespace, t.Name); there && d.Spec.Replicas != nil {
			return int(*d.Spec.Replicas)
		}
	}
	return max(t.Before.Ready+t.Before.Pending, 1)
}

// OwnerOf returns the workload of a pod.
func OwnerOf(pod *corev1.Pod, view *store.View) Ref {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind == "Node" { // a static pod
		return Ref{pod.Namespace, "Pod", pod.Name}
	}
	if set, there := store.Get[*appsv1.ReplicaSet](view, pod.Namespace, owner.Name); there && set.UID == owner.UID {
		owner = cmp.Or(metav1.GetControllerOfNoCopy(set), owner)
		return Ref{pod.Namespace, owner.Kind, owner.Name}
	}
	key := workloads.KeyOf(pod)
	return Ref{key.Namespace, key.Kind, key.Name}
}

// pending lists the pods that have no node at the end.
func (r *reader) pending(o *Outcome) {
	obstacles := map[string]store.Obstacle{}
	for i := range r.rec.Events {
		if why, is := r.rec.Events[i].Data.(store.Unschedulable); is {
			obstacles[r.rec.Events[i].Name] = why.Obstacles
		}
	}
	for pod := range store.All[*corev1.Pod](r.end) {
		if r.pods[store.KeyOf(pod)].Pending == 0 {
			continue
		}
		p := Pending{Pod: store.KeyOf(pod), Of: OwnerOf(pod, r.end), Obstacles: obstacles[trace.Name(pod.Namespace, pod.Name)]}
		p.Since = pod.CreationTimestamp.Sub(r.rec.Scenario.Begins) - r.asked
		if c := condition.Pod(&pod.Status, corev1.PodScheduled); c != nil {
			p.Message = c.Message
		}
		if old, there := store.Get[*corev1.Pod](r.before, pod.Namespace, pod.Name); there && old.Spec.NodeName == "" {
			o.AlreadyPending = append(o.AlreadyPending, p)
		} else {
			p.Since = max(p.Since, 0)
			o.Pending = append(o.Pending, p)
		}
	}
}

// unready lists the pods that have a node at the end and do not serve, unless they were so all the time.
func (r *reader) unready(o *Outcome) {
	for pod := range store.All[*corev1.Pod](r.end) {
		key := store.KeyOf(pod)
		c := r.pods[key]
		if c.in == nil || c.Ready+c.Pending > 0 {
			continue
		}
		if old, there := store.Get[*corev1.Pod](r.before, key.Namespace, key.Name); there && old.UID == pod.UID && !r.touched[key] {
			continue
		}
		node, there := store.Get[*corev1.Node](r.end, "", pod.Spec.NodeName)
		p := Unready{key, c.in.Ref, condition.PodStatus(pod), pod.Spec.NodeName, !there || !condition.NodeReady(node)}
		if o.Unready = append(o.Unready, p); !p.NodeSilent && c.Terminating == 0 && !c.in.ailing && c.in.Before.Ready >= c.in.Wanted {
			c.in.Stalled++
		}
	}
}
