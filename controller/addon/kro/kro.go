// Package kro is the controller of ResourceGraphDefinitions: it serves the kind that a definition describes, and keeps the objects of each
// instance as package graph resolves them.
//
// The rules are those of kubernetes-sigs/kro v0.9.4 with its default flags; the sources in comments are below its pkg/controller.
package kro

import (
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/store"
)

// The times after which an instance gets another pass. Source: cmd/controller/main.go.
const (
	requeue    = 3 * time.Second
	firstRetry = 200 * time.Millisecond
	lastRetry  = 1000 * time.Second
)

// The reasons of what the controller tells its Log.
const (
	ReasonWaiting  = "Waiting"     // an instance waits for something that kro does not make
	ReasonFailed   = "Failed"      // an instance has the state ERROR, or a definition is not valid
	ReasonActive   = "Active"      // all resources of an instance are ready
	ReasonPaused   = "Paused"      // an instance is suspended
	ReasonAdopted  = "TookOver"    // an object that was there before now belongs to an instance
	ReasonReverted = "SetBack"     // somebody's change to an object is undone
	ReasonPruned   = "Pruned"      // an object is deleted, because its instance no longer includes it
	ReasonRemoved  = "Removed"     // an object is deleted with its instance
	ReasonAbandons = "NotManaging" // a definition is gone, and its instances are still there
)

// Log receives what the controller does and finds, in a sentence without its subject: that is kro if it changes an object, and otherwise the
// instance or the definition. The real controller says less. Some sentences come with their facts: a Refusal, Missing or Deleted.
type Log func(about store.Object, reason, text string, facts ...any)

// The facts of the Log.
type (
	// Refusal is the API server's error about an object of an instance.
	Refusal struct {
		Object string // its kind and name
		Err    error
	}
	// Missing is an object that an instance refers to, and that somebody else has to create.
	Missing graph.Object
	// Deleted has the objects that kro deletes.
	Deleted []store.Object
)

func (r Refusal) Error() string { return r.Object + ": " + r.Err.Error() }
func (r Refusal) Unwrap() error { return r.Err }

// Records is what kro keeps in the API server, so that it outlasts the process: as managed fields, ApplySets and GraphRevisions.
type Records struct {
	graphs   map[types.UID]*graph.Graph // the last valid version of each definition
	children map[store.Key][]store.Key  // what each instance has applied, oldest first
	applied  map[types.UID]applied      // by child
}

// NewRecords returns those of a cluster in which kro has never run.
func NewRecords() *Records {
	return &Records{graphs: map[types.UID]*graph.Graph{}, children: map[store.Key][]store.Key{}, applied: map[types.UID]applied{}}
}

// Controller reconciles definitions and their instances.
type Controller struct {
	*Records
	log      Log
	merge    Merge
	compiled map[[2]any]*graph.Graph   // by the UID and generation of the definition
	watchers map[store.Key][]store.Key // the instances that have looked for an object
	failures map[store.Key]int         // consecutive passes that ended with an error
}

// New returns a controller that has just started.
func New(records *Records, merge Merge, log Log) *Controller {
	return &Controller{Records: records, merge: merge, log: log,
		compiled: map[[2]any]*graph.Graph{}, watchers: map[store.Key][]store.Key{}, failures: map[store.Key]int{}}
}

// Keys returns the definitions and instances that a change concerns. A change of their own status concerns none.
func (c *Controller) Keys(change store.Change, cache *store.View) []store.Key {
	keys := slices.Clone(c.watchers[change.Key()])
	if change.New == nil {
		delete(c.applied, change.Old.GetUID())
	}
	switch {
	case change.Kind.Registered() || !matters(change):
	case change.Kind == Definitions:
		keys = append(keys, change.Key())
		keys = append(keys, instancesOf(change.Object(), cache)...)
		if change.New == nil {
			c.abandon(change.Old, cache)
		}
	case DefinitionOf(change.Kind, cache) != nil:
		keys = append(keys, change.Key())
	}
	return keys
}

func matters(change store.Change) bool {
	old, now := change.Old, change.New
	return old == nil || now == nil || old.GetGeneration() != now.GetGeneration() || !old.GetDeletionTimestamp().Equal(now.GetDeletionTimestamp()) ||
		!maps.Equal(old.GetAnnotations(), now.GetAnnotations())
}

// Reconcile makes one pass. Like kro, it reads from the API server and not from its cache.
func (c *Controller) Reconcile(key store.Key, _ *store.View, api *store.Client) (again time.Duration, err error) {
	obj, exists := api.View().Object(key)
	switch {
	case api.Down != nil:
		err = api.Down
	case !exists:
	case key.Kind == Definitions:
		err = c.definition(obj, api)
	default:
		again, err = c.instance(obj, api)
	}
	if err == nil {
		delete(c.failures, key)
		return again, nil
	}
	c.failures[key]++
	return min(firstRetry<<min(c.failures[key]-1, 20), lastRetry), nil
}

// watch lets changes of an object start a pass of an instance.
func (c *Controller) watch(object, instance store.Key) {
	if !slices.Contains(c.watchers[object], instance) {
		c.watchers[object] = append(c.watchers[object], instance)
	}
}
