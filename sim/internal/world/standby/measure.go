package standby

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
)

// cutover is a Cutover that is still measured.
type cutover struct {
	record.Cutover
	from, to *side
}

// begin records that a set gives up its writes, or loses them.
func (db *database) begin(from, to *side, seq int) *cutover {
	c := &cutover{record.Cutover{
		From: from.Side, To: to.Side, How: record.Unfinished, Began: db.all.run.Now(), Because: seq,
	}, from, to}
	db.cutovers = append(db.cutovers, c)
	return c
}

// unfinished returns the cut-over that waits for a promotion, or nil.
func (db *database) unfinished() *cutover {
	if n := len(db.cutovers); n > 0 && db.cutovers[n-1].How == record.Unfinished {
		return db.cutovers[n-1]
	}
	return nil
}

// lastFrom returns the last cut-over that took the writes from a set, or nil.
func (db *database) lastFrom(s *side) *cutover {
	for _, c := range slices.Backward(db.cutovers) {
		if c.from == s && c.How != record.Undone {
			return c
		}
	}
	return nil
}

// putInCharge makes the data of a set the one that counts.
func (db *database) putInCharge(s *side, how string, seq int) {
	old, c := db.inCharge, db.unfinished()
	old.token, s.token = nil, nil
	if s == old {
		if c != nil {
			c.How, c.Ended = record.Undone, db.all.run.Now()
		}
		return
	}
	if c == nil {
		c = db.begin(old, s, seq)
	}
	c.to, c.To, c.How, c.Ended, c.Back = s, s.Side, how, db.all.run.Now(), db.lastFrom(s) != nil
	for _, a := range s.lag() {
		a.left = c
	}
	db.inCharge = s
	old.in.failovers.End(workload.Part{Set: old.key()}, s.String()+" was promoted")
	db.all.dirty.Add(variable.Sets)
}

// Finish measures the cut-overs at the end of the run.
func (d *Databases) Finish() {
	for _, db := range d.databases {
		for at, c := range db.cutovers {
			from, until := time.Duration(0), d.run.Now()
			if at > 0 {
				from = db.cutovers[at-1].Ended
			}
			if at+1 < len(db.cutovers) {
				until = db.cutovers[at+1].Began
			}
			unmeasured := c.Cutover
			db.measurePause(c, from, until)
			db.measureLoss(c)
			db.measureStrays(c, from, until)
			d.rec.Cutovers = append(d.rec.Cutovers, c.Cutover)
			c.Cutover = unmeasured // after a preview it is measured again
		}
	}
	slices.SortStableFunc(d.rec.Cutovers, func(a, b record.Cutover) int { return cmp.Compare(a.Began, b.Began) })
}

// measurePause finds what each client that wrote to the old set went through until it wrote to the new one. It looks at
// the time between the cut-overs before and after.
func (db *database) measurePause(c *cutover, from, until time.Duration) {
	for _, cl := range db.all.clients.All() {
		last, first := db.gap(c, cl.Number, from, until)
		if last == 0 {
			continue
		}
		pause := measure.Pause(db.all.rec, cl.Number, last, cmp.Or(first, until))
		c.Refused += pause.Failed
		if first == 0 && pause.Failed > 0 {
			c.Waiting++
		}
		if first > 0 || pause.Failed > 0 {
			c.Paused = max(c.Paused, pause.Length())
		}
	}
}

// gap returns when a client first wrote to the set that a cut-over left in charge, and when it last wrote to the old
// one before; 0 for never.
func (db *database) gap(c *cutover, client int, from, until time.Duration) (last, first time.Duration) {
	next := c.to
	if c.How == record.Undone {
		next = c.from
	}
	for _, a := range db.acks {
		switch {
		case a.client != client || a.at < from || a.at > until:
		case a.by == next && c.Ended > 0 && a.at >= c.Ended:
			return last, a.at
		case a.by == c.from:
			last = a.at
		}
	}
	return last, 0
}

func (db *database) measureLoss(c *cutover) {
	var at []time.Duration
	for _, lost := range db.all.rec.Lost {
		if a := db.byValue[lost.Value]; a != nil && a.left == c {
			at = append(at, a.at)
		}
	}
	if c.Lost = len(at); c.Lost > 0 {
		c.LostFrom, c.LostSpan = slices.Min(at), slices.Max(at)-slices.Min(at)
	}
}

// strayLong is how long a connection must stay to count, unless the old set acknowledged writes: the nodes need some
// time to learn of the switch.
const strayLong = 2 * time.Second

func (db *database) measureStrays(c *cutover, from, until time.Duration) {
	for _, s := range db.strays {
		if s.to == c.from && from <= s.from && s.from < until && (s.writes > 0 || s.until-s.from >= strayLong) {
			c.Stayed++
			c.StayedFor = max(c.StayedFor, s.until-s.from)
			c.StayedWrites += s.writes
		}
	}
}
