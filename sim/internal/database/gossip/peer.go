// Package gossip is a cluster without a quorum, as Alertmanager's: each member serves alone, and tells the others what it has learnt.
// The timers are those of prometheus/alertmanager: cluster/cluster.go.
package gossip

import (
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Kind is the kind gossip.
var Kind = workload.Kind{Name: "gossip", New: New, Bugs: []workload.Bug{
	{Name: neverExchanges, Doc: "Members tell each other only what is new, and never exchange their whole state.", CaughtBy: "recovers"},
	{Name: exchangesOnce, Doc: "Two members exchange their whole state only when they first meet.", CaughtBy: "recovers"},
	{Name: keepsOwn, Doc: "In an exchange, a member ignores the entries for every key that it already has.", CaughtBy: "recovers"},
}}

const (
	neverExchanges = "gossip-never-exchanges"
	exchangesOnce  = "gossip-exchanges-once"
	keepsOwn       = "gossip-keeps-its-own"
)

// A tick is the probe interval. The other timers count ticks.
const (
	tick        = time.Second
	gossipDelay = 200 * time.Millisecond
	deadAfter   = 5  // one probe, and four intervals of suspicion: hashicorp/memberlist, config.go, SuspicionMult
	reconnect   = 10 // lost members are tried again
	refresh     = 15 // names are resolved again
	pushPull    = 60
	// News has reached everybody after this long, so older entries must be the same everywhere.
	spread = 5 * time.Second
)

// Peer is a member.
type Peer struct {
	*member.Node
	state
	alerts

	ticks          int
	others         []*other // sorted by name
	alive, missing []string
	differs        string // a member whose older entries are not the same
}

// other is another member, as this one knows it.
type other struct {
	name    string
	silent  int // ticks since it was last heard
	met     bool
	differs bool
}

// The messages.
type (
	// ping has the digest of the sender's entries up to an instant.
	ping struct {
		until  time.Duration
		digest uint64
	}
	news     struct{ entry }
	exchange struct {
		entries []entry
		answer  bool
	}
)

func (ping) Routine() {}

// New returns a member that has not booted.
func New(host workload.Host) workload.Program {
	p := &Peer{}
	p.Node = member.New(host, p)
	return p
}

// Start looks for the others.
func (p *Peer) Start() {
	p.alive = []string{p.ID}
	p.Ticks(tick, (pushPull+deadAfter)*tick, p.tick)
	p.maintain()
	p.discover()
}

// discover greets every pod behind the Service.
func (p *Peer) discover() {
	p.Discover(func(ips []string) {
		for _, ip := range ips {
			if !slices.ContainsFunc(p.alive, func(name string) bool { return p.AddressOf(name) == ip }) {
				p.SendAt(ip, p.ping())
			}
		}
	})
}

func (p *Peer) ping() ping {
	until := p.Host.Now() - spread
	return ping{until, p.digestUntil(until)}
}

func (p *Peer) tick() {
	p.ticks++
	for _, o := range p.others {
		if o.silent++; o.silent == deadAfter+1 {
			p.Tell(trace.Normal, trace.VerbMiss, "", o.name)
			p.count()
		}
		if o.silent <= deadAfter || p.ticks%reconnect == 0 {
			p.Send(o.name, p.ping())
		}
	}
	if p.ticks%refresh == 0 {
		p.discover()
	}
	if n := len(p.others); n > 0 && p.ticks%pushPull == 0 && p.Bug != exchangesOnce {
		p.push(p.others[p.Draw("push and pull", n)].name, false)
	}
}

// count updates the lists of members.
func (p *Peer) count() {
	p.alive, p.missing, p.differs = []string{p.ID}, nil, ""
	for _, o := range p.others {
		if o.silent > deadAfter {
			p.missing = append(p.missing, o.name)
			continue
		}
		if p.alive = append(p.alive, o.name); o.differs {
			p.differs = o.name
		}
	}
	slices.Sort(p.alive)
}

func (p *Peer) push(to string, answer bool) {
	if p.Bug != neverExchanges {
		p.Send(to, exchange{slices.Clip(p.entries), answer})
	}
}

// Receive handles a message. A member that is new, or back, is offered everything.
func (p *Peer) Receive(from string, message any) {
	at, known := slices.BinarySearchFunc(p.others, from, func(o *other, name string) int { return strings.Compare(o.name, name) })
	if !known {
		p.others = slices.Insert(p.others, at, &other{name: from, silent: deadAfter + 1})
		p.Pin(from, p.AddressOf(from))
	}
	o := p.others[at]
	joins, differed := o.silent > deadAfter, o.differs
	if o.silent = 0; joins && (!o.met || p.Bug != exchangesOnce) {
		o.met = true
		p.push(from, false)
	}
	switch m := message.(type) {
	case ping:
		o.differs = m.digest != p.digestUntil(m.until)
	case news:
		p.merge(m.entry)
	case exchange:
		if p.take(m.entries); !m.answer {
			p.push(from, true)
		}
	}
	if joins || o.differs != differed {
		p.count()
	}
}

func (p *Peer) take(entries []entry) {
	had := p.History()
	for _, e := range entries {
		if p.Bug != keepsOwn || had[e.Key] == nil {
			p.merge(e)
		}
	}
}

// add makes an entry, and tells the others with the next round of gossip.
func (p *Peer) add(e entry) {
	e.At = p.Host.Now()
	p.merge(e)
	p.After(gossipDelay, func() { p.SendAll(p.alive, news{e}) })
}

// Handle answers from the member's own memory: a write is a silence.
func (p *Peer) Handle(request any, answer workload.Reply) {
	switch r := request.(type) {
	case workload.Write:
		p.add(entry{Key: r.Key, Value: r.Value})
		answer(nil, nil)
	case workload.Read:
		e, found := p.newest[r.Key]
		answer(workload.Value{Value: e.Value, Found: found}, nil)
	}
}

// Busy keeps the exchanges going while members differ.
func (p *Peer) Busy() bool { return p.differs != "" }

// Status has no trouble: one survivor is enough.
func (p *Peer) Status() workload.MemberState {
	n := uint64(len(p.entries))
	s := workload.MemberState{Role: "ready", LastIndex: n, Commit: n, Applied: n, Missing: p.missing}
	if p.differs != "" {
		s.Owes = "an exchange of silences with " + p.differs
	}
	return s
}

// Lacks names a member whose silences are not the same, although the news has had time to spread.
func (p *Peer) Lacks() string {
	if p.differs == "" {
		return ""
	}
	return "has other silences than " + p.differs
}

// Survivors returns what any member has.
func (p *Peer) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	return workload.Union(members)
}
