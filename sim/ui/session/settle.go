package session

import (
	"time"

	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// Run is a simulated state of a session.
type Run interface {
	Stories() *story.World
	Narration() *narration.Narration
}

// How long a run with a fixed end goes on after a command.
const (
	glimpse   = 15 * time.Second // in any case
	aftermath = 2 * time.Minute  // if the command came at its end, or has left something broken
	eviction  = 6 * time.Minute  // Kubernetes waits this long before it gives up a node's pods and volumes
)

// Settle extends a run that ends before its last command has had its effect, and returns the run to show. before and
// now are the runs without and with that command. simulate runs the session as it is at the time of the call.
func Settle[R Run](s *Session, before, now R, simulate func() (R, error)) (R, error) {
	var err error
	extend := func(by time.Duration) {
		s.now.end += by
		now, err = simulate()
	}
	left := func() time.Duration { return s.now.end - s.now.at }
	if left() <= reaction {
		end := before.Stories().Rec.Virtual + max(s.Further(), aftermath)
		if extend(end - s.now.end); err != nil {
			return now, err
		}
	}
	known, found := problems(before), problems(now)
	undecided := now.Narration().Undecided >= s.now.at
	mayRecover := found > known && left() < aftermath || found > 0 && left() < 2*glimpse
	if undecided || mayRecover || left() < glimpse {
		if extend(time.Minute); err != nil {
			return now, err
		}
	}
	if problems(now) <= known || left() > eviction+time.Minute {
		return now, nil
	}
	shorter, end := now, s.now.end
	if extend(eviction); err != nil {
		return now, err
	}
	if _, more := now.Narration().Next(end, false); !more {
		now, s.now.end = shorter, end
	}
	return now, nil
}

// problems counts what is still wrong at the end of a run.
func problems(r Run) (n int) {
	for _, s := range r.Stories().Stories {
		for pod := range s.At(s.Rec.Virtual).Pods() {
			healthy := pod.State == story.Serving || pod.State == story.Primary || pod.Status == "Completed"
			if !healthy || len(pod.Truth.Remarks()) > 0 {
				n++
			}
		}
	}
	if r.Narration().Outcome.Intervention().Tone == narration.Bad {
		n++
	}
	return n
}
