// Package snapshot gives access to the state of a recorded run at one time: its objects, the events until then, and the active faults.
package snapshot

import (
	"sort"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
)

// Snapshot is the state of a run at one time: its objects, the events until then, and the active faults.
type Snapshot struct {
	Rec    *record.Recording
	At     time.Duration
	Frame  *record.Frame
	View   *store.View
	Events []record.Event // the events until then
	epoch  time.Time      // the start of the run
	faults []Fault        // the active ones, oldest first

	recalled  []record.Event                           // see past
	histories map[subject][]*record.Event              // the events by object; nil until first used
	mounts    map[store.Key][]*corev1.Pod              // the pods that mount each claim; likewise
	attached  map[string][]*storagev1.VolumeAttachment // the attachments of each volume; likewise
}

// At returns the Snapshot of a recording at a time, or nil if there are no objects yet.
func At(rec *record.Recording, at time.Duration) *Snapshot {
	if at > rec.Virtual {
		at = rec.Virtual
	}
	n := sort.Search(len(rec.Frames), func(i int) bool { return rec.Frames[i].At > at })
	if n == 0 {
		return nil
	}
	frame := &rec.Frames[n-1]
	s := &Snapshot{Rec: rec, At: at, Frame: frame, View: frame.Store, Events: until(rec.Events, at)}
	if rec.Scenario != nil && rec.Scenario.From != nil {
		s.epoch = rec.Scenario.Begins
	} else if first, ok := store.Get[*corev1.Namespace](rec.Frames[0].Store, "", corev1.NamespaceDefault); ok {
		s.epoch = first.CreationTimestamp.Time // the first object that every run creates
	}
	s.faults = s.lasting()
	return s
}

// until returns the events up to a time. There can be later ones than the last frame: no object changes while the API server is away.
func until(events []record.Event, at time.Duration) []record.Event {
	return events[:sort.Search(len(events), func(i int) bool { return events[i].At > at })]
}

// Since converts a time in an API object to a time of the run.
func (s *Snapshot) Since(t time.Time) time.Duration { return t.Sub(s.epoch) }

// Instant words a time of the run as the clock of its recording has it.
func (s *Snapshot) Instant(at time.Duration) string { return s.Rec.Clock.At(at) }

// Date converts a time of the run to a time as API objects have it.
func (s *Snapshot) Date(at time.Duration) time.Time { return s.epoch.Add(at) }
