package serve

import (
	"bytes"
	"context"
	"errors"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// Each look at the story reads the whole recording, so the pause between two looks grows with it.
const (
	shortestPause = 200 * time.Millisecond
	pausePerEvent = 10 * time.Microsecond
	// hindsight is how long after the last news the story gets another look: some moments, such as an outage, show only after a while.
	hindsight = 3 * time.Second
)

// Moments calls f with the moments of the story so far. With follow it calls f again with new ones, until f returns false or ctx or the world ends.
func (s *Server) Moments(ctx context.Context, follow bool, f func([]Moment) bool) error {
	told := teller{}
	for news := true; ; {
		rec, err := s.live.Snapshot()
		if errors.Is(err, sim.ErrEnded) && follow {
			return nil
		}
		if err != nil || !f(told.fresh(rec)) || !follow {
			return err
		}
		if !s.sleep(ctx, shortestPause+time.Duration(len(rec.Events))*pausePerEvent) {
			return nil
		}
		longest := time.Minute
		if news {
			longest = hindsight
		}
		news = s.await(ctx, longest, s.live.Notify, func() bool { return hasHeadline(s.live.Events(rec.Total())) })
		if ctx.Err() != nil {
			return nil
		}
	}
}

func hasHeadline(events []sim.Event) bool {
	for i := range events {
		if events[i].Level == sim.Headline {
			return true
		}
	}
	return false
}

// teller counts the moments that it has told, by their instants. Their words may change as the story goes on.
type teller map[time.Duration]int

// fresh returns the moments of a recording that have not been told.
func (t teller) fresh(rec *sim.Recording) (fresh []Moment) {
	count := map[time.Duration]int{}
	for _, m := range narration.Of(story.Of(rec)).Moments {
		if count[m.At]++; count[m.At] > t[m.At] {
			t[m.At]++
			fresh = append(fresh, Moment{Seconds: m.At.Seconds(), Tone: string(m.Tone), Cause: m.Cause, Text: m.Text})
		}
	}
	return fresh
}

// moments answers /sim/moments with one line of JSON for each moment.
func (s *Server) moments(call *call, follow bool) error {
	if err := call.stream(&s.watches, "application/x-ndjson"); err != nil {
		return err
	}
	return s.Moments(call.r.Context(), follow, func(moments []Moment) bool {
		var lines bytes.Buffer
		for _, m := range moments {
			_ = jsonout.Line(&lines, m) // it has nothing that cannot be encoded
		}
		return call.flush(lines.Bytes())
	})
}
