package narration

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/kro"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// kroTones has the tones of the events that kro words itself.
var kroTones = map[string]Tone{
	kro.ReasonWaiting: Warn, kro.ReasonPaused: Plain, kro.ReasonAdopted: Warn,
	kro.ReasonReverted: Warn, kro.ReasonPruned: Plain, kro.ReasonRemoved: Plain, kro.ReasonAbandons: Warn,
}

func byKro(e *record.Event) bool { return e.Actor == lang.Kro && e.Verb == trace.VerbLog }

// tellInstances tells what kro does for the instances of its definitions. That one is ACTIVE is news only after it was held up.
func (t *teller) tellInstances() {
	held := map[string]bool{}
	for i := range t.Rec.Events {
		e := &t.Rec.Events[i]
		if !byKro(e) {
			continue
		}
		instance := e.Kind + " " + e.Name
		switch e.Reason {
		case kro.ReasonActive:
			if held[instance] {
				t.say(e, Good, instance, " has all that its spec asks for")
			}
			held[instance] = false
		case kro.ReasonFailed:
			t.say(e, Bad, instance, " ", refusedChange(e))
			held[instance] = true
		case kro.ReasonWaiting, kro.ReasonPaused, kro.ReasonAbandons:
			t.say(e, kroTones[e.Reason], instance, " ", e.Detail)
			held[instance] = true
		default:
			t.say(e, kroTones[e.Reason], "kro ", e.Detail)
		}
	}
}

// refusedChange words the state ERROR, and shortens the API server's words about a StatefulSet's fixed fields.
func refusedChange(e *record.Event) string {
	refused, _ := e.Data.(kro.Refusal)
	if _, fixed := store.FixedField(refused.Err); fixed {
		return "is in the state ERROR: Kubernetes refuses the whole update of " + refused.Object + ", because it changes a fixed field"
	}
	return clipped(e.Detail)
}

// lacksObject reports whether the last thing that an instance has waited for is an object that is still missing.
func (t *teller) lacksObject(instance store.Object, view *store.View) bool {
	kind, name := store.KindOf(instance).String(), trace.Name(instance.GetNamespace(), instance.GetName())
	for _, e := range slices.Backward(t.Rec.Events) {
		if byKro(&e) && e.Kind == kind && e.Name == name && (e.Reason == kro.ReasonWaiting || e.Reason == kro.ReasonPaused) {
			missing, is := e.Data.(kro.Missing)
			if is {
				_, exists := view.Object(kro.KeyOf(view, missing))
				return !exists
			}
			break
		}
	}
	return false
}

// unfinished says which instance kro has left undone at the end.
func (t *teller) unfinished() fact {
	if len(t.Rec.Frames) == 0 || t.Rec.Scenario.KroIfUsed() == nil {
		return fact{}
	}
	view := t.Rec.Frames[len(t.Rec.Frames)-1].Store
	for d := range view.Definitions() {
		for instance := range view.Resources(d.Of()) {
			name, managed := instance.GetKind()+" "+trace.Name(instance.GetNamespace(), instance.GetName()), kro.DefinitionOf(store.KindOf(instance), view) != nil
			switch state, message := kro.StatusOf(instance); {
			case !slices.Contains(instance.GetFinalizers(), kro.Finalizer):
			case !managed && instance.GetDeletionTimestamp() != nil:
				return fact{tone: Bad, text: "the deletion of " + name + " hangs, and its objects are still there"}
			case state == kro.Failed:
				return fact{tone: Bad, text: name + " is in the state ERROR, and lacks what its spec asks for"}
			case state == kro.InProgress && t.lacksObject(instance, view):
				return fact{tone: Bad, text: name + " still waits: " + message}
			}
		}
	}
	return t.cutOff()
}

// cutOff says that kro has deleted a CronJob, and with it a Job that was running.
func (t *teller) cutOff() fact {
	for _, r := range t.jobs {
		if r.End == jobs.Unfinished && slices.ContainsFunc(t.Rec.Events, func(e record.Event) bool {
			deleted, _ := e.Data.(kro.Deleted)
			return e.Reason == kro.ReasonPruned && e.At > r.Began && slices.ContainsFunc(deleted, func(obj store.Object) bool {
				return store.KindOf(obj) == store.CronJob && trace.Name(obj.GetNamespace(), obj.GetName()) == r.CronJob
			})
		}) {
			return fact{tone: Warn, text: "kro deleted " + r.Of + ", which cut off its running Job"}
		}
	}
	return fact{}
}

// collectedFor says why the garbage collector deletes a claim.
func (t *teller) collectedFor(e *record.Event) string {
	if claim, ok := before[*corev1.PersistentVolumeClaim](t, e, e.Name); ok {
		for _, owner := range claim.OwnerReferences {
			if owner.Kind != store.StatefulSet.String() && owner.Kind != store.Pod.String() {
				return ", because the " + owner.Kind + " " + owner.Name + " was the owner"
			}
		}
	}
	return ", as the retention policy says"
}
