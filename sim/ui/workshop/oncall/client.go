package oncall

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/requests"
)

// Client is what the application knows about its writes. It cannot know that an acknowledged write is lost.
type Client struct {
	Name, Service string
	Recent        []Tally // oldest first, one for each TallyPeriod
	Err           error   // of its latest write; nil if that was acknowledged
}

// Tally counts the writes that have ended in a period.
type Tally struct{ Acknowledged, Failed int }

// TallyPeriod is the period of a Tally.
const TallyPeriod = 5 * time.Second

// Client returns the state of the incident's client, with at most this many tallies.
func (s *Shift) Client(tallies int) Client {
	rec := s.Recording()
	c := Client{Name: rec.Scenario.Clients[0].Name, Service: rec.Scenario.Clients[0].Service}
	until := s.now().Truncate(TallyPeriod)
	tallies = min(tallies, int(until/TallyPeriod))
	for _, counted := range requests.InBuckets(rec, until-time.Duration(tallies)*TallyPeriod, until, tallies) {
		for _, b := range counted.Buckets {
			c.Recent = append(c.Recent, Tally{b.OK, b.Failed + b.Unknown})
		}
	}
	if n := len(rec.Requests); n > 0 && rec.Requests[n-1].Outcome != invariants.Acknowledged {
		c.Err = asReceived(lastError(rec))
	}
	return c
}

func lastError(rec *record.Recording) error {
	for i := range slices.Backward(rec.Events) {
		if attempt, is := rec.Events[i].Data.(trace.Request); is && attempt.Err != nil {
			return attempt.Err
		}
	}
	return record.ErrTimeout
}

// asReceived removes from an error what the network does not tell a client.
func asReceived(err error) error {
	if _, dropped := errors.AsType[trace.Barred](err); dropped {
		return record.ErrTimeout
	}
	if errors.Is(err, record.ErrNoBackend) { // kube-proxy rejects the connection
		return record.ErrRefused
	}
	return err
}
