// Package client simulates the clients of a scenario. Each one resolves a Service, connects to a pod, reads or writes
// at a steady rate, and keeps a history for package judge.
package client

import (
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// Databases is what clients need to know of the databases, and how they report to those who measure them.
type Databases interface {
	// DatabaseOf returns the set after which the database of a pod is named.
	DatabaseOf(pod *cluster.Sandbox) store.Key
	// Members returns the running members of all databases in a cluster.
	Members(in *cluster.Cluster) []*cluster.Process
	// Answered is called at the end of each attempt over a connection.
	Answered(c *Client, conn Connection, op invariants.Operation, err error)
	// Acknowledged is called for each write that a pod has acknowledged, with its event.
	Acknowledged(in *cluster.Cluster, pod string, seq int)
	// Left is called when a client stops using a cluster.
	Left(in *cluster.Cluster, cause int)
}

// Pool has the clients of all clusters.
type Pool struct {
	run       *core.Run
	rec       *record.Recording
	dirty     *variable.Set
	databases Databases

	all                []*Client
	using              map[*cluster.Cluster][]*Client
	slowFrom, slowPace time.Duration // see SlowDown
}

// NewPool returns a pool without clients.
func NewPool(run *core.Run, rec *record.Recording, dirty *variable.Set, databases Databases) *Pool {
	return &Pool{run: run, rec: rec, dirty: dirty, databases: databases, using: map[*cluster.Cluster][]*Client{}}
}

// Add starts a client of a Service in a cluster.
func (p *Pool) Add(in *cluster.Cluster, spec scenarios.Client) {
	c := &Client{
		Spec: spec, Number: len(p.all), pool: p, in: in, home: in, place: placeOf(in, spec),
		proxy: in.NewProxy(spec.Name, ""), names: network.NewCache(cluster.CachedNames),
		result: record.ClientResult{Name: spec.Name}, silence: measure.Silence{Since: spec.From, Until: spec.Until},
		open: map[string]invariants.Operation{}, keys: map[Register]string{},
	}
	if in.Scenario.From != nil { // no change tells it of the Services that are there
		c.proxy = in.InformedProxy(spec.Name)
	}
	p.all, p.using[in] = append(p.all, c), append(p.using[in], c)
	in.Loop.Push(spec.From+1, c.tick)
}

// placeOf returns the place of a client: in the cluster, or outside.
func placeOf(c *cluster.Cluster, spec scenarios.Client) network.Place {
	if !spec.Inside() {
		return network.Place{Client: spec.Name}
	}
	return network.Place{Cluster: c.ClusterName, Client: spec.Name, Zone: spec.Zone}
}

// All returns the clients, in the order of their numbers.
func (p *Pool) All() []*Client { return p.all }

// Using returns the clients that use a Service of the cluster at present.
func (p *Pool) Using(in *cluster.Cluster) []*Client { return p.using[in] }

// SlowDown makes each client leave at least pace between two operations after the time from.
func (p *Pool) SlowDown(from, pace time.Duration) { p.slowFrom, p.slowPace = from, pace }

// Announced passes a change of a Service or of its endpoints to the kube-proxy of each client of the cluster.
func (p *Pool) Announced(in *cluster.Cluster, change store.Change, cause int) {
	if change.Kind != store.EndpointSlice && change.Kind != store.Service {
		return
	}
	for _, c := range p.using[in] {
		in.Because(cause, c.actor(), func() { c.proxy.Watch(change) })
	}
}

// Connected returns how many clients are connected to a process.
func (p *Pool) Connected(in *cluster.Cluster, server *cluster.Process) (n int) {
	for _, c := range p.all {
		if in.Sandboxes[c.latest] == server.Sandbox && c.Active() && c.runs() {
			n++
		}
	}
	return n
}

// Disconnect closes the connections to a process, as the kernel of its machine does when the process ends. A client
// then reconnects for its next request, and loses no request. A machine without power closes no connections.
func (p *Pool) Disconnect(in *cluster.Cluster, server *cluster.Process) {
	if !server.ServesAddress() || server.Sandbox.Machine.Down != nil {
		return
	}
	for _, c := range p.all {
		if conn := c.conn; in.Sandboxes[conn.IP] == server.Sandbox {
			in.Carry(server.Sandbox.Place, c.place, "close", 100, func() { c.disconnect(conn) })
		}
		c.closeRoutes(server.Sandbox)
	}
}

// History returns the attempts of all clients, including the writes that have no answer yet.
func (p *Pool) History() []invariants.Operation {
	var histories [][]invariants.Operation
	for _, c := range p.all {
		histories = append(histories, c.history, c.unanswered())
	}
	return slices.Concat(histories...)
}
