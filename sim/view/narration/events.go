package narration

import (
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// kill is the end of a process that no step has asked for.
type kill struct{ pod, cause string }

// tellEvents tells the consequences that a single event shows.
func (t *teller) tellEvents() {
	claims, silent, untaken := map[string]bool{}, map[string]*record.Event{}, map[string]bool{}
	halts, blocked := map[string]*draft{}, map[string]*record.Event{}
	for i := range t.Rec.Events {
		switch e := &t.Rec.Events[i]; e.Kind {
		case "Node":
			t.tellNode(e, silent)
		case "Pod":
			t.tellPod(e, blocked)
		case trace.KindContainer:
			t.tellContainer(e)
		case trace.KindTerminal:
			t.tellBlockedEviction(e, blocked)
		case "PersistentVolumeClaim":
			t.tellClaim(e, claims)
		case "PersistentVolume", "VolumeAttachment", trace.KindDisk:
			t.tellVolume(e)
		case trace.KindOtherCluster:
			t.tellOtherCluster(e)
		case "VolumeSnapshot":
			t.tellSnapshot(e, untaken)
		case "Backup", "Restore":
			t.tellVelero(e)
		case trace.KindPeer, trace.KindInstance, trace.KindMember:
			t.tellMember(e, halts)
		case "DaemonSet":
			if e.Verb == trace.VerbSkip {
				t.say(e, Warn, "Not simulated: the DaemonSet ", e.Name, ": ", e.Detail)
			}
		case "HorizontalPodAutoscaler":
			if scaled, is := e.Data.(store.Rescaled); is {
				t.say(e, Plain, "The autoscaler scales ", ref(e.Name), " to ", amount(strconv.Itoa(int(scaled.Replicas))), " replicas")
			}
		}
	}
}

// tellNode tells what Kubernetes learns about nodes that have pods of StatefulSets.
func (t *teller) tellNode(e *record.Event, silent map[string]*record.Event) {
	ready, changed := e.Data.(trace.NodeReady)
	from, to := corev1.ConditionStatus(ready.From), corev1.ConditionStatus(ready.To)
	switch {
	case trace.Has[store.Reclaiming](e) && !t.byStep(e):
		resource := string(e.Data.(store.Reclaiming))
		t.sayOf(e, Warn, nodeRef(e.Name), phrase{one: " runs short of " + resource, many: " run short of " + resource})
	case !changed || !t.begun(e.At):
	case to == corev1.ConditionTrue && silent[e.Name] != nil:
		t.sayOf(e, Good, nodeRef(e.Name), phrase{before: "Kubernetes hears from ", one: " again", waits: true}).of(silent[e.Name])
		delete(silent, e.Name)
	case len(t.podsOn(e, e.Name)) == 0:
	case from == corev1.ConditionTrue && to == corev1.ConditionUnknown:
		silent[e.Name] = e
		t.sayOf(e, Warn, nodeRef(e.Name), phrase{before: "Kubernetes notices that ", one: " has gone silent", many: " have gone silent", states: true}).of(e)
	case from == corev1.ConditionTrue && to == corev1.ConditionFalse:
		t.sayOf(e, Warn, nodeRef(e.Name), phrase{one: " reports that it is not Ready", many: " report that they are not Ready"})
	}
}

// tellPod tells who ends the pod of a StatefulSet, other than its own controller.
func (t *teller) tellPod(e *record.Event, blocked map[string]*record.Event) {
	deleted := e.Verb == trace.VerbDelete
	if !deleted && e.Verb != "ProbeFailed" && e.Reason != trace.ReasonEvicted {
		return
	}
	pod, ok := before[*corev1.Pod](t, e, e.Name)
	if !ok || identity.SetOf(pod) == "" {
		return
	}
	switch {
	case e.Verb == "ProbeFailed" && e.Reason != "Readiness":
		t.kills = append(t.kills, kill{e.Name, "a failing probe"})
		t.sayOf(e, Warn, ref(e.Name), phrase{before: "The kubelet stops ", one: " because the " + strings.ToLower(e.Reason) + " probe fails"})
	case e.Verb == trace.VerbEvent:
		t.sayOf(e, Warn, ref(e.Name), phrase{before: "The kubelet evicts ", one: " to relieve the node"})
	case deleted && e.Actor == "taint-eviction-controller" && t.silent(e, pod.Spec.NodeName):
		t.sayOf(e, Warn, ref(e.Name), phrase{before: "Kubernetes evicts ", one: " from its silent node", many: " from their silent nodes"})
	case deleted && e.Actor == "taint-eviction-controller":
		t.sayOf(e, Warn, ref(e.Name), phrase{before: "Kubernetes evicts ", one: ", which does not tolerate its node's taint", many: ", which do not tolerate their nodes' taints"})
	case deleted && e.Actor == "default-scheduler":
		t.sayOf(e, Warn, ref(e.Name), phrase{before: "The scheduler preempts ", one: " for a pod with a higher priority"})
	case deleted && strings.HasPrefix(e.Actor, "pod-g"):
		t.sayOf(e, Plain, ref(e.Name), phrase{before: "Kubernetes removes ", one: " without waiting for the kubelet"})
	case deleted && blocked[e.Name] != nil:
		t.held = max(t.held, e.At-blocked[e.Name].At)
		delete(blocked, e.Name)
		t.sayOf(e, Plain, ref(e.Name), phrase{before: "The drain can now evict "})
	}
}

// silent reports whether the API server has lost contact with a node by an event.
func (t *teller) silent(e *record.Event, name string) bool {
	n, ok := store.Get[*corev1.Node](story.ViewBefore(t.Rec, e), "", name)
	if !ok {
		return false
	}
	ready := condition.Node(&n.Status, corev1.NodeReady)
	return ready != nil && ready.Status == corev1.ConditionUnknown
}

func (t *teller) tellContainer(e *record.Event) {
	if e.Verb == trace.VerbKill && e.Reason == trace.ReasonKilled && !t.byStep(e) {
		if pod, ok := before[*corev1.Pod](t, e, e.Pod()); ok && pod.DeletionTimestamp != nil && identity.SetOf(pod) != "" {
			t.sayOf(e, Warn, ref(e.Pod()), phrase{before: "The grace period is over, so the kubelet kills ", one: t.stillWaits(e)})
		}
	}
	if e.Verb == trace.VerbKill && e.Reason == trace.ReasonOOMKilled && !t.byStep(e) {
		why := ", which exceeds its memory limit"
		if oom, is := e.Data.(trace.OutOfMemory); is && oom.Limit == "" {
			why = ", because its node is out of memory"
		}
		t.kills = append(t.kills, kill{e.Pod(), "lack of memory"})
		t.say(e, Warn, "The kernel kills ", ref(e.Pod()), why)
	}
}

// tellBlockedEviction tells once for each pod that a drain keeps asking in vain.
func (t *teller) tellBlockedEviction(e *record.Event, blocked map[string]*record.Event) {
	refused, _ := e.Data.(store.Refusals)
	if len(refused) == 0 || refused[0].Final {
		return
	}
	if pod := trace.Name(refused[0].Pod.Namespace, refused[0].Pod.Name); blocked[pod] == nil {
		blocked[pod] = e
		t.sayOf(e, Warn, t.pod(pod, e.At), phrase{before: "A PodDisruptionBudget blocks the eviction of "})
	}
}

// tellClaim tells that a StatefulSet replaces a claim that existed before, or that Kubernetes deletes one.
func (t *teller) tellClaim(e *record.Event, existed map[string]bool) {
	switch e.Verb {
	case trace.VerbCreate:
		claim, ok := after[*corev1.PersistentVolumeClaim](t, e, e.Name)
		if ok && existed[e.Name] && e.Actor == "statefulset-controller" && claim.Spec.DataSource == nil {
			t.sayOf(e, Warn, ref(e.Name), phrase{before: "The StatefulSet recreates ", one: " as an empty claim", many: " as empty claims"})
		}
		existed[e.Name] = true
	case trace.VerbDelete:
		if e.Actor == "garbage-collector" {
			t.sayOf(e, Warn, ref(e.Name), phrase{before: "Kubernetes deletes the claim ", plural: "Kubernetes deletes the claims ", one: t.collectedFor(e)})
		}
	case trace.VerbEvent:
		if e.Reason == "FileSystemResizeSuccessful" {
			t.sayOf(e, Good, ref(e.Name), phrase{before: "The volume of ", plural: "The volumes of ", one: " has grown", many: " have grown", waits: true})
		}
	}
}

func (t *teller) tellVolume(e *record.Event) {
	switch {
	case e.Kind == "PersistentVolume" && e.Verb == trace.VerbRemove:
		pv, ok := store.Get[*corev1.PersistentVolume](story.ViewBefore(t.Rec, e), "", e.Name)
		if claim := t.claimOf(e, e.Name); ok && claim != "" && pv.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete {
			t.erased[claim] = true
			t.sayOf(e, Warn, ref(claim), phrase{before: "The old data of ", one: " is deleted for good", waits: true})
		}
	case e.Data == trace.DiskFault("lost"):
		t.erased[t.claimOf(e, e.Name)] = true
	case e.Kind == "VolumeAttachment" && e.Verb == trace.VerbDelete:
		t.tellForcedDetach(e)
	case e.Verb == trace.VerbThrottle && e.Reason == trace.ReasonNoCredits:
		t.say(e, Warn, "The volume of ", ref(t.claimOf(e, e.Name)), " has used up its I/O credits and becomes slow")
	case e.Verb == trace.VerbFetch && e.Reason == trace.ReasonBlocksMissing:
		t.sayOf(e, Warn, ref(t.claimOf(e, e.Name)), phrase{one: " is slow until its blocks have arrived from the snapshot", many: " are slow until their blocks have arrived from the snapshots"})
	case e.Verb == trace.VerbFetch:
		t.sayOf(e, Good, ref(t.claimOf(e, e.Name)), phrase{before: "All blocks of ", one: " have arrived"})
	}
}

// tellForcedDetach tells that a volume is taken from a node that cannot have unmounted it.
func (t *teller) tellForcedDetach(e *record.Event) {
	view := story.ViewBefore(t.Rec, e)
	attachment, ok := store.Get[*storagev1.VolumeAttachment](view, "", e.Name)
	if !ok || attachment.Spec.Source.PersistentVolumeName == nil {
		return
	}
	if t.silent(e, attachment.Spec.NodeName) {
		t.sayOf(e, Plain, ref(t.claimOf(e, *attachment.Spec.Source.PersistentVolumeName)), phrase{before: "Kubernetes force-detaches ", one: " from " + node(attachment.Spec.NodeName)})
	}
}

// tellVelero tells how a backup or a restore of Velero ends.
func (t *teller) tellVelero(e *record.Event) {
	_, name := trace.SplitName(e.Name)
	switch {
	case e.Verb != trace.VerbUpdate || e.Reason == "":
	case e.Reason != trace.ReasonCompleted:
		t.say(e, Bad, "Velero reports the ", strings.ToLower(e.Kind), " ", name, " as ", e.Reason)
	case trace.Has[trace.Warnings](e):
		t.say(e, Warn, "Velero reports the ", strings.ToLower(e.Kind), " ", name, " as Completed, with warnings")
	default:
		t.say(e, Plain, "Velero reports the ", strings.ToLower(e.Kind), " ", name, " as Completed")
	}
}

func (t *teller) tellSnapshot(e *record.Event, untaken map[string]bool) {
	const generated = 40 // Velero's own snapshots have long names, and its reports cover them
	_, name := trace.SplitName(e.Name)
	switch {
	case len(name) > generated || strings.HasPrefix(name, "velero-"):
	case e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady:
		t.sayOf(e, Good, ref(name), phrase{before: "The snapshot ", plural: "The snapshots ", one: " is ready", many: " are ready", waits: true})
	case e.Verb == trace.VerbRemove && !t.justCaused(e.At):
		t.say(e, Warn, "The snapshot ", name, " is gone")
	case e.Verb == trace.VerbEvent && e.Reason == "SnapshotContentCreationFailed" && !untaken[e.Name]:
		untaken[e.Name] = true
		t.say(e, Bad, "The snapshot ", name, " cannot be taken")
	}
}

// stillWaits returns a clause about what the member in a deleted pod waits for before it exits, or "".
func (t *teller) stillWaits(kill *record.Event) (clause string) {
	for i := range t.Rec.Events {
		switch e := &t.Rec.Events[i]; {
		case e.Seq > kill.Seq || e.Kind != trace.KindMember || e.Name != kill.Pod():
		case e.Verb == trace.VerbOpen:
			clause = ""
		case e.Verb == trace.VerbAwait:
			clause = ", still waiting " + e.Detail
		}
	}
	return clause
}
