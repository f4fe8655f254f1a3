package serve

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/api"
	"statefulsim/controller/words"
	"statefulsim/sim"
)

// Options are the options of a Server. The zero value works.
type Options struct {
	Hosts    []string // the names to answer to, besides localhost and the address that a connection came in on
	Limits   Limits
	Webhooks Webhooks
	Stop     func()      // ends the session when a client asks for that; it must not block. If nil, clients cannot end it
	Bug      func(error) // is told of each panic in a handler, with its stack; may be nil
}

// Server is the http.Handler for a world. The first cluster answers at the root, and every named one below /clusters/NAME.
type Server struct {
	live     *sim.Live
	options  Options
	limits   Limits
	clusters []*cluster
	webhooks webhookServers

	watches, inFlight, controls seats
	writes                      allowance
	resumeAt                    atomic.Value // float64: the speed before a pause

	tail sync.Mutex // held while events of the trace are taken in, never while waiting
	seen int        // the last of them
}

// mostControls limits the requests to /sim/ apart from the others, so that an overloaded server can still be paused or stopped.
const mostControls = 64

// New returns the server for a world. It follows the world in a goroutine until that ends. For a world of sim.Hold, call New inside its bubble.
func New(live *sim.Live, o Options) *Server {
	s := &Server{live: live, options: o, limits: o.Limits.withDefaults()}
	s.watches.what, s.watches.limit = "watches", s.limits.Watches
	s.inFlight.what, s.inFlight.limit = "requests", s.limits.InFlight
	s.controls.what, s.controls.limit = "requests to "+controlPrefix, mostControls
	s.resumeAt.Store(1.0)
	for _, name := range live.Clusters() {
		s.clusters = append(s.clusters, newCluster(s, name))
	}
	s.takePast()
	go s.follow()
	return s
}

// HTTP returns an http.Server for s that does not wait for silent clients for ever.
func (s *Server) HTTP() *http.Server {
	return &http.Server{Handler: s, ReadHeaderTimeout: s.limits.SlowClient, IdleTimeout: 5 * time.Minute,
		MaxHeaderBytes: 2 * s.limits.Header, // so that a request just above the limit gets a Status
		ErrorLog:       log.New(io.Discard, "", 0)}
}

// ServeHTTP answers a request.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c := &call{w: w, r: r, patience: s.limits.SlowClient}
	defer c.leave()
	defer s.rescue(c)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	if err := s.route(c); err != nil {
		c.fail(err)
	}
}

func (s *Server) route(c *call) error {
	if err := s.guard(c.r); err != nil {
		return err
	}
	in, path := s.clusters[0], c.r.URL.EscapedPath()
	if rest, named := strings.CutPrefix(path, clusterPrefix); named {
		name, rest, _ := strings.Cut(rest, "/")
		if in, path = s.cluster(name), "/"+rest; in == nil {
			return s.noCluster(name)
		}
	}
	if word, is := strings.CutPrefix(path, controlPrefix); is {
		return in.control(c, word)
	}
	return in.serve(c, path)
}

// cluster returns the cluster with a name, or nil. "" is the first.
func (s *Server) cluster(name string) *cluster {
	if i := slices.Index(s.live.Clusters(), name); i >= 0 || name == "" {
		return s.clusters[max(i, 0)]
	}
	return nil
}

func (s *Server) noCluster(name string) error {
	cure := "this world has only one"
	if names := s.live.Clusters(); names[0] != "" {
		cure = cmp.Or(words.DidYouMean(name, names), words.OneOf(names))
	}
	return refusal(http.StatusNotFound, metav1.StatusReasonNotFound, "no cluster is named %s: %s", words.Quoted(name), cure)
}

// rescue turns a panic of a handler into the code 500 and a report.
func (s *Server) rescue(c *call) {
	v := recover()
	if v == nil {
		return
	}
	if v != http.ErrAbortHandler {
		s.report(c.r.Method+" "+words.Quoted(c.r.URL.Path), v)
	}
	if v == http.ErrAbortHandler || c.begun {
		panic(http.ErrAbortHandler)
	}
	c.format = api.Format{} // encoding may be what failed
	c.fail(apierrors.NewInternalError(fmt.Errorf("this is a bug in sim, not in your request: %v", v)))
}

func (s *Server) report(doing string, panicked any) {
	if s.options.Bug != nil {
		s.options.Bug(fmt.Errorf("panic in %s: %v\n%s", doing, panicked, debug.Stack()))
	}
}

// sleep waits for a time on the caller's clock. It reports false if the request or the world ends first.
func (s *Server) sleep(ctx context.Context, d time.Duration) bool {
	if d <= 0 {
		return true
	}
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
	case <-s.live.Done():
	}
	return false
}

// await waits until news make a condition true, but no longer than d on the caller's clock. It reports whether they did.
func (s *Server) await(ctx context.Context, d time.Duration, notify func(chan<- struct{}) func(), holds func() bool) bool {
	news, timer := make(chan struct{}, 1), time.NewTimer(d)
	defer timer.Stop()
	defer notify(news)()
	for !holds() {
		select {
		case <-news:
			continue
		case <-timer.C:
		case <-ctx.Done():
		case <-s.live.Done():
		}
		return false
	}
	return true
}
