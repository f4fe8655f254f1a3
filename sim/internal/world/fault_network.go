package world

import (
	"statefulsim/network"
	"statefulsim/scenarios"
)

// doToLinks creates a network fault.
func (c *watched) doToLinks(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Partition:
		return c.partition(a, step, seq)
	case scenarios.Hold:
		from, to, err := c.sides(a.From, a.To)
		if err != nil {
			return nil, err
		}
		c.Network.Hold(step, from, to)
		return c.shown(Cut{Action: "hold", From: from, To: to}, step, seq, c.world.blamed(step, seq)), nil
	case scenarios.Degrade:
		from, to, err := c.sides(a.From, a.To)
		if err != nil {
			return nil, err
		}
		c.Network.Degrade(step, from, to, network.Quality{Latency: a.Latency, Jitter: a.Jitter, Loss: a.Loss, Duplicate: a.Duplicate,
			Reorder: a.Reorder, Bandwidth: a.Bandwidth})
		return c.shown(Cut{Action: "degrade", From: from, To: to}, step, seq, c.world.blamed(step, seq)), nil
	}
	return c.failDNS(action.(scenarios.FailDNS))
}

func (c *watched) partition(a scenarios.Partition, step string, seq int) (undo func(), err error) {
	from, to, err := c.sides(a.From, a.To)
	if err != nil {
		return nil, err
	}
	var except network.Side
	if a.Except.Kind != "" {
		if except, err = c.side(a.Except); err != nil {
			return nil, err
		}
	}
	c.Network.Cut(step, from, to, except, a.OneWay)
	return c.shown(Cut{Action: "partition", From: from, To: to, Except: except, OneWay: a.OneWay}, step, seq, c.world.blamed(step, seq)), nil
}

// shown adds a network fault to the recording, with its end.
func (c *watched) shown(cut Cut, step string, seq int, undo func()) func() {
	cut.Step, cut.At, cut.Seq = step, c.Now(), seq
	c.world.rec.Cuts = append(c.world.rec.Cuts, cut)
	i := len(c.world.rec.Cuts) - 1
	return func() {
		c.world.rec.Cuts[i].Until = c.Now()
		undo()
	}
}
