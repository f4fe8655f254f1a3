package serve

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
)

// Tap stands between the server and one client. It reports the client's writes, and can cut it off or keep its cache in the past. It has no
// channels, so it works on both sides of a bubble.
type Tap struct {
	Wrote func(Write) Fate // is called after each write, and before its answer

	Old     atomic.Pointer[Past] // while it is set, the client's caches are filled from it and get no news
	Cut     atomic.Bool          // no request gets through
	Blind   atomic.Bool          // only those for Leases do, so the client stays the leader
	Watched atomic.Bool          // the client has opened a watch
}

// Past is an earlier state of a cluster.
type Past struct {
	View       *store.View
	Revision   int64
	OnlyCustom bool // the other kinds are up to date
	Uncached   bool // custom resources are old also in reads that bypass a cache
}

// Write is a request that a client has made to change an object.
type Write struct {
	Verb, Subresource string
	Key               store.Key
	Old, New          store.Object // nil if there was none, or is none
	Before            Past
	Changed           bool
	Answer            api.Answer
}

// Fate is what becomes of the answer to a write.
type Fate struct {
	Delay time.Duration
	Fails bool // the client gets an error, although the write has taken effect
}

type tapKey struct{}

// Context returns a context whose requests pass through the tap.
func (t *Tap) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, tapKey{}, t)
}

func (c *call) tap() *Tap {
	t, _ := c.r.Context().Value(tapKey{}).(*Tap)
	return t
}

// admit breaks the connection of a client that is cut off. Like the methods below, it works on a nil Tap.
func (t *Tap) admit(target api.Target) {
	if t != nil && (t.Cut.Load() || t.Blind.Load() && target.GVK.Kind != "Lease") {
		panic(http.ErrAbortHandler)
	}
}

// past returns the state in which the client's cache of a kind is kept, or nil.
func (t *Tap) past(target api.Target) *Past {
	if t == nil || isEvent(target) {
		return nil
	}
	if p := t.Old.Load(); p != nil && (!p.OnlyCustom || target.Definition.Object != nil) {
		return p
	}
	return nil
}

// aged returns the state from which to answer a read. Usually only those that fill an informer can be old.
func (t *Tap) aged(target api.Target, state api.State) api.State {
	fillsCache := target.Query.Get("resourceVersion") == "0" || target.Query.Get("sendInitialEvents") == "true"
	isCustom := target.Definition.Object != nil
	if p := t.past(target); p != nil && (fillsCache || p.Uncached && isCustom) {
		state.View, state.Revision = p.View, p.Revision
	}
	return state
}

// thawEvery is how often a watch in the past looks whether it may go on.
const thawEvery = 500 * time.Millisecond

// passTap returns when a watch may send news, and reports whether it was kept in the past. Such a watch expires, so that its client sees
// that past and the present, but nothing in between.
func (c *cluster) passTap(call *call, target api.Target) (wasKept bool) {
	t := call.tap()
	if t == nil {
		return false
	}
	t.Watched.Store(true)
	for t.admit(target); t.past(target) != nil; t.admit(target) {
		if wasKept = true; !c.sleep(call.r.Context(), thawEvery) {
			panic(http.ErrAbortHandler)
		}
	}
	return wasKept
}

// errLostAnswer is what kube-apiserver answers when etcd does not confirm a write in time, which may still be committed.
// Source: go.etcd.io/etcd/api v3rpc/rpctypes/error.go:ErrGRPCTimeout.
var errLostAnswer = apierrors.NewInternalError(errors.New("etcdserver: request timed out"))

// tapped reports a write to the tap of its client, and returns the answer that the client gets.
func (c *cluster) tapped(call *call, before Past, target api.Target, answer api.Answer) api.Answer {
	t := call.tap()
	if t == nil {
		return answer
	}
	after := c.live.Served(c.name)
	w := Write{Subresource: target.Subresource, Key: target.Key(), Before: before, Answer: answer}
	w.Verb, _ = target.Verb(call.r.Method) // it has been checked
	if made, is := answer.Object.(store.Object); is && w.Key.Name == "" {
		w.Key.Name = made.GetName()
	}
	w.Old, _ = before.View.Object(w.Key)
	w.New, _ = after.Stored.Object(w.Key)
	w.Changed = answer.Err() == nil && (w.Old != w.New || w.Key.Name == "" && after.StoredRevision != before.Revision)
	fate := t.Wrote(w)
	if !c.sleep(call.r.Context(), fate.Delay) || t.Cut.Load() {
		panic(http.ErrAbortHandler)
	}
	if fate.Fails {
		return api.Failure(errLostAnswer)
	}
	return answer
}
