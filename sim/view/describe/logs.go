package describe

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// LogOptions are the flags of kubectl logs. The zero value selects everything.
type LogOptions struct {
	Tail     *int          // how many of the last lines to show
	Since    time.Duration // how far back to go
	Previous bool          // only the last run of the container that has ended

	Selector  labels.Selector // chooses the pods, if the command names none
	Namespace string          // of these pods
}

// Logs returns what the run recorded about the containers of a pod up to an instant: when they started and ended,
// and what their processes did. The first line says that this is not a log.
func Logs(rec *record.Recording, at time.Duration, pod string) []string {
	return LogOptions{}.Of(rec, at, pod).Lines
}

// Of is Logs with these options.
func (o LogOptions) Of(rec *record.Recording, at time.Duration, pod string) Output {
	var found []*record.Event
	for i := 0; i < len(rec.Events) && rec.Events[i].At <= at; i++ {
		e := &rec.Events[i]
		if e.Kind == "Pod" && e.Name == pod && e.Verb == trace.VerbCreate {
			found = nil // the logs of an earlier pod are gone with it
		}
		if e.Kind != "Pod" && e.Pod() == pod || e.Kind == trace.KindMember && e.Name == pod {
			found = append(found, e)
		}
	}
	if o.Previous {
		if found = previousRun(found); found == nil {
			const refusal = "Error from server (BadRequest)"
			return Output{Err: fmt.Errorf("%s: previous terminated container in pod %q not found", refusal, pod)}
		}
	}
	lines := []string{"# This is the simulator's record of " + pod + ", not a log: no real container runs.", ""}
	if len(found) == 0 {
		return Output{Lines: append(lines, "None of its containers has started yet.")}
	}
	if o.Tail != nil {
		found = found[max(len(found)-*o.Tail, 0):]
	}
	for _, e := range found {
		if o.Since == 0 || e.At >= at-o.Since {
			lines = append(lines, padded(Stamp(e.At, rec.Virtual))+"  "+story.Sentence(e, record.Detail))
		}
	}
	return Output{Lines: lines}
}

// previousRun returns the events of the last ended run of the container that started last, or nil.
func previousRun(events []*record.Event) []*record.Event {
	running, ended, last := map[string]int{}, map[string][]*record.Event{}, ""
	for i, e := range events {
		start, runs := running[e.Name]
		switch {
		case e.Kind != trace.KindContainer:
		case e.Verb == trace.VerbStart:
			if runs { // it ended with its node
				ended[e.Name] = events[start:i]
			}
			running[e.Name], last = i, e.Name
		case runs && (e.Verb == trace.VerbExit || e.Verb == trace.VerbKill):
			ended[e.Name] = events[start : i+1]
			delete(running, e.Name)
		}
	}
	return ended[last]
}

// Selected returns the records of all pods that the selector matches at an instant.
func (o LogOptions) Selected(rec *record.Recording, at time.Duration) (out Output) {
	if now := snapshot.At(rec, at); now != nil {
		for pod := range store.In[*corev1.Pod](now.View, o.Namespace) {
			if o.Selector.Matches(labels.Set(pod.Labels)) {
				out.Add(o.Of(rec, at, snapshot.NameOf(pod)))
			}
		}
	}
	if len(out.Text()) == 0 {
		out.Lines = []string{"No resources found in " + o.Namespace + " namespace."}
	}
	return out
}

// Stamp is words.Clock to the millisecond.
func Stamp(at, of time.Duration) string {
	at = at.Round(time.Millisecond)
	if words.Dialled(of) {
		return fmt.Sprintf("%s.%03d", words.Clock(at, of), at.Milliseconds()%1000)
	}
	return words.Millis(at)
}

// padded aligns instants that are listed below each other.
func padded(instant string) string {
	for len(instant) < 11 {
		instant = " " + instant
	}
	return instant
}
