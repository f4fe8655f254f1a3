package simtest

import (
	"context"
	"runtime/debug"
	"runtime/pprof"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
)

// Program is an operator or another client that runs inside the cluster's virtual time.
type Program struct {
	cluster *Cluster
	name    string
	run     func(context.Context, *rest.Config) error
	stopped bool // by the test

	// Only goroutines inside use these.
	latest atomic.Pointer[attempt]
	retire context.CancelFunc // keeps it from starting again
	ended  chan struct{}
}

const (
	// restartAfter is the kubelet's first back-off (pkg/kubelet/kubelet.go:initialCrashLoopBackOff).
	restartAfter = 10 * time.Second
	// stopWithin leaves room for the 30 s in which a manager of controller-runtime may shut down.
	stopWithin = time.Minute
)

// Go starts a program inside: run and the goroutines that it starts have virtual timers. It must return when ctx is cancelled, which happens at
// the end of the test. The name is its User-Agent. ctx has a logger (klog.FromContext) whose last lines a failed test prints.
// cfg.Dial connects to pods and Services.
//
// If run panics, the test fails. If it returns an error before any fault or command, the test fails too. After one, it is started again in
// ten seconds, as its container would be: an operator is right to exit when it loses its lease.
func (c *Cluster) Go(name string, run func(ctx context.Context, cfg *rest.Config) error) *Program {
	c.t.Helper()
	c.requireSimulatedNetwork()
	p := &Program{cluster: c, name: name, run: run}
	c.programs = append(c.programs, p)
	c.call(func() error {
		ctx, cancel := context.WithCancel(klog.NewContext(c.world.programContext(), c.world.logger(name)))
		p.retire, p.ended = cancel, make(chan struct{})
		c.world.programs = append(c.world.programs, p)
		go p.live(ctx)
		return nil
	})
	return p
}

// live runs the program until it ends for good.
func (p *Program) live(ctx context.Context) {
	w := p.cluster.world
	defer close(p.ended)
	defer func() {
		if value := recover(); value != nil {
			w.fail("%s panicked: %v\n%s", p.name, value, fromPanic(debug.Stack()))
		}
	}()
	for ctx.Err() == nil {
		err := p.once(ctx)
		if err == nil || ctx.Err() != nil {
			return
		}
		if !p.cluster.disturbed.Load() {
			w.fail("%s failed: %v", p.name, err)
			return
		}
		klog.FromContext(ctx).Error(err, "The program failed, and starts again in "+restartAfter.String())
		select {
		case <-ctx.Done():
			return
		case <-time.After(restartAfter):
		}
	}
}

// once runs the program once. What it leaves behind loses its connection, as if its process had ended.
func (p *Program) once(ctx context.Context) error {
	a, ctx := newAttempt(context.WithoutCancel(ctx))
	p.latest.Store(a)
	pprof.SetGoroutineLabels(ctx)
	defer func() {
		a.cut.Store(true)
		if !a.ending.Load() {
			time.AfterFunc(time.Nanosecond, a.end) // by then the bubble has settled
		}
	}()
	return p.run(ctx, config("", p.name, connection{p.cluster.world, a.isCut}))
}

// cancel ends the program for good. It is called inside.
func (p *Program) cancel() {
	p.retire()
	if a := p.latest.Load(); a != nil {
		a.end()
	}
}

// Stop cancels the program's context, and lets time pass until it has returned. A manager of controller-runtime first gets the time to fill its
// caches.
func (p *Program) Stop() {
	p.cluster.t.Helper()
	p.stopped = true
	p.cluster.call(func() error {
		p.cancel()
		p.await()
		return nil
	})
}

// Kill ends the program as SIGKILL would: no further request of it arrives, so it cannot clean up or give up a lease. No time passes.
func (p *Program) Kill() {
	p.cluster.t.Helper()
	p.stopped = true
	p.cluster.call(func() error {
		if a := p.latest.Load(); a != nil {
			a.cut.Store(true)
		}
		p.cancel()
		return nil
	})
}

// await waits inside until a cancelled program has returned.
func (p *Program) await() {
	if a := p.latest.Load(); a != nil {
		if a.cut.Load() && a.isUndecided() {
			return // it is dead, and nothing that it does matters
		}
		select {
		case <-a.decided:
		case <-p.cluster.world.live.Done():
			return
		}
		if a.left {
			return
		}
	}
	timer := time.NewTimer(stopWithin)
	defer timer.Stop()
	select {
	case <-p.ended:
	case <-p.cluster.world.live.Done():
	case <-timer.C:
		p.cluster.world.fail("%s has not returned %v after its context was cancelled", p.name, stopWithin)
	}
}
