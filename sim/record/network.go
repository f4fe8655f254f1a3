package record

import (
	"time"

	"statefulsim/network"
)

// Place is the source or the destination of a message. Side is one side of a network fault.
//
// To see their fields: go doc statefulsim/network.Side
type (
	Place = network.Place
	Side  = network.Side
)

// Cut is a network fault of a step: it drops, holds or degrades the messages between two sides.
type Cut struct {
	Step      string // its name, as in events
	Action    string // its key in the scenario language: "partition", "hold" or "degrade"
	From, To  Side
	Except    Side          // the places that are on neither side
	OneWay    bool          // only messages from From to To are affected
	At, Until time.Duration // when it was active; Until is 0 if it lasted until the end of the run
	Seq       int           // the event with which the step began
}

// Hits reports whether the fault affects messages from one place to another.
func (c *Cut) Hits(from, to Place) bool {
	if c.Except.Has(from) || c.Except.Has(to) {
		return false
	}
	return c.From.Has(from) && c.To.Has(to) || !c.OneWay && c.From.Has(to) && c.To.Has(from)
}

// Lasts reports whether the fault is active at a time of the run.
func (c *Cut) Lasts(at time.Duration) bool { return c.At <= at && (c.Until == 0 || at < c.Until) }
