package client

import (
	"errors"
	"maps"
	"slices"
	"time"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// routes is a client's map of a database that cuts its data into parts.
type routes struct {
	divider workload.Divider // the last member that it has met; nil for any other database
	to      map[string]route // by part
	answers Connection       // the route of the latest success, unless it has failed since
	loaded  time.Duration    // when a library that keeps its map last loaded it
	own     []string         // the keys of the part to which it keeps, once they are known
}

// route is the connection to the member that leads a part, as far as the client knows.
type route struct {
	Connection
	fails bool // the last request over it did
}

// meet notes the member at an address, if its database divides its data.
func (c *Client) meet(ip string) {
	if s := c.in.SandboxAt(ip); s != nil && s.Processes[s.Main] != nil {
		if divider, is := s.Processes[s.Main].Program.(workload.Divider); is && divider.PartOf("k0") != "" {
			c.routes.divider = divider
		}
	}
}

// PartOf names the part that has a key, or returns "".
func (c *Client) PartOf(key string) string {
	if c.routes.divider == nil {
		return ""
	}
	return c.routes.divider.PartOf(key)
}

// drawKey chooses the key of the next operation.
func (c *Client) drawKey() string {
	throw := c.in.Dice.Throw("key", c.Spec.Name)
	if c.Spec.Part == "" {
		return c.key(throw % uint64(c.Spec.Keys))
	}
	for _, p := range c.pool.databases.Members(c.in) { // it has to know its keys before it has met anybody
		if c.routes.divider == nil && p.Sandbox.Set.Namespace == c.Spec.Namespace {
			c.meet(p.Sandbox.IP())
		}
	}
	for n := uint64(0); n < uint64(c.Spec.Keys) && c.routes.divider != nil && !c.sorted; n++ {
		if c.PartOf(c.key(n)) == c.Spec.Part {
			c.routes.own = append(c.routes.own, c.key(n))
		}
	}
	if c.sorted = c.routes.divider != nil; len(c.routes.own) == 0 {
		return ""
	}
	return c.routes.own[throw%uint64(len(c.routes.own))]
}

// routeOf returns the connection over which a key's requests go, if the client has learned one. For a part without a
// route it asks a member that has just answered, and returns to the Service only if there is none (apache/kafka:
// NetworkClient.java, leastLoadedNode). Requests do not queue behind a connection that has never answered: the Service
// may still have named a pod that is gone.
func (c *Client) routeOf(key string) (Connection, bool) {
	if c.Spec.KeepsMap > 0 && (c.routes.loaded == 0 || c.in.Now()-c.routes.loaded > c.Spec.KeepsMap) {
		c.reload()
	}
	if r, known := c.routes.to[c.PartOf(key)]; known {
		return r.Connection, true
	}
	return c.routes.answers, c.routes.answers.IP != "" && !c.Spec.Reconnects
}

// learn notes who leads the part of a key, and reports whether the database has parts.
func (c *Client) learn(key string, conn Connection) bool {
	part := c.PartOf(key)
	if part == "" {
		return false
	}
	if c.routes.to == nil {
		c.routes.to = map[string]route{}
	}
	c.routes.to[part] = route{Connection: conn}
	return true
}

// routed notes how a request over a connection has ended. A route that fails is forgotten, except by a library that
// keeps its map. That loads the map again only when it is too old, or when a leader in it redirects (redis/go-redis:
// osscluster.go, clusterStateHolder.Get and process).
func (c *Client) routed(key string, conn Connection, err error) {
	part, keeps := c.PartOf(key), c.Spec.KeepsMap > 0
	r, known := c.routes.to[part]
	_, redirected := errors.AsType[workload.Elsewhere](err)
	switch {
	case err == nil && part != "":
		c.routes.answers = conn
	case err != nil && !redirected && c.routes.answers.IP == conn.IP:
		c.routes.answers = Connection{}
	}
	switch {
	case !known && err == nil && (keeps || c.routes.to != nil):
		c.learn(key, conn)
	case !known || r.Connection != conn:
	case err != nil && !keeps && workload.Uncertain(err):
		// The member is silent, so it asks anew for all that this one led.
		maps.DeleteFunc(c.routes.to, func(_ string, r route) bool { return r.IP == conn.IP })
	case err != nil && !keeps:
		delete(c.routes.to, part)
	default:
		if c.routes.to[part] = (route{conn, err != nil}); redirected {
			c.reload()
		}
	}
}

// closeRoutes closes the connections to the leaders in a pod. A library that does not keep its map then asks who leads,
// instead of waiting for an address that may be gone.
func (c *Client) closeRoutes(s *cluster.Sandbox) {
	open := maps.Clone(c.routes.to)
	maps.DeleteFunc(open, func(_ string, r route) bool { return c.in.SandboxAt(r.IP) != s })
	if (len(open) > 0 || c.routes.answers.IP == s.IP()) && c.Spec.KeepsMap == 0 {
		c.in.Carry(s.Place, c.place, "close", 100, func() {
			maps.DeleteFunc(c.routes.to, func(part string, r route) bool { return open[part] == r })
			if c.routes.answers.IP == s.IP() {
				c.routes.answers = Connection{}
			}
		})
	}
}

// reload forgets the routes that fail, so that the client asks who leads those parts now. It may be told the same
// member again.
func (c *Client) reload() {
	c.routes.loaded = c.in.Now()
	maps.DeleteFunc(c.routes.to, func(_ string, r route) bool { return r.fails })
}

// key returns the name of one of the client's keys, counted from 0.
func (c *Client) key(n uint64) string { return "k" + trace.Number(uint64(c.Spec.FirstKey)+n) }

// LacksKeys reports whether the client keeps to a shard in which it has no keys, and so sends nothing. It then returns
// the shards that have its keys.
func (c *Client) LacksKeys() (shards []string, lacks bool) {
	if !c.sorted || len(c.routes.own) > 0 {
		return nil, false
	}
	names := map[string]bool{}
	for n := range uint64(c.Spec.Keys) {
		names[c.PartOf(c.key(n))] = true
	}
	return slices.Sorted(maps.Keys(names)), true
}
