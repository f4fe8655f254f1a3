package cluster

import (
	"time"

	"statefulsim/controller/kubelet"
	"statefulsim/network"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// held is a message that a network rule holds back.
type held struct {
	rule   string
	resend func()
}

// usualSize is the size in bytes of messages other than raft's: a request to the API server, a DNS query, or a request of a client.
const usualSize = 200

// send is Carry for a message of the usual size.
func (c *Cluster) send(from, to network.Place, kind string, arrive func()) (lost string) {
	return c.Carry(from, to, kind, usualSize, arrive)
}

// Carry sends a message of the given size. The network may delay, lose or duplicate it; arrive is called for each copy that arrives. It
// returns the rule that dropped or held the message, if any.
func (c *Cluster) Carry(from, to network.Place, kind string, size int, arrive func()) (lost string) {
	cause, actor := c.Cause, c.Actor
	fate := c.Network.Send(c.Time(), from, to, kind, size)
	switch {
	case fate.Lost != "":
		return fate.Lost
	case fate.Held != "":
		c.held = append(c.held, held{fate.Held, func() {
			c.Because(cause, actor, func() { c.Carry(from, to, kind, size, arrive) })
		}})
	}
	for _, delay := range fate.Copies {
		c.After(delay, unless(fate.Dropped, arrive))
	}
	return ""
}

// unless returns a function that calls f unless dropped, which may be nil, is true by then.
func unless(dropped func() bool, f func()) func() {
	if dropped == nil {
		return f
	}
	return func() {
		if !dropped() {
			f()
		}
	}
}

// release delivers the messages that the rule of this name held back.
func (c *Cluster) release(rule string) {
	kept, free := c.held[:0:0], c.held[:0:0]
	for _, h := range c.held {
		if h.rule == rule {
			free = append(free, h)
		} else {
			kept = append(kept, h)
		}
	}
	c.held = kept
	for _, h := range free {
		h.resend()
	}
}

// Request sends a request to the process at an address. It calls done once, with the answer or an error, at the latest after the timeout.
func (c *Cluster) Request(from network.Place, ip, kind string, body any, timeout time.Duration, done workload.Reply) {
	c.request(from, ip, kind, timeout, done, func(target *Sandbox, answer workload.Reply) { target.serve(body, answer) })
}

// Refuse answers a request to an address with an error, as the kernel there does if no process listens.
func (c *Cluster) Refuse(from network.Place, ip, kind string, why error, timeout time.Duration, done workload.Reply) {
	c.request(from, ip, kind, timeout, done, func(target *Sandbox, answer workload.Reply) {
		if target.Up() {
			answer(nil, why)
		}
	})
}

func (c *Cluster) request(from network.Place, ip, kind string, timeout time.Duration, done workload.Reply, arrive func(*Sandbox, workload.Reply)) {
	expired := c.After(timeout, func() { done(nil, workload.ErrTimeout) })
	finish := func(answer any, err error) {
		if expired.Cancel() {
			done(answer, err)
		}
	}
	target := c.SandboxAt(ip)
	if target == nil {
		return // the address does not exist: packets are lost
	}
	c.send(from, target.Place, kind, func() {
		arrive(target, func(answer any, err error) {
			c.send(target.Place, from, kind+" answer", func() { finish(answer, err) })
		})
	})
}

// A resolver retries after 5 seconds, twice (resolv.conf(5)).
const (
	resolverTimeout = 5 * time.Second
	resolverTries   = 2
	CachedNames     = 1000
)

// Resolve looks up the addresses of a name, in a cache or in CoreDNS, and calls done with them. The error is workload.ErrNoSuchHost if the
// name does not exist, workload.ErrTimeout if CoreDNS does not answer, and errServFail if it answers with SERVFAIL.
func (c *Cluster) Resolve(from network.Place, cache *network.Cache, name string, done func(ips []string, err error)) {
	question{c, from, cache, name, done}.ask(resolverTries, nil)
}

// resolve looks up the addresses of a name as the pod's resolver does. The DNS server of a node knows no name of the cluster.
func (s *Sandbox) resolve(cache *network.Cache, name string, done func(ips []string, err error)) {
	c := s.Machine.Cluster
	if kubelet.AsksCluster(&s.Pod.Spec) {
		c.Resolve(s.Place, cache, name, done)
		return
	}
	c.After(c.Latency("dns", name), func() { question{c, s.Place, cache, name, done}.learn(nil) })
}

// question is a DNS query.
type question struct {
	cluster *Cluster
	from    network.Place
	cache   *network.Cache
	name    string
	done    func(ips []string, err error)
}

// ask checks the cache and then queries CoreDNS, unless the maximum number of tries has failed.
func (q question) ask(tries int, failure error) {
	c := q.cluster
	if ips, known := q.cache.Lookup(c.Time(), q.name); known {
		q.done(ips, absent(ips))
		return
	}
	if tries == 0 {
		q.done(nil, failure)
		return
	}
	again := c.After(resolverTimeout, func() { q.ask(tries-1, workload.ErrTimeout) })
	c.send(q.from, c.controlPlane, "DNS", func() {
		c.After(c.Latency("dns", q.name)+c.Slowness(coreDNS), func() {
			ips, err, answered := c.records(q.from, q.name)
			if !answered {
				return
			}
			c.send(c.controlPlane, q.from, "DNS answer", func() {
				switch {
				case !again.Cancel():
				case err != nil:
					c.Tell(trace.Event{Verb: trace.VerbResolve, Kind: trace.KindName, Name: q.name, Detail: "SERVFAIL", Level: trace.Detail})
					q.ask(tries-1, err)
				default:
					q.learn(ips)
				}
			})
		})
	})
}

// learn handles an answer.
func (q question) learn(ips []string) {
	q.cache.Learn(q.cluster.Time(), q.name, ips, q.cluster.ttl(ips))
	q.cluster.Tell(trace.Event{Verb: trace.VerbResolve, Kind: trace.KindName, Name: q.name, Detail: listed(ips), Level: trace.Detail})
	q.done(ips, absent(ips))
}

// ttl returns how long an answer of CoreDNS may be cached.
func (c *Cluster) ttl(ips []string) time.Duration {
	if len(ips) == 0 {
		return c.Scenario.Cluster.DNS.Negative
	}
	return c.Scenario.Cluster.DNS.TTL
}

func absent(ips []string) error {
	if len(ips) == 0 {
		return workload.ErrNoSuchHost
	}
	return nil
}

func listed(ips []string) string {
	if len(ips) == 0 {
		return "NXDOMAIN"
	}
	s := ips[0]
	for _, ip := range ips[1:] {
		s += " " + ip
	}
	return s
}
