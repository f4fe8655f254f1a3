package pods

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// refusal is a pod that its set's controller cannot create.
type refusal struct {
	*Snapshot
	set         *appsv1.StatefulSet
	pod         string        // its name
	gone        time.Duration // since when it has been missing
	first, last *record.Event // the controller's failures since then
	says        string

	template *corev1.PodTemplateSpec // that the pod is created from
	old      string                  // its revision, if that is not the set's newest
}

// NotCreated reports sets that lack a pod which their controller cannot create.
func NotCreated(s *Snapshot) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		r := refusalOf(s, set)
		if r == nil || !s.Impatient(r.first.At) {
			continue
		}
		f := Finding{State: stuck.ReadyOf(set), Since: r.first.At, Forever: true, From: []int{r.first.Seq}, Details: []string{"the controller says: " + r.last.Detail}}
		r.explain(&f)
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}

// refusalOf finds the first of a set's missing pods whose creation fails; nil if there is none. The controller tries again ever more rarely, so that the
// last failure says nothing about how long this has gone on.
func refusalOf(s *Snapshot, set *appsv1.StatefulSet) *refusal {
	for _, name := range s.Absent(set) {
		r := &refusal{Snapshot: s, set: set, pod: name, gone: missingSince(s, set, name)}
		s.Last("StatefulSet", snapshot.NameOf(set), func(e *record.Event) bool {
			if e.At >= r.gone && e.Verb == trace.VerbEvent && e.Reason == "FailedCreate" && strings.Contains(e.Detail, " Pod "+name+" in StatefulSet ") {
				r.first, r.last = e, cmp.Or(r.last, e)
			}
			return e.At < r.gone
		})
		if r.first != nil {
			_, r.says, _ = strings.Cut(r.last.Detail, " failed error: ")
			_, ordinal := identity.OfName(name)
			r.template, r.old = s.TemplateFor(set, ordinal)
			return r
		}
	}
	return nil
}

// missingSince is since when a set has wanted a pod that does not exist.
func missingSince(s *Snapshot, set *appsv1.StatefulSet, name string) time.Duration {
	since := s.At
	for _, frame := range slices.Backward(s.Rec.Frames) {
		if frame.At > s.At {
			continue
		}
		was, there := store.Get[*appsv1.StatefulSet](frame.Store, set.Namespace, set.Name)
		_, made := store.Get[*corev1.Pod](frame.Store, set.Namespace, name)
		if _, ordinal := identity.OfName(name); !there || made || !identity.Wants(was, ordinal) {
			break
		}
		since = frame.At
	}
	return since
}

// explain names what refuses the pod, and the cures that fit it.
func (r *refusal) explain(f *Finding) {
	defer r.outdated(f)
	for _, explains := range []func(*refusal, *Finding) bool{
		(*refusal).byQuota, (*refusal).byLimitRange, (*refusal).byDefaultLimit, (*refusal).byAccount, (*refusal).byPriorityClass, (*refusal).byClaim, (*refusal).byLength,
	} {
		if explains(r, f) {
			return
		}
	}
	f.Rule = fmt.Sprintf("The API server refuses %s: %s.", r.pod, r.says)
	f.Source = "pkg/controller/statefulset/stateful_pod_control.go:CreateStatefulPod"
	f.Cure = []Cure{stuck.Manual("correct what the message reports in the template of " + r.set.Name)}
}

// accuse blames a change of the object that refuses the pod, if the pod existed before that change.
func (r *refusal) accuse(f *Finding, kind store.Kind, name string) {
	changed := r.Last(kind.String(), name, func(e *record.Event) bool {
		cause := r.Event(e.Cause)
		return (e.Verb == trace.VerbCreate || e.Verb == trace.VerbUpdate) && cause != nil && cause.Kind == trace.KindStep
	})
	born := r.LastAbout("Pod", trace.Name(r.set.Namespace, r.pod), trace.VerbCreate, "")
	if changed != nil && born != nil && born.Seq < changed.Seq {
		f.Accused = changed.Seq
	}
}

// tryAgain makes the controller of a set try at once. It has failed so often that it would otherwise wait for minutes, unless the set changes. Each time takes another value.
func tryAgain(set *appsv1.StatefulSet, value string) kubecmd.Line {
	return kubecmd.On(set).Annotate("try", value)
}

// atOnce explains that command.
const atOnce = "the annotation makes the controller retry at once instead of after a back-off of up to 17 minutes"

// byClaim explains a pod that waits for a claim to be deleted.
func (r *refusal) byClaim(f *Finding) bool {
	_, rest, is := strings.Cut(r.says, "pvc ")
	name, _, deleted := strings.Cut(rest, " is being deleted")
	claim, there := store.Get[*corev1.PersistentVolumeClaim](r.View, r.set.Namespace, name)
	if !is || !deleted || !there {
		return false
	}
	f.Rule = "A StatefulSet creates a pod only when all of its claims exist and none is being deleted. Claim " + name + " is being deleted"
	f.Source = "pkg/controller/statefulset/stateful_pod_control.go:createPersistentVolumeClaims"
	for _, user := range r.Users(claim) {
		f.Rule += ", but stays while the pod " + snapshot.NameOf(user) + " mounts it"
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(user).Delete(), "releases the claim; the new one starts empty"))
	}
	if others := slices.DeleteFunc(slices.Clone(claim.Finalizers), func(name string) bool { return name == "kubernetes.io/pvc-protection" }); len(others) > 0 {
		f.Rule += ", but keeps the finalizer " + strings.Join(others, ", ")
		f.Cure = append(f.Cure, storage.RemoveFinalizers(claim))
	}
	f.Rule += "."
	return true
}
