package simtest

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"sync"

	"k8s.io/client-go/rest"

	"statefulsim/sim/serve"
)

// Config returns the configuration for the test's own clients. Their reads take no virtual time, and each write takes a nanosecond. Their
// watches get news while the test lets time pass. Informers belong inside: see Go.
func (c *Cluster) Config() *rest.Config { return c.ConfigOf("") }

// ConfigOf is Config for one of the clusters of a scenario that has several.
func (c *Cluster) ConfigOf(cluster string) *rest.Config {
	return config(cluster, "test", connection{c.world, func() bool { return false }})
}

func config(cluster, agent string, to connection) *rest.Config {
	// Like controller-runtime's own configuration it has no limit on the client's side. That would sleep while discovery holds a mutex.
	return &rest.Config{
		Host: serve.ClusterURL(serve.InProcess, cluster), Transport: to, UserAgent: agent, QPS: -1,
		Proxy: to.proxy, Dial: injectedDial,
	}
}

// proxy is asked before client-go dials for exec. That keeps HTTP_PROXY out, and a program that has ended.
func (c connection) proxy(*http.Request) (*url.URL, error) {
	if c.isCut() {
		return nil, errCut
	}
	return nil, c.world.checkExec()
}

// connection reaches the API server from inside and from outside.
type connection struct {
	world *world
	isCut func() bool
}

var errCut = errors.New("the program has ended")

func (c connection) RoundTrip(req *http.Request) (*http.Response, error) {
	switch {
	case c.isCut():
		return nil, errCut
	case inBubble():
		return serve.Transport(c.world.server).RoundTrip(req)
	case req.Context().Err() != nil:
		return nil, req.Context().Err()
	}
	return c.fromOutside(req)
}

// fromOutside sends a request inside. The channels of its context must not be used there.
func (c connection) fromOutside(req *http.Request) (resp *http.Response, err error) {
	body := &relay{news: make(chan struct{}, 1), ctx: req.Context(), over: c.world.over}
	if ended := c.world.call(func() {
		if resp, err = serve.Transport(c.world.server).RoundTrip(req.WithContext(context.Background())); err == nil {
			go body.fill(resp.Body)
		}
	}); ended != nil {
		return nil, ended
	}
	if err != nil {
		return nil, err
	}
	resp.Body, resp.Request = body, req
	return resp, nil
}

// relay carries the body of a response out of the bubble. The side within never waits for the other.
type relay struct {
	news chan struct{}
	ctx  context.Context
	over <-chan struct{}

	mu     sync.Mutex
	unread bytes.Buffer
	err    error // what follows after unread
}

func (r *relay) fill(from io.ReadCloser) {
	defer from.Close()
	_, err := io.Copy(r, from)
	if err == nil {
		err = io.EOF
	}
	r.end(err)
}

func (r *relay) Write(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.err != nil {
		return 0, r.err
	}
	r.tell()
	return r.unread.Write(p)
}

func (r *relay) end(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.err == nil {
		r.err = err
	}
	r.tell()
}

func (r *relay) tell() {
	select {
	case r.news <- struct{}{}:
	default:
	}
}

func (r *relay) Read(p []byte) (int, error) {
	for {
		r.mu.Lock()
		n, _ := r.unread.Read(p)
		err := r.err
		r.mu.Unlock()
		if n > 0 || len(p) == 0 {
			return n, nil
		} else if err != nil {
			return 0, err
		}
		select {
		case <-r.news:
		case <-r.ctx.Done():
			r.end(r.ctx.Err())
		case <-r.over:
			r.end(io.EOF)
		}
	}
}

func (r *relay) Close() error {
	r.end(http.ErrBodyReadAfterClose)
	return nil
}
