package lab

import (
	"cmp"
	"errors"
	"strconv"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
)

// Client reads or writes at a steady pace. It stays with a member until a request fails there, and then takes the next one.
type Client struct {
	Reads   bool
	Level   string
	Every   time.Duration // 50ms by default
	Timeout time.Duration // 2s by default
	Waits   bool          // it begins no request while one is unanswered
	At      int           // the member that it uses
	Stays   bool          // it knows no other
	Spreads bool          // it uses the members in turn, as gRPC does
	Pauses  time.Duration // for so long it sends nothing when all members have failed it, one after the other
	Key     string        // its only key; by default it has eight
	// KeepsMap makes it stay with a member that fails, until that names another or its map of a database in parts is this old.
	KeepsMap time.Duration
	// Heartbeat makes it keep its connection through errors, until that breaks or has been silent for so long. It then waits for Reconnects.
	Heartbeat, Reconnects time.Duration

	Errors map[string]int // how often it has got each

	lab    *Lab
	number int
	begun  int
	open   int
	failed int           // how many members in a row
	paused time.Duration // until when
	mapped time.Duration // when it last loaded its map
	ended  bool
	heard  time.Duration // when its connection last showed life
	served []time.Duration
}

// Add starts a client.
func (l *Lab) Add(c Client) *Client {
	c.lab, c.number, c.Errors = l, l.clients, map[string]int{}
	c.Every, c.Timeout = cmp.Or(c.Every, 50*time.Millisecond), cmp.Or(c.Timeout, 2*time.Second)
	c.mapped = l.now
	l.clients++
	l.After(c.Every, c.tick)
	return &c
}

// End stops the client.
func (c *Client) End() { c.ended = true }

// Served returns when the last request succeeded.
func (c *Client) Served() time.Duration {
	if len(c.served) == 0 {
		return 0
	}
	return c.served[len(c.served)-1]
}

// Gap returns the longest time without a success from an instant until now.
func (c *Client) Gap(from time.Duration) (longest time.Duration) {
	for _, at := range append(c.served, c.lab.now) {
		if at > from {
			longest, from = max(longest, at-from), at
		}
	}
	return longest
}

func (c *Client) tick() {
	if c.ended {
		return
	}
	c.lab.After(c.Every, c.tick)
	if c.Waits && c.open > 0 || c.lab.now < c.paused {
		return
	}
	c.begun++
	c.open++
	key := cmp.Or(c.Key, "k"+strconv.Itoa(c.lab.dice.Choose("key", strconv.Itoa(c.number), 8)))
	var request any = workload.Read{Key: key, Level: c.Level, Direct: c.Stays}
	if !c.Reads {
		request = workload.Write{Key: key, Value: strconv.Itoa(c.number) + "." + strconv.Itoa(c.begun), Level: c.Level, Direct: c.Stays}
	}
	at := c.At
	if c.Spreads {
		at = c.begun % c.lab.Members
	}
	c.lab.send(c.number, at, request, c.Timeout, func(_ any, err error) { c.answered(at, err) })
}

func (c *Client) answered(at int, err error) {
	c.open--
	if c.Heartbeat > 0 && c.keepsConnection(at, err) {
		c.Errors[err.Error()]++
		return
	}
	if err == nil {
		c.served, c.failed = append(c.served, c.lab.now), 0
		return
	}
	c.Errors[err.Error()]++
	if c.Stays || c.At != at {
		return
	}
	to, named := errors.AsType[workload.Elsewhere](err)
	if named {
		c.mapped = c.lab.now
	} else if c.lab.now-c.mapped < c.KeepsMap {
		return
	}
	if c.failed++; c.failed%c.lab.Members == 0 {
		c.paused = max(c.paused, c.lab.now+c.Pauses)
	}
	c.At = (at + 1) % c.lab.Members
	if named {
		for i, other := range c.lab.places {
			if other.ip == to.IP {
				c.At = i
			}
		}
	}
}

// keepsConnection reports whether an error leaves a client with heartbeats where it is. One whose connection ends pauses before each round
// of the members.
func (c *Client) keepsConnection(at int, err error) bool {
	now, silent := c.lab.now, errors.Is(err, workload.ErrTimeout)
	switch {
	case at != c.At || now < c.paused:
		return err != nil
	case errors.Is(err, workload.ErrRefused), errors.Is(err, workload.ErrReset), silent && now-c.heard >= c.Heartbeat:
		if c.failed%c.lab.Members == 0 {
			c.paused = now + c.Reconnects
		}
		c.heard = max(now, c.paused)
		return false
	case !silent:
		c.heard = now
	}
	return err != nil
}

// Ask sends one request to a member, and waits up to 10 s for the answer.
func (l *Lab) Ask(i int, request any) (answer any, err error) {
	over := false
	l.clients++
	l.send(l.clients-1, i, request, 10*time.Second, func(a any, e error) { answer, err, over = a, e, true })
	l.Until(time.Minute, func() bool { return over })
	return answer, err
}

// send sends a request, adds it to the history, and calls done once.
func (l *Lab) send(client, i int, request any, timeout time.Duration, done workload.Reply) {
	op := invariants.Operation{Client: client, Call: l.now, Outcome: invariants.Unknown}
	switch r := request.(type) {
	case workload.Write:
		op.Write, op.Key, op.Value, op.Deletes = true, r.Key, r.Value, workload.Deletes(r.Value)
	case workload.Read:
		op.Key = r.Key
	}
	n := len(l.History)
	l.History = append(l.History, op)
	expired := l.After(timeout, func() { done(nil, workload.ErrTimeout) })
	answer := func(a any, err error) {
		l.After(hop, func() {
			if expired.Cancel() {
				l.answered(&l.History[n], a, err)
				done(a, err)
			}
		})
	}
	l.After(hop, func() { l.place(i).serve(request, answer) })
}

// hop is the way between a client and a member.
const hop = 300 * time.Microsecond

func (l *Lab) answered(op *invariants.Operation, answer any, err error) {
	switch op.Return = l.now; {
	case err == nil:
		op.Outcome = invariants.Acknowledged
		if read, is := answer.(workload.Value); is && !op.Write {
			op.Value = read.Value
		}
	case !workload.Uncertain(err):
		op.Outcome = invariants.Failed
	}
}

func (at *place) serve(request any, answer workload.Reply) {
	switch p := at.process; {
	case at.dark:
	case p == nil || !p.booted:
		answer(nil, workload.ErrRefused)
	default:
		p.open = append(p.open, answer)
		p.Awake(func() { p.program.Serve(request, answer) })
	}
}
