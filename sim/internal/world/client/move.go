package client

import (
	"cmp"
	"fmt"
	"slices"

	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/trace"
)

// Move points a client to another cluster.
func (p *Pool) Move(a scenarios.MoveClient) error {
	at := slices.IndexFunc(p.all, func(c *Client) bool { return c.Spec.Name == a.Client })
	if at < 0 || p.all[at].in.Sibling(a.To) == nil {
		return fmt.Errorf("there is no client %s, or no cluster %s", a.Client, a.To)
	}
	if c := p.all[at]; c.in.ClusterName != a.To {
		c.move(c.in.Sibling(a.To), trace.ReasonMoved)
	}
	return nil
}

// failOver changes between the client's own cluster and its fallback if the present one has not served it for too long.
func (c *Client) failOver() {
	if c.Spec.Fallback == "" || c.in.Now()-max(c.LastServed(), c.moved) < c.Spec.Patience() ||
		c.failing <= max(c.LastServed(), c.moved) || c.Stranded() {
		return
	}
	to := cmp.Or(c.in.Sibling(c.Spec.Fallback), c.home)
	if c.in == to {
		to = c.home
	}
	c.in.Because(c.failure, c.actor(), func() { c.move(to, trace.ReasonFailedOver) })
}

// move makes the client use the Service of another cluster. Requests that are under way end where they are; their
// retries go to the new cluster.
func (c *Client) move(to *cluster.Cluster, reason string) {
	from := c.in
	c.pool.using[from] = slices.DeleteFunc(slices.Clone(c.pool.using[from]), func(other *Client) bool {
		return other == c
	})
	c.pool.using[to] = append(c.pool.using[to], c)
	c.in, c.moved, c.conn, c.latest, c.routes, c.sorted = to, to.Now(), Connection{}, "", routes{}, false
	c.proxy, c.names = to.InformedProxy(c.Spec.Name), network.NewCache(cluster.CachedNames)
	c.pool.dirty.Add(variable.Clients)
	seq := c.pool.run.Tell(trace.Event{
		Verb: trace.VerbMove, Kind: trace.KindClient, Name: c.Spec.Name, Reason: reason, Level: trace.Headline,
		Data: trace.Move{From: from.ClusterName, To: to.ClusterName},
	})
	c.pool.databases.Left(from, seq) // a failover no longer waits for its writes
}

// Stranded reports whether the client runs in a cluster that has no power.
func (c *Client) Stranded() bool { return c.Spec.Inside() && c.home.Powerless() }

// LastIn returns the cluster in which the client's data should be: the one that got its latest request.
func (c *Client) LastIn() *cluster.Cluster {
	if len(c.history) == 0 {
		return c.in
	}
	return c.in.Sibling(c.history[len(c.history)-1].Cluster)
}
