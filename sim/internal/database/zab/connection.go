package zab

import (
	"time"

	"statefulsim/sim/internal/database/member"
)

// ZAB relies on TCP between a leader and each of its learners: packets arrive once and in order, or the connection breaks. This file
// provides that on a network that loses, doubles and reorders messages.

// connectionID tells connections apart.
type connectionID struct {
	learner          string
	dialed, accepted time.Duration
}

// header begins each packet.
type header struct {
	id        connectionID
	sent, got int // how many packets the sender has sent on the connection, and how many it has got
}

func (h *header) head() *header { return h }

type packet interface{ head() *header }

// The packets that are not counted.
type (
	ping   struct{ header }
	resend struct{ header } // asks for all that the sender has not got
	hangUp struct{ header }
)

func (*ping) Routine() {}

// connection is one end of a connection.
type connection struct {
	node *member.Node
	peer string
	header
	outbox []packet // those that the peer may not have
	early  map[int]packet

	silent time.Duration // the beats since the last sign of life
	heard  time.Duration // the time of that
}

func (c *connection) send(p packet) {
	c.sent++
	*p.head() = c.header
	c.outbox = append(c.outbox, p)
	c.node.Send(c.peer, p)
}

func (c *connection) ping()  { c.node.Send(c.peer, &ping{c.header}) }
func (c *connection) close() { c.node.Send(c.peer, &hangUp{c.header}) }

func (c *connection) resend() {
	for _, p := range c.outbox {
		c.node.Send(c.peer, p)
	}
}

// receive takes a packet off the network. next returns it when its turn has come.
func (c *connection) receive(p packet) {
	h := p.head()
	for len(c.outbox) > 0 && c.outbox[0].head().sent <= h.got {
		c.outbox = c.outbox[1:]
	}
	switch p.(type) {
	case *resend:
		c.resend()
	case *ping:
		if h.sent > c.got {
			c.node.Send(c.peer, &resend{c.header})
		} else {
			c.alive()
		}
	default:
		if h.sent > c.got+1 && len(c.early) == 0 {
			c.node.Send(c.peer, &resend{c.header})
		}
		if h.sent > c.got {
			c.early[h.sent] = p
		}
	}
}

// next returns the next packet, or nil if that has not arrived.
func (c *connection) next() packet {
	p := c.early[c.got+1]
	if p != nil {
		c.got++
		delete(c.early, c.got)
		c.alive()
	}
	return p
}

func (c *connection) alive() { c.silent, c.heard = 0, c.node.Host.Now() }
