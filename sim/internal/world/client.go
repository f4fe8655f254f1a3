package world

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/raftnode"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
)

// client is a program that uses a Service. It begins operations at a steady rate, each with several attempts.
type client struct {
	in        *watched // the cluster whose Service it uses
	home      *watched // … at first
	number    int
	spec      scenarios.Client
	place     network.Place
	names     *network.Cache
	proxy     *cluster.Proxy
	conn      connection
	latest    string        // the address of the latest connection; a client with errors connects again at once
	begun     uint64        // the number of operations begun
	connected uint64        // how often it has connected
	served    time.Duration // when the last operation succeeded, or when the client began if none has
	outage    time.Duration // the longest time between two successes
	history   []invariants.Operation
	keys      map[register]string             // the names of registers in the history
	open      map[string]invariants.Operation // writes without an answer yet, by the written value
	result    ClientResult
	found     int64 // reads that returned a value
	cache     cache // of a client that watches
	routes    routes
	sorted    bool // it knows which keys are those of its part

	moved   time.Duration // when it last changed its cluster
	failing time.Duration // when an attempt last failed …
	failure int           // … and the event
}

// clientRetry is the delay between two attempts, and the time until a connection to a Service without endpoints fails.
const clientRetry = 100 * time.Millisecond

func (c *watched) addClient(spec scenarios.Client) {
	cl := &client{in: c, home: c, number: len(c.world.clients), spec: spec, place: c.placeOf(spec), proxy: c.NewProxy(spec.Name, ""),
		names: network.NewCache(cluster.CachedNames), result: ClientResult{Name: spec.Name}, served: spec.From, open: map[string]invariants.Operation{}, keys: map[register]string{}}
	if c.Scenario.From != nil { // no change tells it of the Services that are there
		cl.proxy = c.InformedProxy(spec.Name)
	}
	c.clients, c.world.clients = append(c.clients, cl), append(c.world.clients, cl)
	c.Loop.Push(spec.From+1, cl.tick)
}

// placeOf returns the place of a client: in the cluster, or outside.
func (c *watched) placeOf(spec scenarios.Client) network.Place {
	if !spec.Inside() {
		return network.Place{Client: spec.Name}
	}
	return network.Place{Cluster: c.ClusterName, Client: spec.Name, Zone: spec.Zone}
}

func (c *client) actor() string { return "client/" + c.spec.Name }

// watch passes changes of Services and endpoints to the proxy at the client's place.
func (c *client) watch(change store.Change, cause int) {
	if change.Kind != store.EndpointSlice && change.Kind != store.Service {
		return
	}
	c.in.Because(cause, c.actor(), func() { c.proxy.Watch(change) })
}

// tick begins an operation, and schedules the next one. The interval varies at random around the rate, so that clients do not run in step.
func (c *client) tick() {
	if c.active() {
		c.failOver()
	}
	in := c.in
	if !c.active() {
		in.failovers.settleAll(in, in.Cause) // a failover no longer waits for its writes
		return
	}
	pace := in.world.paceOf(c)
	spread := time.Duration(in.Dice.Throw("pace", c.spec.Name) % uint64(pace/2+1))
	in.Loop.Push(in.Now()+pace*3/4+spread, c.tick)
	key := c.drawKey()
	if key == "" {
		return
	}
	c.begun++
	in.Because(0, c.actor(), func() {
		c.attempt(operation{key: key, number: c.begun, name: c.spec.Name + "-" + trace.Number(c.begun), begun: in.Now()})
	})
}

// operation is a read or a write of a client. Each attempt is a separate operation in the history, with its own value, because a repeated
// write is another write.
type operation struct {
	key, name string
	number    uint64 // the client's operations, counted from 1
	begun     time.Duration
	attempts  int
	sent      int  // how many of them went to a member that another one had named
	followed  int  // how many of those were before its last retry, in a database in parts
	unknown   bool // an earlier attempt may have taken effect
}

func (op operation) request(c *client) trace.Request {
	return trace.Request{Client: c.spec.Name, Operation: op.number}
}

// attempt tries an operation once, over the existing connection or a new one.
func (c *client) attempt(op operation) {
	op.attempts++
	if !c.runs() {
		c.conn = connection{}
		c.failed(op, c.whyNotRunning())
		return
	}
	if conn, known := c.routeOf(op.key); known {
		c.exchange(op, conn)
		return
	}
	if c.conn.ip != "" && !c.spec.Reconnects && c.routes.divider == nil { // see routeOf
		c.exchange(op, c.conn)
		return
	}
	asked := c.in
	asked.ResolveFor(&c.spec, c.place, c.names, c.host(), func(ips []string, err error) {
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
				c.conn = connection{ip, c.connected, c.in.Turned(c.service(), ip), c.in.Bars(&c.spec, ip) != nil}
				c.exchange(op, c.conn)
				return
			}
		}
		c.failed(op, err)
	})
}

// mostRedirects is how often an operation goes to another member at once. Members with old news can name each other.
const mostRedirects = 3

// follow connects to the member that another one has named, and repeats an operation there. That does not use up a retry.
func (c *client) follow(op operation, ip string) {
	op.sent++
	op.attempts++
	c.connected++
	conn := connection{ip: ip, number: c.connected, barred: c.in.Bars(&c.spec, ip) != nil}
	if c.latest = ip; !c.learn(op.key, conn) {
		c.conn = conn
	}
	c.exchange(op, conn)
}

// errNoPod is why the requests of a client fail whose own pods do not run.
var errNoPod = errors.New("no pod of its Deployment is ready")

func (c *client) whyNotRunning() error {
	if c.stranded() {
		return errors.New("the cluster in which it runs has no power")
	}
	return errNoPod
}

// runs reports whether a pod that the client stands for is ready.
func (c *client) runs() bool {
	if c.spec.Deployment == "" || c.stranded() {
		return !c.stranded()
	}
	own, there := store.Get[*appsv1.Deployment](c.home.Store.View(), c.spec.Namespace, c.spec.Deployment)
	return there && own.Status.ReadyReplicas > 0
}

func (c *client) host() string {
	return c.spec.Service + "." + c.spec.Namespace + ".svc." + cmp.Or(c.spec.Domain, "cluster.local")
}

// service returns the key of the client's Service.
func (c *client) service() store.Key {
	return store.Key{Kind: store.Service, Namespace: c.spec.Namespace, Name: c.spec.Service}
}

// connect returns the pod for an address. For the address of a Service it picks an endpoint, as kube-proxy does for each new connection.
func (c *client) connect(ips []string) (string, error) {
	ip := ips[c.in.Dice.Choose("address", c.spec.Name, len(ips))]
	if service := c.proxy.Service(ip); service != nil {
		var err error
		if ip, err = c.proxy.Endpoint(service, c.in.ClientPort(service), c.spec.Name); err != nil {
			return "", err
		}
	}
	return c.in.Behind(c.service(), ip), nil
}

// connection is a connection to a pod.
type connection struct {
	ip     string // the pod's address; "" if there is no connection
	number uint64 // the client's connections, counted from 1
	turned error  // why the pod does not serve the client, or nil
	barred bool   // a NetworkPolicy kept it from opening, so each request tries that again
}

// disconnect drops a connection that failed or was closed, unless there is a newer one.
func (c *client) disconnect(conn connection) {
	if c.conn == conn {
		c.conn = connection{}
	}
}

// serverEnded closes the connections to a process that has ended, as the kernel of its machine does. A client then reconnects for its next
// request, and loses no request. A machine without power closes no connections.
func (c *watched) serverEnded(p *cluster.Process) {
	if !p.ServesAddress() || p.Sandbox.Machine.Down != nil {
		return
	}
	for _, cl := range c.world.clients {
		if conn := cl.conn; c.Sandboxes[conn.ip] == p.Sandbox {
			c.Carry(p.Sandbox.Place, cl.place, "close", 100, func() { cl.disconnect(conn) })
		}
		cl.closeRoutes(p.Sandbox)
	}
}

// exchange sends an attempt to a pod and handles the result.
func (c *client) exchange(op operation, conn connection) {
	ip := conn.ip
	c.meet(ip)
	in, record := c.in, invariants.Operation{Client: c.number, Key: c.register(ip, op.key), Write: c.spec.Writes, Call: c.in.Now()}
	if s := in.SandboxAt(ip); s != nil {
		record.Cluster = s.Place.Cluster
	}
	var body any = workload.Read{Key: op.key, Level: c.spec.Consistency, Stale: c.spec.Stale, Direct: c.spec.Direct}
	kind := "read"
	if c.spec.Watches {
		body, kind = workload.Watch{After: c.cache.revision}, "watch"
	}
	if c.spec.Writes {
		record.Value = op.name + "." + strconv.Itoa(op.attempts)
		if c.spec.Deletes {
			record.Value, record.Deletes = workload.Deletion+record.Value, true
		}
		body, kind = workload.Write{Key: op.key, Value: record.Value, Level: c.spec.Consistency, Direct: c.spec.Direct}, "write"
	}
	if c.spec.Writes && record.Key != "" {
		record.Outcome = invariants.Unknown
		c.open[record.Value] = record
	}
	done := func(answer any, err error) {
		delete(c.open, record.Value)
		record.Return, record.Outcome = in.Now(), invariants.Acknowledged
		if c.spec.Reconnects {
			c.disconnect(conn)
		}
		if len(in.world.databases) > 0 {
			c.used(conn, record, err)
		}
		if c.in == in { // otherwise it has been moved, and has another map
			c.routed(op.key, conn, err)
		}
		if err == nil {
			c.succeeded(op, ip, kind, record, answer)
			return
		}
		to, named := errors.AsType[workload.Elsewhere](err)
		if (!named || c.routes.divider == nil) && err != workload.ErrReadOnly { // a member that leads other parts is still of use
			c.disconnect(conn)
		}
		record.Outcome = invariants.Failed
		if workload.Uncertain(err) {
			record.Outcome = invariants.Unknown
			op.unknown = c.spec.Writes
		}
		c.remember(record)
		if named && c.in == in && !c.spec.Direct && op.sent-op.followed < mostRedirects {
			c.follow(op, to.IP)
			return
		}
		c.failed(op, err)
	}
	if conn.barred {
		if err := in.Bars(&c.spec, ip); err != nil {
			in.After(c.spec.Timeout, func() { done(nil, err) })
			return
		}
	}
	if conn.turned != nil {
		in.Refuse(c.place, ip, kind, conn.turned, c.spec.Timeout, done)
		return
	}
	in.Request(c.place, ip, kind, body, c.spec.Timeout, done)
}

func (c *client) succeeded(op operation, ip, kind string, record invariants.Operation, answer any) {
	in := c.in
	if a, ok := answer.(raftnode.Changes); ok {
		c.cache.take(a, c.in.SandboxAt(ip))
		if a.Compacted {
			in.Because(in.Causing(), c.actor(), func() {
				in.Tell(Event{Verb: trace.VerbRetry, Kind: trace.KindRequest, Name: op.name, Detail: "its revision is compacted, so the client reads everything again", Level: Headline})
			})
		}
	}
	if a, ok := answer.(workload.Value); ok && !c.spec.Writes {
		record.Value = a.Value
		if a.Found && !workload.Deletes(a.Value) {
			c.found++
		}
	}
	c.remember(record)
	c.result.Acknowledged++
	c.outage, c.served = c.longestOutage(), in.Now()
	in.touch(clients)
	pod := ip
	if s := in.SandboxAt(ip); s != nil {
		pod, in = s.Name(), in.world.in(s.Place.Cluster)
	}
	seq := in.Tell(Event{Verb: trace.VerbAck, Kind: trace.KindRequest, Name: op.name, Reason: kind, Data: trace.Ack{Request: op.request(c), Key: op.key, Pod: pod}, Level: Detail})
	c.over(op, invariants.Acknowledged)
	if c.spec.Writes {
		in.Because(seq, c.actor(), func() { in.failovers.acknowledged(in, c, pod, seq) })
	}
}

// longestOutage returns the longest time without a success so far, including the present one.
func (c *client) longestOutage() time.Duration {
	now := c.in.Now()
	if until := c.spec.Until; until > 0 && now > until {
		now = until
	}
	return max(c.outage, now-c.served)
}

// failed retries an operation or gives it up.
func (c *client) failed(op operation, err error) {
	in := c.in
	c.failing = in.Now()
	attempt := op.request(c)
	attempt.Err = err
	c.failure = in.Tell(Event{Verb: trace.VerbFail, Kind: trace.KindRequest, Name: op.name, Reason: trace.ReasonAttempt, Detail: err.Error(), Data: attempt, Level: Detail})
	if delay, again := c.backoff(op); again {
		if c.routes.divider != nil { // it may follow redirects again
			op.followed = op.sent
		}
		in.After(delay, func() { c.attempt(op) })
		return
	}
	in.touch(clients)
	if op.unknown {
		c.result.Unknown++
		c.over(op, invariants.Unknown)
	} else {
		c.result.Failed++
		c.over(op, invariants.Failed)
	}
}

// over adds a finished operation to the recording.
func (c *client) over(op operation, outcome invariants.Outcome) {
	c.in.world.rec.Requests = append(c.in.world.rec.Requests, Request{Client: c.number, From: op.begun, Until: c.in.Now(), Outcome: outcome, Key: op.key, Part: c.partOf(op.key)})
}

// register identifies a register of a set.
type register struct {
	cluster string
	set     store.Key
	key     string
}

// register returns the name of a register of the set whose pod has this address, or "" if the pod has no registers. It returns the same
// string for each use.
func (c *client) register(ip, key string) string {
	s := c.in.SandboxAt(ip)
	if s == nil || !s.Runs.Stores() {
		return ""
	}
	r := register{s.Place.Cluster, c.in.world.in(s.Place.Cluster).databaseOf(s.Set), key}
	name, known := c.keys[r]
	if !known {
		name = registerOf(r.set, key)
		c.keys[r] = name
	}
	return name
}

func registerOf(set store.Key, key string) string { return set.Namespace + "/" + set.Name + "/" + key }

// remember adds an attempt to the history. It ignores stale reads and watches, since a follower's own state guarantees nothing.
func (c *client) remember(record invariants.Operation) {
	if !c.spec.Stale && !c.spec.Watches && record.Key != "" {
		c.history = append(c.history, record)
	}
}

// unanswered returns the writes without an answer yet, in the order in which they began. They may already have taken effect.
func (c *client) unanswered() []invariants.Operation {
	return slices.SortedFunc(maps.Values(c.open), func(a, b invariants.Operation) int {
		return cmp.Or(cmp.Compare(a.Call, b.Call), strings.Compare(a.Value, b.Value))
	})
}
