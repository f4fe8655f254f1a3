package jobs

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Gap is something that a container does in reality, and not in the run.
type Gap struct {
	Of     string // the CronJob, the Job, the container, or Velero
	What   string
	At     trace.Abandoned // where its script has ended at a limit; else empty
	Copies bool            // it copies or restores data, or decides whether that works
}

// Abandoned reports whether a script has ended at a limit.
func (g Gap) Abandoned() bool { return g.At.Pod != "" }

func (g Gap) String() string {
	if g.At.Where != "" {
		return g.Of + " (" + g.At.Where + "): " + g.What
	}
	return g.Of + ": " + g.What
}

// IsGap reports whether an event says that something is not simulated. What members of databases say is for package limits.
func IsGap(e *record.Event) bool {
	if e.Kind == trace.KindMember || e.Kind == trace.KindInstance || e.Kind == trace.KindPeer {
		return false
	}
	skipped, _ := e.Data.(trace.Skipped)
	return e.Reason == trace.ReasonUndecided || e.Reason == trace.ReasonSkipped && skipped.Unsimulated
}

// Gaps returns all that containers and Velero say is not simulated, each once.
func Gaps(events []record.Event) (all []Gap) {
	for i := range events {
		e := &events[i]
		if !IsGap(e) {
			continue
		}
		at, _ := e.Data.(trace.Abandoned)
		skipped, _ := e.Data.(trace.Skipped)
		g := Gap{Of(e.Name), cmp.Or(skipped.Why, e.Detail), at, e.Verb != trace.VerbSkip || e.Reason == trace.ReasonUndecided}
		if e.Kind != trace.KindContainer {
			g.Of = "Velero"
		}
		if !slices.Contains(all, g) {
			all = append(all, g)
		}
	}
	return all
}

// RestsOnGap reports whether a recovery after a disaster depends on a copy that is not simulated: a restore is not, or a backup is not and no other
// copy came back. Data that is there all the same has survived elsewhere, and proves nothing about the copy.
func RestsOnGap(rec *record.Recording, disaster time.Duration) bool {
	dumps, restored := false, false
	for i := range rec.Events {
		switch e := &rec.Events[i]; {
		case IsGap(e) && e.Verb == trace.VerbLoad && e.At >= disaster:
			return true
		case IsGap(e):
			dumps = dumps || e.Verb == trace.VerbDump
		case e.At >= disaster:
			restored = restored || trace.Has[trace.Loaded](e) || trace.Has[trace.Recovered](e)
		}
	}
	volumes := map[string]bool{}
	for _, l := range rec.Lives {
		restored = restored || l.From >= disaster && !l.Empty && !volumes[l.Volume]
		volumes[l.Volume] = true
	}
	return dumps && !restored
}
