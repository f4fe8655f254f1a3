// Package stuck is what the rules of all subjects share: the Finding and its Cure, and the Scan, which collects findings and answers
// the questions that all of them ask of a recording: who owns a pod, whether a node reports, which step began a fault.
package stuck

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Scan looks for what is stuck at one instant of a run: the rules read its snapshot and add their findings.
type Scan struct {
	*snapshot.Snapshot

	Patience time.Duration // how long something may be on its way before it counts as stuck

	Findings []Finding
	Index    map[string]int              // the index of an object's first finding
	earlier  map[time.Duration][]Finding // what was found at earlier instants; nil until somebody asks

	Representatives map[*corev1.Pod]*corev1.Pod // for a pod that is not explained itself the one that stands for it

	homes map[store.Key][]string // the namespaces of pods and sets, by kind and name; nil until a cure needs them

	FindAt func(time.Duration) []Finding // finds what was stuck at another instant
}

// NewScan is nil for a recording that shows nothing yet at that instant.
func NewScan(rec *record.Recording, at time.Duration) *Scan {
	now := snapshot.At(rec, at)
	if now == nil {
		return nil
	}
	return &Scan{Snapshot: now, Index: map[string]int{}, Representatives: map[*corev1.Pod]*corev1.Pod{}}
}

// Add completes a finding about an object with what led to it, and with the end of the fault that it came from.
func (s *Scan) Add(object string, f Finding) {
	f.Object, f.Clock = object, s.Rec.Clock
	s.backdate(&f)
	f.Chain = s.chain(append(slices.Clone(f.From), f.Accused))
	s.furnish(&f)
	if step := s.blame(&f); step != nil {
		when := fmt.Sprintf(" at %s (%s)", s.Instant(step.At), step.Detail)
		f.Because, f.Cause = snapshot.TheStep(step.Name)+when, step.Name+when
		if end := s.EndOf(step.Name); end > 0 && (f.Forever || end < f.Due) {
			f.UntilOf, f.Detaches = "", false
			f.Healed, f.Forever, f.Until = true, false, fmt.Sprintf("%s is healed%s", snapshot.TheStep(step.Name), s.When(" at ", end))
		}
	}
	if _, known := s.Index[object]; !known {
		s.Index[object] = len(s.Findings)
	}
	s.Findings = append(s.Findings, f)
}

// furnish completes the cures of a finding with the files that they apply, and with the faults that they end.
func (s *Scan) furnish(f *Finding) {
	f.Cure = slices.Clone(f.Cure)
	for i := range f.Cure {
		s.scaleByOperator(&f.Cure[i])
		s.keepData(f, &f.Cure[i])
		s.Address(f, &f.Cure[i])
	}
	f.Cure = distinct(f.Cure)
	slices.SortStableFunc(f.Cure, func(a, b Cure) int {
		switch {
		case a.Fallback == b.Fallback:
			return 0
		case a.Fallback:
			return 1
		}
		return -1
	})
	for i := range f.Cure {
		c := &f.Cure[i]
		s.spellTargets(c)
		s.throughOperator(c)
		if c.Heals {
			c.Do = append(c.Do, s.healing(f)...)
		}
		for j, do := range c.Do {
			if command, is := do.(lang.Kubectl); is && command.Files == nil {
				command.Files = f.Files
				c.Do[j] = command
			}
		}
	}
}

// healing ends the faults that last and are part of what led to a finding.
func (s *Scan) healing(f *Finding) (all []lang.Action) {
	known := map[string]bool{}
	for _, step := range f.Chain {
		e := s.Event(step.Seq)
		if e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && s.StillLasts(e.Name) && !known[e.Name] {
			known[e.Name] = true
			all = append(all, lang.Heal{Step: e.Name})
		}
	}
	return all
}

// FindingOf returns what was found about an object before, or nil.
func (s *Scan) FindingOf(object string) *Finding {
	if i, ok := s.Index[object]; ok {
		return &s.Findings[i]
	}
	return nil
}

// Impatient reports whether something has been so for longer than the scan's patience allows.
func (s *Scan) Impatient(since time.Duration) bool { return s.At-since >= s.Patience }
