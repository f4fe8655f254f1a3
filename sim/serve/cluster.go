package serve

import (
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"

	"statefulsim/controller/api"
	"statefulsim/controller/api/discovery"
	"statefulsim/controller/store"
	"statefulsim/sim"
)

// cluster is the API server of one cluster.
type cluster struct {
	*Server
	name      string
	events    *eventStore
	logs      *logbook
	documents *discovery.Documents

	audience    audience
	fromClients sync.Map // the UIDs of the webhook configurations that clients have created
	decoded     sync.Map // the latest decodedHooks for each UID
}

func newCluster(s *Server, name string) *cluster {
	minor, _ := strconv.Atoi(strings.TrimPrefix(s.live.Served(name).Version, "1.")) // it is one of lang.Versions
	return &cluster{Server: s, name: name, events: newEventStore(s.limits.Events, s.live.Time), logs: newLogbook(s.limits.LogLines), documents: discovery.New(minor)}
}

// source is a store that can be read and watched: that of the world, or that of the Events.
type source interface {
	// state returns the present content. With cached it may be that of a watch cache, which lags while the server is stale.
	state(cached bool) api.State
	// changes returns the announced changes after a resource version. If some are forgotten, oldest is above that version.
	changes(after int64) (changes []store.Change, oldest int64)
	notify(chan<- struct{}) (stop func())
}

func (c *cluster) state(cached bool) api.State {
	served := c.live.Served(c.name)
	state := api.State{View: served.Stored, Revision: served.StoredRevision, Now: c.live.Time(), Past: c.past}
	if cached {
		state.View, state.Revision = served.View, served.Revision
	}
	return state
}

func (c *cluster) past(revision int64) (*store.View, bool) {
	view := c.live.ViewAt(c.name, revision)
	return view, view != nil
}

func (c *cluster) changes(after int64) ([]store.Change, int64) {
	changes, kept := c.live.Changes(c.name, after)
	if !kept {
		return nil, c.live.Served(c.name).Oldest
	}
	return changes, 0
}

func (c *cluster) notify(news chan<- struct{}) func() { return c.live.Notify(news) }

// serve answers a request to the API server. The path lacks the cluster's prefix and the query.
func (c *cluster) serve(call *call, path string) error {
	if err := call.sit(&c.inFlight); err != nil {
		return err
	}
	served, r := c.reach(call), call.r
	if health(call, path) {
		return nil
	}
	c.live.Touch()
	req := api.Request{Method: r.Method, Path: path, Agent: r.UserAgent(), Type: r.Header.Get("Content-Type"), Accept: r.Header.Get("Accept")}
	if r.URL.RawQuery != "" {
		req.Path += "?" + r.URL.RawQuery
	}
	if err := (policy{served.Stored}).admitSender(call, req, discovery.Owns(path)); err != nil {
		return err
	}
	if discovery.Owns(path) {
		return c.document(call, served.Stored, req)
	}
	return c.resource(call, served, req)
}

// document answers a request for the version, for discovery or for OpenAPI.
func (c *cluster) document(call *call, view *store.View, req api.Request) error {
	doc, err := c.documents.Get(view, req)
	if err != nil {
		return err
	}
	call.w.Header().Set("Etag", doc.ETag)
	call.w.Header().Set("Vary", "Accept")
	call.w.Header().Set("Cache-Control", "no-cache, private")
	if call.r.Header.Get("If-None-Match") == doc.ETag {
		call.w.WriteHeader(http.StatusNotModified)
	} else {
		call.send(http.StatusOK, doc.ContentType, doc.Body)
	}
	return nil
}

func (c *cluster) resource(call *call, served sim.Served, req api.Request) error {
	t, err := api.Parse(served.Stored, req.Path)
	if err != nil {
		return err
	}
	call.tap().admit(t)
	verb, err := t.Verb(req.Method)
	if err != nil {
		return err
	}
	switch t.Subresource {
	case "log":
		return c.log(call, served.Stored, t)
	case "exec", "attach", "portforward", "proxy": // whatever the method and the protocol, Read says why not
		return api.Read(c.state(false), t).Err()
	}
	if call.format, err = api.Negotiate(t, req); err != nil {
		return err
	}
	switch verb {
	case "watch":
		defer c.audience.join(t)()
		return c.watch(call, t, req)
	case "get", "list":
		_, state := c.reading(call, t)
		call.answer(api.Read(state, t), state.Now)
		return nil
	}
	return c.write(call, served, t, req)
}

func isEvent(t api.Target) bool { return t.Kind == eventKind() }

// futureWait is how long a request waits for a resource version that the server has not reached.
// Source: k8s.io/apiserver pkg/storage/cacher/watch_cache.go:blockTimeout.
const futureWait = 3 * time.Second

// reading returns the store that has a target, and the state from which to answer. Only the resource version 0 accepts a stale one.
func (c *cluster) reading(call *call, t api.Target) (source, api.State) {
	from := source(c)
	if isEvent(t) {
		c.catchUp()
		from = c.events
	}
	asked := t.Query.Get("resourceVersion")
	state := from.state(asked == "0")
	if wanted, err := strconv.ParseInt(asked, 10, 64); err == nil && wanted > state.Revision {
		c.await(call.r.Context(), futureWait, from.notify, func() bool {
			state = from.state(false)
			return state.Revision >= wanted
		})
	}
	return from, call.tap().aged(t, state)
}

// smallBody limits the bodies of Events and of requests to /sim/, in bytes.
const smallBody = 64 << 10

func (c *cluster) write(call *call, served sim.Served, t api.Target, req api.Request) (err error) {
	limit := c.limits.Body
	if isEvent(t) {
		limit = min(limit, smallBody)
	}
	if req.Body, err = readBody(call, limit); err != nil {
		return err
	}
	if err := c.authorizeWrite(call.who, served.Stored, t, req); err != nil {
		return err
	}
	answer, err := c.admit(call, served, t, api.Recordable(req))
	if err == nil {
		policy{served.Stored}.review(call.who, answer.Object)
		call.answer(c.tapped(call, Past{View: served.Stored, Revision: served.StoredRevision}, t, answer), c.live.Time())
	}
	return err
}

// carryOut passes a write to the store that it is for. Dry runs go to the world too, since its admission may take part in them.
func (c *cluster) carryOut(served sim.Served, t api.Target, req api.Request) (api.Answer, error) {
	if t.GVK.Group == authorizationv1.GroupName || t.GVK.Kind == "SelfSubjectReview" { // these store nothing, and k9s asks for many
		return api.Do(store.New().At(c.live.Time(), nil), req), nil
	}
	recorded := 0
	if !isEvent(t) && req.Method != http.MethodDelete {
		if err := c.limits.room(served.Stored, t); err != nil && api.Changes(req) {
			return api.Answer{}, err
		}
		recorded = len(req.Body) + len(req.Path)
	}
	if err := c.writes.spend(&c.limits, recorded); err != nil {
		return api.Answer{}, err
	}
	if isEvent(t) {
		return c.events.write(req), nil
	}
	return c.live.Request(c.name, req), nil
}
