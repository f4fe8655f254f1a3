package launch

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/serve"
	"statefulsim/sim/serve/search"
)

// Operator is a program that a search starts and kills.
type Operator struct {
	Command  []string
	Rest     time.Duration // the real time that it gets for the search's quiet time
	Webhooks serve.Webhooks
	Account  string // the ServiceAccount as which it runs, as NAMESPACE/NAME; "" is the administrator

	output tail // of the latest cluster
}

// Output returns the end of what the program printed in the latest cluster.
func (o *Operator) Output() string { return strings.TrimSpace(string(o.output)) }

// Search searches for the program's bugs in clusters of a scenario, until ctx is cancelled.
func (o *Operator) Search(ctx context.Context, s *scenarios.Scenario, options search.Options) (search.Result, error) {
	if _, err := exec.LookPath(o.Command[0]); err != nil {
		return search.Result{}, fmt.Errorf("cannot start the operator: %w", err)
	}
	options.Patience, o.Webhooks.Loopback = 8*search.UsualQuiet, true // its back-off runs in real time, so more would not outlast that
	options.Open = func(seed uint64, play func(search.Stage) error) (string, error) {
		live, err := sim.Start(ctx, s, sim.LiveOptions{Seed: seed, Paused: true})
		if err != nil {
			return "", err
		}
		o.output = nil
		p := &process{Operator: o, ctx: ctx, live: live, server: serve.New(live, serve.Options{Webhooks: o.Webhooks}), kill: func() {}}
		err = play(search.Stage{Live: live, HTTP: &http.Client{Transport: serve.Transport(p.server)}, Start: p.start, Kill: func() { p.kill() }, Pass: p.pass})
		p.kill()
		rec, ended := live.End()
		if ctx.Err() != nil {
			return "", ctx.Err()
		} else if ended != nil {
			return "", ended
		} else if len(rec.Violations) > 0 {
			return fmt.Sprintf("the invariant %s is violated: %s", rec.Violations[0].Invariant, rec.Violations[0].Message), err
		}
		return "", err
	}
	return search.Run(options)
}

// process is the operator in one cluster.
type process struct {
	*Operator
	ctx    context.Context
	live   *sim.Live
	server *serve.Server

	tap    *serve.Tap
	exited chan struct{}
	kill   func()
}

// startWithin is how long a program may take until it watches something.
const startWithin = time.Minute

// start starts the program with a port of its own, so that no late request of the one before counts as its own.
func (p *process) start(tap *serve.Tap) error {
	socket, err := Listen("")
	if err != nil {
		return err
	}
	text := serve.Kubeconfig(socket.URL, p.live.Clusters())
	if p.Account != "" {
		if text, err = serve.AccountKubeconfig(socket.URL, "", p.Account); err != nil {
			return errors.Join(err, socket.Close())
		}
	}
	kubeconfig, remove, err := writeKubeconfig("", text)
	if err != nil {
		return errors.Join(err, socket.Close())
	}
	server := p.server.HTTP()
	server.BaseContext = func(net.Listener) context.Context { return tap.Context(context.Background()) }
	go server.Serve(socket) // until kill closes it

	cmd := exec.Command(p.Command[0], p.Command[1:]...)
	// Clients prefer the cluster that these two name to KUBECONFIG, and that would be a real one.
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig, "KUBERNETES_SERVICE_HOST=", "KUBERNETES_SERVICE_PORT=")
	cmd.Stdout, cmd.WaitDelay = &p.output, time.Second
	cmd.Stderr = cmd.Stdout
	killAll := asGroup(cmd)
	if err := cmd.Start(); err != nil {
		remove()
		return errors.Join(fmt.Errorf("cannot start the operator: %w", err), server.Close())
	}
	exited := make(chan struct{})
	go func() {
		defer close(exited)
		_ = cmd.Wait() // its output says more than its code
	}()
	p.tap, p.exited, p.kill = tap, exited, func() {
		killAll()
		<-exited
		server.Close()
		remove()
		p.kill = func() {}
	}
	for late := time.After(startWithin); !tap.Watched.Load() && !tap.Cut.Load(); {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-p.ctx.Done():
			return p.ctx.Err()
		case <-exited:
			if !tap.Cut.Load() {
				return errors.New("the operator ended before it watched anything. It must take its cluster from the variable KUBECONFIG")
			}
		case <-late:
			return fmt.Errorf("the operator has watched nothing for %v. It must take its cluster from the variable KUBECONFIG", startWithin)
		}
	}
	return nil
}

// pass lets virtual time pass, and gives the program its share of real time.
func (p *process) pass(d time.Duration) error {
	if err := p.live.Step(d); err != nil {
		return err
	}
	select {
	case <-time.After(time.Duration(float64(p.Rest) * float64(d) / float64(search.UsualQuiet))):
	case <-p.ctx.Done():
		return p.ctx.Err()
	case <-p.exited:
		if !p.tap.Cut.Load() && !p.tap.Blind.Load() { // its kubelet would start it again
			p.kill()
			p.tap.Watched.Store(false)
			return p.start(p.tap)
		}
	}
	return nil
}

// tail keeps the end of what is written to it.
type tail []byte

func (t *tail) Write(p []byte) (int, error) {
	const most = 4 << 10
	*t = append(*t, p...)
	*t = (*t)[max(0, len(*t)-most):]
	return len(p), nil
}
