package describe

import (
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// Logs returns what the run recorded about the containers of a pod up to an instant: when they started and ended, and what their processes did. The
// first line says that this is not a log.
func Logs(rec *record.Recording, at time.Duration, pod string) []string {
	lines := []string{"# This is the simulator's record of " + pod + ", not a log: no real container runs.", ""}
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.At > at {
			break
		}
		if e.Kind != "Pod" && e.Pod() == pod || e.Kind == trace.KindMember && e.Name == pod {
			lines = append(lines, padded(words.Millis(e.At))+"  "+story.Sentence(e, record.Detail))
		}
	}
	if len(lines) == 2 {
		lines = append(lines, "None of its containers has started yet.")
	}
	return lines
}

// padded aligns instants that are listed below each other.
func padded(instant string) string {
	for len(instant) < 11 {
		instant = " " + instant
	}
	return instant
}
