package narration

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kro"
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
				t.say(e, Good, instance+" has all that its spec asks for")
			}
			held[instance] = false
		case kro.ReasonFailed:
			t.say(e, Bad, instance+" "+refusedChange(e.Detail))
			held[instance] = true
		case kro.ReasonWaiting, kro.ReasonPaused, kro.ReasonAbandons:
			t.say(e, kroTones[e.Reason], instance+" "+e.Detail)
			held[instance] = true
		default:
			t.say(e, kroTones[e.Reason], "kro "+e.Detail)
		}
	}
}

// refusedChange shortens the API server's words about a StatefulSet's fixed fields.
func refusedChange(detail string) string {
	state, rest, _ := strings.Cut(detail, ": ")
	object, why, _ := strings.Cut(rest, ": ")
	if strings.Contains(why, "field is immutable") || strings.Contains(why, "updates to statefulset spec") {
		return state + ": Kubernetes refuses the whole update of " + object + ", because it changes a fixed field"
	}
	return state + ": " + brief(rest)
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
				return fact{Bad, "the deletion of " + name + " hangs, and its objects are still there"}
			case state == kro.Failed:
				return fact{Bad, name + " is in the state ERROR, and lacks what its spec asks for"}
			case state == kro.InProgress && strings.HasSuffix(message, " does not exist") && !strings.HasPrefix(message, "resource "):
				return fact{Bad, name + " still waits: " + message}
			}
		}
	}
	return t.cutOff()
}

// cutOff says that kro has deleted a CronJob, and with it a Job that was running.
func (t *teller) cutOff() fact {
	for _, r := range t.jobs {
		if r.End == jobs.Unfinished && strings.HasPrefix(r.Of, "CronJob ") && slices.ContainsFunc(t.Rec.Events, func(e record.Event) bool {
			return byKro(&e) && e.Reason == kro.ReasonPruned && e.At > r.Began && strings.Contains(e.Detail, r.Of+",")
		}) {
			return fact{Warn, "kro deleted " + r.Of + ", which cut off its running Job"}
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
