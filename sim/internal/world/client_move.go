package world

import (
	"fmt"
	"slices"

	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
)

// moveClient points a client to another cluster.
func (w *world) moveClient(a scenarios.MoveClient) error {
	at := slices.IndexFunc(w.clients, func(c *client) bool { return c.spec.Name == a.Client })
	if at < 0 || !slices.Contains(w.Scenario.ClusterNames(), a.To) {
		return fmt.Errorf("there is no client %s, or no cluster %s", a.Client, a.To)
	}
	if c, to := w.clients[at], w.in(a.To); c.in != to {
		c.move(to, trace.ReasonMoved)
	}
	return nil
}

// failOver changes between the client's own cluster and its fallback if the present one has not served it for too long.
func (c *client) failOver() {
	if c.spec.Fallback == "" || c.in.Now()-max(c.served, c.moved) < c.spec.Patience() || c.failing <= max(c.served, c.moved) || c.stranded() {
		return
	}
	to := c.in.world.in(c.spec.Fallback)
	if c.in == to {
		to = c.home
	}
	c.in.Because(c.failure, c.actor(), func() { c.move(to, trace.ReasonFailedOver) })
}

// move makes the client use the Service of another cluster. Requests that are under way end where they are; their retries go to the new cluster.
func (c *client) move(to *watched, reason string) {
	from := c.in
	from.clients = slices.DeleteFunc(slices.Clone(from.clients), func(other *client) bool { return other == c })
	to.clients = append(to.clients, c)
	c.in, c.moved, c.conn, c.latest, c.routes, c.sorted = to, to.Now(), connection{}, "", routes{}, false
	c.proxy, c.names = to.InformedProxy(c.spec.Name), network.NewCache(cluster.CachedNames)
	from.touch(clients)
	seq := to.world.Tell(Event{Verb: trace.VerbMove, Kind: trace.KindClient, Name: c.spec.Name, Reason: reason, Level: Headline,
		Data: trace.Move{From: from.ClusterName, To: to.ClusterName}})
	from.failovers.settleAll(from, seq) // a failover no longer waits for its writes
}

// stranded reports whether the client runs in a cluster that has no power.
func (c *client) stranded() bool { return c.spec.Inside() && c.home.Powerless() }

// lastIn returns the cluster in which the client's data should be: the one that got its latest request.
func (c *client) lastIn() *watched {
	if len(c.history) == 0 {
		return c.in
	}
	return c.in.world.in(c.history[len(c.history)-1].Cluster)
}
