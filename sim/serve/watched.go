package serve

import (
	"net/http"
	"slices"
	"sync"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/scenarios/operated"
)

// audience counts the open watches, by kind and namespace. Whoever watches the resources of an operator may be that operator.
type audience struct {
	mu      sync.Mutex
	watches map[store.Key]int
}

// join counts a watch until leave is called.
func (a *audience) join(t api.Target) (leave func()) {
	key := store.Key{Kind: t.Kind, Namespace: t.Namespace}
	a.add(key, 1)
	return func() { a.add(key, -1) }
}

func (a *audience) add(key store.Key, n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.watches == nil {
		a.watches = map[store.Key]int{}
	}
	if a.watches[key] += n; a.watches[key] == 0 {
		delete(a.watches, key)
	}
}

// noted marks a write of a known operator's resource that a client watches, so that the world does not warn that the operator is missing.
func (a *audience) noted(t api.Target, req api.Request) api.Request {
	known := slices.ContainsFunc(operated.Operators, func(o *operated.Operator) bool { return o.Group == t.GVK.Group && o.Kind == t.GVK.Kind })
	if !known || t.Subresource != "" || req.Method == http.MethodDelete {
		return req
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.watches[store.Key{Kind: t.Kind}]+a.watches[store.Key{Kind: t.Kind, Namespace: t.Namespace}] == 0 {
		return req
	}
	return req.Watched()
}
