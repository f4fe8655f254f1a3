package launch

import (
	"context"
	"errors"
	"net/http"
	"time"

	"statefulsim/controller/api"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/serve"
)

// Options are the options of Start.
type Options struct {
	sim.LiveOptions
	Kubeconfig string         // the file to create; "" is a temporary one
	Unsaved    bool           // the session will not be saved, so it may outgrow a file
	Bugs       func(error)    // is told of each panic in a handler; may be nil
	Webhooks   serve.Webhooks // URLs of loopback addresses are always called
}

// Server is a world that answers at a socket.
type Server struct {
	Kubeconfig string // the path of its kubeconfig

	live    *sim.Live
	handler *serve.Server
	http    *http.Server
	remove  func() // the kubeconfig
	stop    func()
}

// Start starts a world, and serves it until ctx is cancelled or a client stops it. The kubeconfig appears when the server answers. The caller
// must call Wait.
func Start(ctx context.Context, s *scenarios.Scenario, socket *Socket, o Options) (*Server, error) {
	ctx, stop := context.WithCancel(ctx)
	live, err := sim.Start(ctx, s, o.LiveOptions)
	if err != nil {
		stop()
		return nil, err
	}
	options := serve.Options{Hosts: socket.Hosts, Stop: stop, Bug: o.Bugs, Webhooks: o.Webhooks}
	options.Webhooks.Loopback = true
	if !o.Unsaved {
		options.Limits.Written = mostWritten
	}
	server := &Server{live: live, handler: serve.New(live, options), stop: stop}
	if server.Kubeconfig, server.remove, err = writeKubeconfig(o.Kubeconfig, serve.Kubeconfig(socket.URL, live.Clusters())); err != nil {
		stop()
		_, ended := live.End()
		return nil, errors.Join(err, ended)
	}
	server.http = server.handler.HTTP()
	go server.http.Serve(socket) // until Wait closes it
	go api.Warm()
	return server, nil
}

// Client returns a client in this process.
func (s *Server) Client() serve.Client {
	return serve.Client{URL: serve.InProcess, HTTP: &http.Client{Transport: serve.Transport(s.handler)}}
}

// Clock returns the virtual time and the speed.
func (s *Server) Clock() (now time.Duration, speed float64) { return s.live.Now(), s.live.Speed() }

// Snapshot returns the recording up to the present.
func (s *Server) Snapshot() (*sim.Recording, error) { return s.live.Snapshot() }

// Do carries out a line from the terminal of this process, and returns the reply.
func (s *Server) Do(ctx context.Context, line, cluster string) ([]string, error) {
	reply, err := s.handler.DoLocal(ctx, serve.Line{Text: line, Cluster: cluster})
	return reply.Lines, err
}

// Stop ends the session, so that Wait returns.
func (s *Server) Stop() { s.stop() }

// lastAnswers is how long clients have to read their answers after the end.
const lastAnswers = time.Second

// Wait returns the recording when the session has ended. Until then it calls say with a line for each fault, failover, verdict and violation.
// It removes the kubeconfig and closes all connections. There may be a recording with an error too: see sim.Live.End.
func (s *Server) Wait(say func(line string)) (*sim.Recording, error) {
	defer s.stop()
	news(s.live, say)
	s.remove()
	ctx, cancel := context.WithTimeout(context.Background(), lastAnswers)
	defer cancel()
	if s.http.Shutdown(ctx) != nil {
		s.http.Close()
	}
	return s.live.End()
}
