package world

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// routes is a client's map of a database that cuts its data into parts.
type routes struct {
	divider workload.Divider // the last member that it has met; nil for any other database
	to      map[string]route // by part
	answers connection       // the route of the latest success, unless it has failed since
	loaded  time.Duration    // when a library that keeps its map last loaded it
	own     []string         // the keys of the part to which it keeps, once they are known
}

// route is the connection to the member that leads a part, as far as the client knows.
type route struct {
	connection
	fails bool // the last request over it did
}

// meet notes the member at an address, if its database divides its data.
func (c *client) meet(ip string) {
	if s := c.in.SandboxAt(ip); s != nil && s.Processes[s.Main] != nil {
		if divider, is := s.Processes[s.Main].Program.(workload.Divider); is && divider.PartOf("k0") != "" {
			c.routes.divider = divider
		}
	}
}

// partOf names the part that has a key, or returns "".
func (c *client) partOf(key string) string {
	if c.routes.divider == nil {
		return ""
	}
	return c.routes.divider.PartOf(key)
}

// drawKey chooses the key of the next operation.
func (c *client) drawKey() string {
	throw := c.in.Dice.Throw("key", c.spec.Name)
	if c.spec.Part == "" {
		return c.key(throw % uint64(c.spec.Keys))
	}
	for _, p := range c.in.members.live { // it has to know its keys before it has met anybody
		if c.routes.divider == nil && p.Sandbox.Set.Namespace == c.spec.Namespace {
			c.meet(p.Sandbox.IP())
		}
	}
	for n := uint64(0); n < uint64(c.spec.Keys) && c.routes.divider != nil && !c.sorted; n++ {
		if c.partOf(c.key(n)) == c.spec.Part {
			c.routes.own = append(c.routes.own, c.key(n))
		}
	}
	if c.sorted = c.routes.divider != nil; len(c.routes.own) == 0 {
		return ""
	}
	return c.routes.own[throw%uint64(len(c.routes.own))]
}

// routeOf returns the connection over which a key's requests go, if the client has learned one. For a part without a route it asks a member that
// has just answered, and returns to the Service only if there is none (apache/kafka: NetworkClient.java, leastLoadedNode). Requests
// do not queue behind a connection that has never answered: the Service may still have named a pod that is gone.
func (c *client) routeOf(key string) (connection, bool) {
	if c.spec.KeepsMap > 0 && (c.routes.loaded == 0 || c.in.Now()-c.routes.loaded > c.spec.KeepsMap) {
		c.reload()
	}
	if r, known := c.routes.to[c.partOf(key)]; known {
		return r.connection, true
	}
	return c.routes.answers, c.routes.answers.ip != "" && !c.spec.Reconnects
}

// learn notes who leads the part of a key, and reports whether the database has parts.
func (c *client) learn(key string, conn connection) bool {
	part := c.partOf(key)
	if part == "" {
		return false
	}
	if c.routes.to == nil {
		c.routes.to = map[string]route{}
	}
	c.routes.to[part] = route{connection: conn}
	return true
}

// routed notes how a request over a connection has ended. A route that fails is forgotten, except by a library that keeps its map. That loads the
// map again only when it is too old, or when a leader in it redirects (redis/go-redis: osscluster.go, clusterStateHolder.Get and process).
func (c *client) routed(key string, conn connection, err error) {
	part, keeps := c.partOf(key), c.spec.KeepsMap > 0
	r, known := c.routes.to[part]
	_, redirected := errors.AsType[workload.Elsewhere](err)
	switch {
	case err == nil && part != "":
		c.routes.answers = conn
	case err != nil && !redirected && c.routes.answers.ip == conn.ip:
		c.routes.answers = connection{}
	}
	switch {
	case !known && err == nil && (keeps || c.routes.to != nil):
		c.learn(key, conn)
	case !known || r.connection != conn:
	case err != nil && !keeps && workload.Uncertain(err): // the member is silent, so it asks anew for all that this one led
		maps.DeleteFunc(c.routes.to, func(_ string, r route) bool { return r.ip == conn.ip })
	case err != nil && !keeps:
		delete(c.routes.to, part)
	default:
		if c.routes.to[part] = (route{conn, err != nil}); redirected {
			c.reload()
		}
	}
}

// closeRoutes closes the connections to the leaders in a pod. A library that does not keep its map then asks who leads, instead of waiting for an
// address that may be gone.
func (c *client) closeRoutes(s *cluster.Sandbox) {
	open := maps.Clone(c.routes.to)
	maps.DeleteFunc(open, func(_ string, r route) bool { return c.in.SandboxAt(r.ip) != s })
	if (len(open) > 0 || c.routes.answers.ip == s.IP()) && c.spec.KeepsMap == 0 {
		c.in.Carry(s.Place, c.place, "close", 100, func() {
			maps.DeleteFunc(c.routes.to, func(part string, r route) bool { return open[part] == r })
			if c.routes.answers.ip == s.IP() {
				c.routes.answers = connection{}
			}
		})
	}
}

// reload forgets the routes that fail, so that the client asks who leads those parts now. It may be told the same member again.
func (c *client) reload() {
	c.routes.loaded = c.in.Now()
	maps.DeleteFunc(c.routes.to, func(_ string, r route) bool { return r.fails })
}

// backoff returns the delay before an operation is tried again, and reports whether it is.
func (c *client) backoff(op operation) (time.Duration, bool) {
	tries := op.attempts - op.sent
	delay := cmp.Or(c.spec.Backoff, clientRetry)
	if c.spec.MaxBackoff > delay {
		delay = min(delay<<min(tries-1, 16), c.spec.MaxBackoff)
	}
	return delay, tries <= c.spec.Retries && (c.spec.Deadline == 0 || c.in.Now()+delay-op.begun < c.spec.Deadline)
}

// partUnknown is violated if a client keeps to a part in which it has no keys, and so sends nothing.
const partUnknown = "every-client-has-keys"

// judgePart fails the run if the database has told the client its parts, and the client's own is not among them.
func (c *client) judgePart() {
	if !c.sorted || len(c.routes.own) > 0 {
		return
	}
	names := map[string]bool{}
	for n := range uint64(c.spec.Keys) {
		names[c.partOf(c.key(n))] = true
	}
	c.in.world.violate(partUnknown, "the client at "+c.spec.Pos.String()+" has no key in a part named "+words.Quoted(c.spec.Part)+": "+
		words.DidYouMean(c.spec.Part, slices.Sorted(maps.Keys(names))))
}

// key returns the name of one of the client's keys, counted from 0.
func (c *client) key(n uint64) string { return "k" + trace.Number(uint64(c.spec.FirstKey)+n) }
