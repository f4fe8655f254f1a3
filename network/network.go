// Package network decides what happens to a message between two places: whether it is lost, held back or duplicated, and how
// long each copy takes. It delivers nothing and has no clock: the sender passes the current time, and schedules the arrivals.
//
// Places are pods, nodes, clients and the control plane. Named rules (Cut, Hold, Degrade) say what is wrong between two sides.
// Rules compose, and are removed by name (Heal).
//
// A message's fate depends only on the seed, the two ends, the kind of message and how many of that kind went the same way
// before. More traffic on one link, or another rule, changes no draw of any other. Only where a rule limits the bandwidth does
// a message also wait for those queued before it on the same line.
//
// Messages of one kind from one place to another keep their order, as on one TCP connection: a message never arrives before one
// that was sent earlier, however short its own delay. Order is not kept between kinds, which use separate connections, nor by
// the second copy of a duplicated message, nor by a message that a rule reorders, nor across Heal: what a healed rule had
// slowed down does not hold up later messages, as after a reconnect. The network does not resend a lost message; the sender's
// timeout deals with it.
package network

import (
	"cmp"
	"strings"
	"time"
)

// Network holds the rules in force and counts the messages on each link. See New.
type Network struct {
	draw    func(purpose string, n uint64) uint64
	latency func(name string, bits uint64) time.Duration

	rules  []Rule
	healed int // how often rules were removed: order is not kept across that
	links  map[wayName][]*link
	lines  []*Line // between clusters
}

// way is one kind of message in one direction.
type way struct {
	from, to Place
	kind     string
}

// wayName nearly identifies a way, and is much faster to hash. Ways share a name if a pod has moved to another node,
// or has a namesake in another cluster.
type wayName struct{ from, to, kind string }

func (w *way) name() wayName {
	return wayName{cmp.Or(w.from.Pod, w.from.Client, w.from.Node), cmp.Or(w.to.Pod, w.to.Client, w.to.Node), w.kind}
}

// link is the state of a way.
type link struct {
	way     way
	purpose string // names its draws
	class   string // names its latency
	near    bool   // both ends are on one node
	line    *Line  // nil unless its ends are in two clusters
	sent    uint64
	healed  int              // Network.healed at the latest message
	last    time.Time        // when the latest message so far arrives
	copies  [2]time.Duration // backs Fate.Copies
}

// New returns a network without rules.
//
// draw returns 64 seeded bits for the n-th draw of a purpose. latency turns bits into a one-way delay; its name is
// "networkOutside" if an end is a client outside the cluster, "networkZones" if the ends are in different zones, and "network"
// otherwise. Between two ends on one node a message takes a tenth of "network".
func New(draw func(purpose string, n uint64) uint64, latency func(name string, bits uint64) time.Duration) *Network {
	return &Network{draw: draw, latency: latency, links: map[wayName][]*link{}}
}

// Fate is what happens to one message. Either Lost or Held is set, or Copies has one or two delays.
type Fate struct {
	Lost string // name of the rule that loses it
	Held string // name of the rule that holds it back; once that is healed the message has to be sent again

	// Copies are the delays of the copies that arrive, the shorter first. The slice is valid until the next message of that
	// kind is sent the same way.
	Copies []time.Duration

	// Dropped is nil unless the message waits in the queue of a line. It must be called when a copy would arrive, and reports whether
	// DropQueues has removed the message.
	Dropped func() bool
}

// Uses of one message's bits. Rules have salts of their own.
const (
	forLatency = iota + 1
	forNanoseconds
	forDuplicate
)

// sameNode is how many times faster than "network" a message is that does not leave its node.
const sameNode = 10

// Send decides the fate of a message of that kind and size in bytes, sent now. It must be called exactly once for each message.
func (n *Network) Send(now time.Time, from, to Place, kind string, size int) Fate {
	l := n.link(way{from, to, kind})
	bits := n.draw(l.purpose, l.sent)
	l.sent++

	if rule := n.first(cut, from, to); rule != nil {
		return Fate{Lost: rule.Name}
	}
	if rule := n.first(hold, from, to); rule != nil {
		return Fate{Held: rule.Name}
	}
	var extra, queued time.Duration
	var twice, overtakes bool
	for i := range n.rules {
		rule := &n.rules[i]
		if rule.kind != degrade || !rule.touches(from, to) {
			continue
		}
		if rule.loses(bits) {
			return Fate{Lost: rule.Name}
		}
		if rule.reorders(bits) {
			overtakes = true
		} else {
			extra += rule.delays(bits)
		}
		queued += rule.queues(now.Add(queued), from, to, size)
		twice = twice || rule.duplicates(bits)
	}

	var dropped func() bool
	if l.line != nil {
		var wait time.Duration
		if wait, dropped = l.line.carry(now, from, to, size); l.line.quality.loses(bits) {
			return Fate{Lost: l.line.name}
		}
		queued, extra = max(queued, wait), extra+l.line.quality.quality.Latency
	}

	l.copies[0] = n.base(l, mix(bits, forLatency)) + queued + extra + nanoseconds(bits)
	if !overtakes {
		l.copies[0] = n.ordered(l, now, l.copies[0])
	}
	if !twice {
		return Fate{Copies: l.copies[:1], Dropped: dropped}
	}
	l.copies[1] = l.copies[0] + n.base(l, mix(bits, forDuplicate)) + 1
	return Fate{Copies: l.copies[:2], Dropped: dropped}
}

func (n *Network) link(w way) *link {
	name := w.name()
	for _, l := range n.links[name] {
		if l.way == w {
			return l
		}
	}
	near := w.from.Node != "" && w.from.Node == w.to.Node && w.from.Cluster == w.to.Cluster
	l := &link{way: w, purpose: w.purpose(), class: class(w.from, w.to), near: near}
	if l.line = n.line(w.from.Cluster, w.to.Cluster); l.line != nil {
		l.class = "network" // to the line, and from it
	}
	n.links[name] = append(n.links[name], l)
	return l
}

// purpose differs from that of any other way, since names contain no zero byte.
func (w way) purpose() string {
	b := strings.Builder{}
	b.WriteString("network\x00" + w.kind)
	for _, p := range []Place{w.from, w.to} {
		for _, part := range []string{p.Pod, p.Node, p.Zone, p.Client} {
			b.WriteString("\x00" + part)
		}
		if p.Cluster != "" {
			b.WriteString("\x00cluster " + p.Cluster)
		}
		if p.ControlPlane {
			b.WriteString("\x00control plane")
		}
	}
	return b.String()
}

func class(from, to Place) string {
	switch {
	case from.outside() || to.outside() || from.Cluster != to.Cluster:
		return "networkOutside"
	case from.Zone != "" && to.Zone != "" && from.Zone != to.Zone:
		return "networkZones"
	}
	return "network" // a control plane without a zone is close to every zone
}

// base draws the delay that a message has without any rules.
func (n *Network) base(l *link, bits uint64) time.Duration {
	d := n.latency(l.class, bits)
	if l.near {
		d /= sameNode
	}
	return d
}

// ordered lengthens a delay so that the message arrives after those that were sent the same way before it.
func (n *Network) ordered(l *link, now time.Time, delay time.Duration) time.Duration {
	if l.healed == n.healed && !now.Add(delay).After(l.last) {
		delay = l.last.Sub(now) + 1
	}
	l.healed, l.last = n.healed, now.Add(delay)
	return delay
}

// nanoseconds spreads arrivals over a microsecond: a latency may be constant, and two causes must not share an instant.
func nanoseconds(bits uint64) time.Duration {
	return 1 + time.Duration(mix(bits, forNanoseconds)%999)
}

// mix derives new bits from a message's bits, for one more use of them (the finalizer of splitmix64).
func mix(bits, salt uint64) uint64 {
	bits += salt * 0x9e3779b97f4a7c15
	bits = (bits ^ bits>>30) * 0xbf58476d1ce4e5b9
	bits = (bits ^ bits>>27) * 0x94d049bb133111eb
	return bits ^ bits>>31
}

// unit maps bits to [0, 1).
func unit(bits uint64) float64 { return float64(bits>>11) / (1 << 53) }
