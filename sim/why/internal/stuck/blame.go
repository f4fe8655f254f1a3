package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// BegunBy returns the step of the scenario that an event goes back to, or nil.
func (s *Snapshot) BegunBy(seq int) *record.Event {
	for e := s.Event(seq); e != nil; e = s.Event(e.Cause) {
		if e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && !s.ChangesNothing(e) {
			return e
		}
	}
	return nil
}

// ChangesNothing reports whether an event is the begin of a step that is only the time that people need, or a command that reads or waits: nothing is stuck
// because of that.
func (s *Snapshot) ChangesNothing(e *record.Event) bool {
	if e.Kind != trace.KindStep || e.Verb != trace.VerbBegin {
		return false
	}
	step := s.Step(e.Name)
	if step == nil {
		return false
	}
	if _, is := step.Do.(lang.People); is {
		return true
	}
	command, _ := step.Do.(lang.Kubectl)
	return cmdline.ReadOnly(command.Do)
}

// blame returns the step of the scenario that brought a finding about, or nil: the one behind the event that its rule accuses, or else the first of
// its chain, and of these one whose effect lasts before any other.
func blame(s *Snapshot, f *Finding) (first *record.Event) {
	if step := s.BegunBy(f.Accused); step != nil {
		return step
	}
	for _, step := range f.Chain {
		e := s.Event(step.Seq)
		if e.Kind != trace.KindStep || e.Verb != trace.VerbBegin {
			continue
		}
		if s.StillLasts(e.Name) {
			return e
		}
		first = cmp.Or(first, e)
	}
	return first
}

// backdate sees to it that a finding is not put down to what came later. Whatever was stuck before a step began is not stuck because of it, unless the
// rule itself accuses the step. Anything else has waited only since that step.
func backdate(s *Snapshot, f *Finding) {
	late, accused := firstAfter(s, f.Since, f.From), firstAfter(s, f.Since, []int{f.Accused})
	if late == nil && accused == nil {
		return
	}
	was := foundBefore(s, cmp.Or(late, accused), f)
	switch {
	case was == nil && late != nil:
		f.Since = late.At
	case was == nil:
	case was.Rule == f.Rule:
		f.From, f.Accused = slices.Clone(was.From), was.Accused
	case f.replaces(was):
		if accused == nil {
			f.From, f.Accused = slices.Clone(was.From), cmp.Or(f.Accused, was.Accused)
			return
		}
		f.Details = append(f.Details, fmt.Sprintf("before %s at %s something else blocked it: %s", snapshot.TheStep(accused.Name), s.Instant(accused.At), was.Rule))
	default:
		comesOnTop(s, f, was, cmp.Or(late, accused))
	}
}

// inherit gives a finding the causes of its predecessor, if the step that it would blame has only recreated or
// restarted what the same rule held back already.
func inherit(s *Snapshot, f *Finding) {
	step := blame(s, f)
	if step == nil || s.BegunBy(f.Accused) != nil || s.StillLasts(step.Name) || !unreadyBefore(s, step, f.Object) {
		return
	}
	if was := foundBefore(s, step, f); was != nil && was.Forever && f.heldBackLike(was) {
		f.From, f.Accused, f.Since, f.Chain = slices.Clone(was.From), was.Accused, was.Since, slices.Clone(was.Chain)
	}
}

// heldBackLike reports whether two findings have the same obstacle. For a pod without a node only the details tell:
// the rule and the scheduler's message are the same for any label or amount.
func (f *Finding) heldBackLike(other *Finding) bool {
	if f.Unscheduled.Message != "" {
		return slices.Equal(f.Details, other.Details)
	}
	return f.Rule == other.Rule
}

// unreadyBefore reports whether a pod, a PVC or a StatefulSet was not ready just before a step. That costs much less
// than applying all rules to that instant.
func unreadyBefore(s *Snapshot, step *record.Event, object string) bool {
	before := snapshot.At(s.Rec, step.At-time.Nanosecond)
	if before == nil {
		return false
	}
	kind, rest, _ := strings.Cut(object, " ")
	namespace, name := trace.SplitName(rest)
	switch kind {
	case store.Pod.String():
		pod, there := store.Get[*corev1.Pod](before.View, namespace, name)
		return there && !snapshot.Settled(pod)
	case store.PersistentVolumeClaim.String():
		claim, there := store.Get[*corev1.PersistentVolumeClaim](before.View, namespace, name)
		return there && claim.Status.Phase != corev1.ClaimBound
	case store.StatefulSet.String():
		set, there := store.Get[*appsv1.StatefulSet](before.View, namespace, name)
		return there && int(set.Status.ReadyReplicas) < identity.Replicas(set)
	}
	return false
}

// firstAfter is the first step after an instant to which one of some events goes back, or nil.
func firstAfter(s *Snapshot, at time.Duration, events []int) (first *record.Event) {
	for _, seq := range events {
		if step := s.BegunBy(seq); step != nil && step.At > at && (first == nil || step.Seq < first.Seq) {
			first = step
		}
	}
	return first
}

// replaces reports whether a finding says all that holds up its object now, whatever did before: it comes from the same rule, or from the scheduler, which
// looks at everything again each time.
func (f *Finding) replaces(was *Finding) bool {
	return f.PodRule == was.PodRule || f.State == string(corev1.PodPending) && was.State == f.State
}

// comesOnTop adds the trouble that a later step brought to the one before it, which lasts: to end one of them is not enough.
func comesOnTop(s *Snapshot, f, was *Finding, late *record.Event) {
	f.From, f.Accused = slices.Clone(was.From), was.Accused
	f.Details = append(slices.Clone(was.Details), fmt.Sprintf("since %s at %s there is another problem: %s", snapshot.TheStep(late.Name), f.Clock.At(late.At), f.Rule))
	f.Rule, f.Cited, f.Source, f.Links = was.Rule, was.Cited, was.Source, was.Links
	cures := slices.Concat(was.Cure, f.Cure)
	if len(was.Cure) > 0 && len(f.Cure) > 0 {
		cures = append([]Cure{Both(s, f, was.Cure[0], f.Cure[0])}, cures...)
	}
	f.Cure = cures
	f.Needs(was.Files)
}

// foundBefore is what was found about the same thing just before a step began; nil if it was not stuck then.
func foundBefore(s *Snapshot, step *record.Event, f *Finding) *Finding {
	at := step.At - time.Nanosecond
	type key time.Duration
	found := Cached(s, key(at), func() []Finding { return s.FindAt(at) })
	for i := range found {
		if was := &found[i]; was.Object == f.Object && was.AboutMembers() == f.AboutMembers() && was.Since <= f.Since {
			return was
		}
	}
	return nil
}
