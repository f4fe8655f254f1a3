package client

import (
	"errors"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Client is a program that uses a Service. It begins operations at a steady rate, each with several attempts.
type Client struct {
	Spec   scenarios.Client
	Number int // its place in the scenario and in the recording

	pool      *Pool
	in        *cluster.Cluster // the cluster whose Service it uses
	home      *cluster.Cluster // … at first
	place     network.Place
	names     *network.Cache
	proxy     *cluster.Proxy
	conn      Connection
	latest    string // the address of the latest connection; a client with errors connects again at once
	begun     uint64 // the number of operations begun
	connected uint64 // how often it has connected
	silence   measure.Silence
	history   []invariants.Operation
	keys      map[Register]string             // the names of registers in the history
	open      map[string]invariants.Operation // writes without an answer yet, by the written value
	result    record.ClientResult
	found     int64 // reads that returned a value
	cache     cache // of a client that watches
	routes    routes
	sorted    bool // it knows which keys are those of its part

	moved   time.Duration // when it last changed its cluster
	failing time.Duration // when an attempt last failed …
	failure int           // … and the event
}

func (c *Client) actor() string { return "client/" + c.Spec.Name }

// Service returns the key of the client's Service.
func (c *Client) Service() store.Key {
	return store.Key{Kind: store.Service, Namespace: c.Spec.Namespace, Name: c.Spec.Service}
}

// tick begins an operation, and schedules the next one. The interval varies at random around the rate, so that clients
// do not run in step.
func (c *Client) tick() {
	if c.Active() {
		c.failOver()
	}
	in := c.in
	if !c.Active() {
		c.pool.databases.Left(in, in.Cause) // a failover no longer waits for its writes
		return
	}
	pace := c.Pace()
	spread := time.Duration(in.Dice.Throw("pace", c.Spec.Name) % uint64(pace/2+1))
	in.Loop.Push(in.Now()+pace*3/4+spread, c.tick)
	key := c.drawKey()
	if key == "" {
		return
	}
	c.begun++
	in.Because(0, c.actor(), func() {
		c.attempt(operation{
			key: key, number: c.begun, name: c.Spec.Name + "-" + trace.Number(c.begun), begun: in.Now(),
		})
	})
}

// errNoPod is why the requests of a client fail whose own pods do not run.
var errNoPod = errors.New("no pod of its Deployment is ready")

func (c *Client) whyNotRunning() error {
	if c.Stranded() {
		return errors.New("the cluster in which it runs has no power")
	}
	return errNoPod
}

// runs reports whether a pod that the client stands for is ready.
func (c *Client) runs() bool {
	if c.Spec.Deployment == "" || c.Stranded() {
		return !c.Stranded()
	}
	own, there := store.Get[*appsv1.Deployment](c.home.Store.View(), c.Spec.Namespace, c.Spec.Deployment)
	return there && own.Status.ReadyReplicas > 0
}

// LongestOutage returns the longest time without a success so far, including the present one.
func (c *Client) LongestOutage() time.Duration { return c.silence.Longest(c.in.Now()) }

// Active reports whether a client should succeed now.
func (c *Client) Active() bool {
	now := c.in.Now()
	return c.Spec.From <= now && (c.Spec.Until == 0 || now < c.Spec.Until)
}

// tiresAfter is after how many operations a client of a served cluster halves its rate, again and again. The verdicts
// at the end need every operation, and so do the databases' registers, so at a steady rate a session that nobody ends
// would fill the memory.
const tiresAfter = 1 << 14

// Pace returns the usual time between two operations.
func (c *Client) Pace() time.Duration {
	pace := time.Duration(float64(time.Second) / c.Spec.Rate)
	if c.in.Scenario.Served {
		pace <<= c.begun / tiresAfter
	}
	if c.in.Now() > c.pool.slowFrom {
		return max(pace, c.pool.slowPace)
	}
	return pace
}

// Cluster returns the cluster whose Service the client uses at present.
func (c *Client) Cluster() *cluster.Cluster { return c.in }

// LastServed returns when the last operation succeeded, or when the client began if none has.
func (c *Client) LastServed() time.Duration { return c.silence.Since }

// Found returns how many reads have returned a value.
func (c *Client) Found() int64 { return c.found }

// Result counts the operations so far. Lost writes and old reads are known only when the run has been judged.
func (c *Client) Result() record.ClientResult {
	result := c.result
	for _, write := range c.pool.rec.Lost {
		if write.Client == c.Number {
			result.Lost++
		}
	}
	for _, read := range c.pool.rec.Old {
		if read.Client == c.Number {
			result.Old++
		}
	}
	return result
}
