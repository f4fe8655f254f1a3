package client

import (
	"cmp"
	"errors"
	"strconv"
	"time"

	"statefulsim/raftnode"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// clientRetry is the delay between two attempts, and the time until a connection to a Service without endpoints fails.
const clientRetry = 100 * time.Millisecond

// operation is a read or a write of a client. Each attempt is a separate operation in the history, with its own value,
// because a repeated write is another write.
type operation struct {
	key, name string
	number    uint64 // the client's operations, counted from 1
	begun     time.Duration
	attempts  int
	sent      int  // how many of them went to a member that another one had named
	followed  int  // how many of those were before its last retry, in a database in parts
	unknown   bool // an earlier attempt may have taken effect
}

func (op operation) request(c *Client) trace.Request {
	return trace.Request{Client: c.Spec.Name, Operation: op.number}
}

// attempt tries an operation once, over the existing connection or a new one.
func (c *Client) attempt(op operation) {
	op.attempts++
	if !c.runs() {
		c.conn = Connection{}
		c.failed(op, c.whyNotRunning())
		return
	}
	if conn, known := c.routeOf(op.key); known {
		c.exchange(op, conn)
		return
	}
	if c.conn.IP != "" && !c.Spec.Reconnects && c.routes.divider == nil { // see routeOf
		c.exchange(op, c.conn)
		return
	}
	asked := c.in
	asked.ResolveFor(&c.Spec, c.place, c.names, c.host(), func(ips []string, err error) {
		if c.in != asked { // it has been moved, and the answer is of no use
			op.attempts--
			c.attempt(op)
			return
		}
		if err == nil {
			var ip string
			if ip, err = c.connect(ips); err == nil {
				c.connected++
				c.latest = ip
				c.conn = Connection{ip, c.connected, c.in.Turned(c.Service(), ip), c.in.Bars(&c.Spec, ip) != nil}
				c.exchange(op, c.conn)
				return
			}
		}
		c.failed(op, err)
	})
}

// exchange sends an attempt to a pod and handles the result.
func (c *Client) exchange(op operation, conn Connection) {
	ip := conn.IP
	c.meet(ip)
	in := c.in
	entry := invariants.Operation{
		Client: c.Number, Key: c.register(ip, op.key), Write: c.Spec.Writes, Call: c.in.Now(),
	}
	if s := in.SandboxAt(ip); s != nil {
		entry.Cluster = s.Place.Cluster
	}
	var body any = workload.Read{Key: op.key, Level: c.Spec.Consistency, Stale: c.Spec.Stale, Direct: c.Spec.Direct}
	kind := "read"
	if c.Spec.Watches {
		body, kind = workload.Watch{After: c.cache.revision}, "watch"
	}
	if c.Spec.Writes {
		entry.Value = op.name + "." + strconv.Itoa(op.attempts)
		if c.Spec.Deletes {
			entry.Value, entry.Deletes = workload.Deletion+entry.Value, true
		}
		body = workload.Write{Key: op.key, Value: entry.Value, Level: c.Spec.Consistency, Direct: c.Spec.Direct}
		kind = "write"
	}
	if c.Spec.Writes && entry.Key != "" {
		entry.Outcome = invariants.Unknown
		c.open[entry.Value] = entry
	}
	done := func(answer any, err error) {
		delete(c.open, entry.Value)
		entry.Return, entry.Outcome = in.Now(), invariants.Acknowledged
		if c.Spec.Reconnects {
			c.disconnect(conn)
		}
		c.pool.databases.Answered(c, conn, entry, err)
		if c.in == in { // otherwise it has been moved, and has another map
			c.routed(op.key, conn, err)
		}
		if err == nil {
			c.succeeded(op, ip, kind, entry, answer)
			return
		}
		to, named := errors.AsType[workload.Elsewhere](err)
		leadsOtherShards := named && c.routes.divider != nil
		if !leadsOtherShards && err != workload.ErrReadOnly {
			c.disconnect(conn)
		}
		entry.Outcome = invariants.Failed
		if workload.Uncertain(err) {
			entry.Outcome = invariants.Unknown
			op.unknown = c.Spec.Writes
		}
		c.remember(entry)
		if named && c.in == in && !c.Spec.Direct && op.sent-op.followed < mostRedirects {
			c.follow(op, to.IP)
			return
		}
		c.failed(op, err)
	}
	if conn.barred {
		if err := in.Bars(&c.Spec, ip); err != nil {
			in.After(c.Spec.Timeout, func() { done(nil, err) })
			return
		}
	}
	if conn.turned != nil {
		in.Refuse(c.place, ip, kind, conn.turned, c.Spec.Timeout, done)
		return
	}
	in.Request(c.place, ip, kind, body, c.Spec.Timeout, done)
}

func (c *Client) succeeded(op operation, ip, kind string, entry invariants.Operation, answer any) {
	in := c.in
	if a, ok := answer.(raftnode.Changes); ok {
		c.cache.take(a, c.in.SandboxAt(ip))
		if a.Compacted {
			in.Because(in.Causing(), c.actor(), func() {
				in.Tell(trace.Event{
					Verb: trace.VerbRetry, Kind: trace.KindRequest, Name: op.name,
					Detail: "its revision is compacted, so the client reads everything again", Level: trace.Headline,
				})
			})
		}
	}
	if a, ok := answer.(workload.Value); ok && !c.Spec.Writes {
		entry.Value = a.Value
		if a.Found && !workload.Deletes(a.Value) {
			c.found++
		}
	}
	c.remember(entry)
	c.result.Acknowledged++
	c.silence.Break(in.Now())
	c.pool.dirty.Add(variable.Clients)
	pod := ip
	if s := in.SandboxAt(ip); s != nil {
		pod, in = s.Name(), in.Sibling(s.Place.Cluster)
	}
	seq := in.Tell(trace.Event{
		Verb: trace.VerbAck, Kind: trace.KindRequest, Name: op.name, Reason: kind,
		Data: trace.Ack{Request: op.request(c), Key: op.key, Pod: pod}, Level: trace.Detail,
	})
	c.over(op, invariants.Acknowledged)
	if c.Spec.Writes {
		in.Because(seq, c.actor(), func() { c.pool.databases.Acknowledged(in, pod, seq) })
	}
}

// failed retries an operation or gives it up.
func (c *Client) failed(op operation, err error) {
	in := c.in
	c.failing = in.Now()
	attempt := op.request(c)
	attempt.Err = err
	c.failure = in.Tell(trace.Event{
		Verb: trace.VerbFail, Kind: trace.KindRequest, Name: op.name, Reason: trace.ReasonAttempt, Detail: err.Error(),
		Data: attempt, Level: trace.Detail,
	})
	if delay, again := c.backoff(op); again {
		if c.routes.divider != nil { // it may follow redirects again
			op.followed = op.sent
		}
		in.After(delay, func() { c.attempt(op) })
		return
	}
	c.pool.dirty.Add(variable.Clients)
	if op.unknown {
		c.result.Unknown++
		c.over(op, invariants.Unknown)
	} else {
		c.result.Failed++
		c.over(op, invariants.Failed)
	}
}

// over adds a finished operation to the recording.
func (c *Client) over(op operation, outcome invariants.Outcome) {
	c.pool.rec.Requests = append(c.pool.rec.Requests, record.Request{
		Client: c.Number, From: op.begun, Until: c.in.Now(), Outcome: outcome, Key: op.key, Part: c.PartOf(op.key),
	})
}

// backoff returns the delay before an operation is tried again, and reports whether it is.
func (c *Client) backoff(op operation) (time.Duration, bool) {
	tries := op.attempts - op.sent
	delay := cmp.Or(c.Spec.Backoff, clientRetry)
	if c.Spec.MaxBackoff > delay {
		delay = min(delay<<min(tries-1, 16), c.Spec.MaxBackoff)
	}
	return delay, tries <= c.Spec.Retries && (c.Spec.Deadline == 0 || c.in.Now()+delay-op.begun < c.Spec.Deadline)
}
