package member

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Routine is a message that is sent all the time, such as a heartbeat. The trace leaves it out.
type Routine interface{ Routine() }

// Sized is a message that is larger than usual, which matters on a link with a limited bandwidth.
type Sized interface{ Size() int }

// Ported is a message that the real software does not send to its main port for members. An answer has the port of its question.
type Ported interface{ Port() int32 }

const (
	usualSize = 200
	// A member looks up the name of another one again if that has not answered for this long, but not more often.
	lookUpAfter = time.Second
	// So many messages wait for a lookup.
	mostWaiting = 64
)

// envelope is a message on its way.
type envelope struct {
	kind     string // of the process: others do not understand it
	from, ip string
	to       string // "" is whoever has the address
	message  any    // nil: the sender's process has ended
}

// link is what a member knows about the way to another one.
type link struct {
	name, ip   string
	fixed      bool          // its address is never looked up
	unanswered time.Duration // when the first message went out since the last one came in; 0: none did
	asked      time.Duration // when its name was last looked up
	asking     bool
	waiting    []any
}

// links has them in the order in which they were first used.
type links struct {
	all    []*link
	byName map[string]*link
}

func (ls *links) to(name string) *link {
	l := ls.byName[name]
	if l == nil {
		if ls.byName == nil {
			ls.byName = map[string]*link{}
		}
		l = &link{name: name}
		ls.all, ls.byName[name] = append(ls.all, l), l
	}
	return l
}

// Send sends a message to another member, which it finds by its name in DNS, or at the address from which it has heard. The message must not
// change afterwards.
func (n *Node) Send(to string, message any) {
	l, now := n.links.to(to), n.Host.Now()
	if l.unanswered == 0 {
		l.unanswered = now
	}
	if l.ip != "" {
		n.send(l.ip, to, message)
	} else if len(l.waiting) < mostWaiting {
		l.waiting = append(l.waiting, message)
	}
	switch due := l.asked == 0 || now-l.asked >= lookUpAfter; {
	case l.asking:
	case due && !l.fixed && (l.ip == "" || now-l.unanswered >= lookUpAfter):
		n.lookUp(l)
	default:
		l.waiting = nil
	}
}

// SendAll sends a message to all of these members but itself.
func (n *Node) SendAll(to []string, message any) {
	for _, name := range to {
		if name != n.ID {
			n.Send(name, message)
		}
	}
}

// SendAt sends a message to whoever has an address.
func (n *Node) SendAt(ip string, message any) { n.send(ip, "", message) }

// AddressOf returns the last address at which it knew a member, or "".
func (n *Node) AddressOf(name string) string {
	if name == n.ID {
		return n.IP
	}
	return n.links.to(name).ip
}

// Pin makes it reach a member at an address instead of by its name. A message from that member still replaces the address.
func (n *Node) Pin(name, ip string) {
	l := n.links.to(name)
	l.ip, l.fixed = ip, true
}

// Introduce tells it the address of a member, which DNS may not have yet.
func (n *Node) Introduce(name, ip string) { n.links.to(name).ip = ip }

func (n *Node) lookUp(l *link) {
	l.asking, l.asked = true, n.Host.Now()
	n.Resolve(n.HostOf(l.name), func(ips []string) {
		waiting := l.waiting
		if l.asking, l.waiting = false, nil; len(ips) > 0 {
			l.ip = ips[0]
		}
		for _, message := range waiting {
			if l.ip != "" {
				n.send(l.ip, l.name, message)
			}
		}
	})
}

// Resolve looks up a name in DNS. It finds no addresses if that fails.
func (n *Node) Resolve(name string, done func(ips []string)) {
	n.because(func() {
		n.Host.Resolve(name, func(ips []string, _ error) { n.Later(func() { done(ips) })() })
	})
}

// Discover looks up the addresses of the other pods behind the Service of its set.
func (n *Node) Discover(done func(ips []string)) {
	n.Resolve(n.Service+"."+n.Pod.Namespace+".svc.cluster.local", func(ips []string) {
		done(slices.DeleteFunc(slices.Clone(ips), func(ip string) bool { return ip == n.IP }))
	})
}

// HostOf returns the name of a member in DNS.
func (n *Node) HostOf(name string) string {
	_, pod := trace.SplitName(name)
	return pod + "." + n.SetOf(name).Service + "." + n.Pod.Namespace + ".svc.cluster.local"
}

// SetOf returns the set of a member.
func (n *Node) SetOf(name string) *workload.Roster {
	_, pod := trace.SplitName(name)
	set, _ := identity.OfName(pod)
	return &n.Database[max(0, slices.IndexFunc(n.Database, func(r workload.Roster) bool { return r.Set == set }))]
}

func (n *Node) send(ip, to string, message any) {
	peer := n.Host.Find(ip)
	if peer == nil || n.Host.Ended() && message != nil {
		return // packets for an address that does not exist are lost
	}
	size := usualSize
	if sized, is := message.(Sized); is {
		size = sized.Size()
	}
	e := &envelope{n.Options.Kind, n.ID, n.IP, to, message}
	n.poll(n.ID, peer.Name(), message, false)
	n.because(func() {
		n.carry(peer, e, size, func() {
			if peer.Up() && !peer.Deliver(e) && to != "" && message != nil {
				n.Host.Receive(peer, e.kind, n.Later(func() { n.protocol.Closed(to) }))
			}
		})
	})
}

// carry hands a message to the network, with its port if it has one.
func (n *Node) carry(to workload.Peer, e *envelope, size int, arrive func()) {
	if message, is := e.message.(Ported); is {
		if host, has := n.Host.(workload.Porter); has {
			host.SendAt(message.Port(), to, e.kind, size, arrive)
			return
		}
	}
	n.Host.Send(to, e.kind, size, arrive)
}

// hangUp closes the connections of a process that has ended.
func (n *Node) hangUp() {
	n.cause = n.Host.Causing()
	for _, l := range n.links.all {
		if l.ip != "" {
			n.send(l.ip, l.name, nil)
		}
	}
}

// Deliver takes a message of another member.
func (n *Node) Deliver(message any) (taken bool) {
	e, is := message.(*envelope)
	if !is || !n.Running() || e.kind != n.Options.Kind || e.to != "" && e.to != n.ID || !n.protocol.Takes(e.message) {
		return false
	}
	n.Later(func() {
		if e.message == nil {
			n.protocol.Closed(e.from)
			return
		}
		l := n.links.to(e.from)
		l.ip, l.unanswered = e.ip, 0
		if _, routine := e.message.(Routine); !routine {
			n.tellMessage(e)
		}
		n.poll(e.from, n.ID, e.message, true)
		n.protocol.Receive(e.from, e.message)
	})()
	return true
}

// tellMessage adds a message to the trace, by the name of its type, and with its text if it has one.
func (n *Node) tellMessage(e *envelope) {
	name := reflect.Indirect(reflect.ValueOf(e.message)).Type().Name()
	event := trace.Event{Verb: trace.VerbDeliver, Kind: trace.KindMessage, Name: e.from + "→" + n.ID, Reason: strings.ToUpper(name[:1]) + name[1:], Level: trace.Detail}
	if text, has := e.message.(fmt.Stringer); has {
		event.Detail = text.String()
	}
	n.Host.Because(n.cause, "network", func() { n.cause = n.Host.Tell(event) })
}

// Listed returns the members that the configuration of the database lists, sorted by set and ordinal. Of each set they are as many as its
// option members says, or else those that the manifest names if it names several, or else the replicas with which it began.
func (n *Node) Listed() (names []string) {
	sets := slices.SortedFunc(slices.Values(n.Database), func(a, b workload.Roster) int { return strings.Compare(a.Set, b.Set) })
	own := n.Host.Settings()
	first := own.Of(own.First) // the name that another pod has for itself is no part of a list
	for _, r := range sets {
		pod := func(i int) string { return r.Set + "-" + strconv.Itoa(r.Start+i) }
		count := r.Options.Members
		for r.Options.Members == 0 && first.Names(pod(count)) {
			count++
		}
		if r.Options.Members == 0 && count < 2 {
			count = r.Replicas
		}
		for i := range count {
			names = append(names, trace.Name(n.Pod.Namespace, pod(i)))
		}
	}
	return names
}
