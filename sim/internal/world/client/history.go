package client

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/sim/invariants"
)

// Register identifies a register of a set.
type Register struct {
	Cluster string
	Set     store.Key
	Key     string
}

// register returns the name of a register of the set whose pod has this address, or "" if the pod has no registers. It
// returns the same string for each use.
func (c *Client) register(ip, key string) string {
	s := c.in.SandboxAt(ip)
	if s == nil || !s.Runs.Stores() {
		return ""
	}
	r := Register{s.Place.Cluster, c.pool.databases.DatabaseOf(s), key}
	name, known := c.keys[r]
	if !known {
		name = RegisterName(r.Set, key)
		c.keys[r] = name
	}
	return name
}

// RegisterName returns the name that a key of a set has in the history.
func RegisterName(set store.Key, key string) string {
	return set.Namespace + "/" + set.Name + "/" + key
}

// remember adds an attempt to the history. It ignores stale reads and watches, since a follower's own state guarantees
// nothing.
func (c *Client) remember(entry invariants.Operation) {
	if !c.Spec.Stale && !c.Spec.Watches && entry.Key != "" {
		c.history = append(c.history, entry)
	}
}

// unanswered returns the writes without an answer yet, in the order in which they began. They may already have taken
// effect.
func (c *Client) unanswered() []invariants.Operation {
	return slices.SortedFunc(maps.Values(c.open), func(a, b invariants.Operation) int {
		return cmp.Or(cmp.Compare(a.Call, b.Call), strings.Compare(a.Value, b.Value))
	})
}

// SetOf returns the set of a register.
func SetOf(register string) store.Key {
	namespace, rest, _ := strings.Cut(register, "/")
	name, _, _ := strings.Cut(rest, "/")
	return store.Key{Kind: store.StatefulSet, Namespace: namespace, Name: name}
}

// History returns the finished attempts that the databases promise something about.
func (c *Client) History() []invariants.Operation { return c.history }

// Registers returns the registers that the client has used, each with its name in the history, in no fixed order.
func (c *Client) Registers() iter.Seq2[Register, string] { return maps.All(c.keys) }
