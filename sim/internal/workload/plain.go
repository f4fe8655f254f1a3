package workload

import "statefulsim/sim/trace"

// Plain is a program that serves requests and has no peers.
type Plain struct{ Host }

func (Plain) Boot()        {}
func (Plain) Ready() error { return nil }
func (Plain) Kill()        {}

// Serve answers clients. A member of a database that shares a Service with the program may ask it something too.
func (Plain) Serve(request any, answer Reply) {
	switch request.(type) {
	case Write, Read:
		answer(nil, nil)
	default:
		answer(nil, ErrForeign)
	}
}

func (p Plain) Stop(ended func()) { p.After(p.Latency("processStop", p.Self().Container), ended) }

// Task is the program of a Job's container: it runs for a while and ends by itself. It reads and writes no data: see package script for
// those that do.
type Task struct {
	Plain
	Lasts bool // it does not end by itself, like a proxy
}

func (t Task) Boot() {
	if t.Lasts {
		return
	}
	t.After(t.Latency("jobRun", t.Self().Container), t.Complete)
}

// Stop ends the task early. A program that does not handle SIGTERM exits with 128 plus the number of the signal.
func (t Task) Stop(func()) {
	t.After(t.Latency("processStop", t.Self().Container), func() {
		if !t.Ended() {
			t.Exit(trace.ReasonTerminated, 128+15, trace.Normal)
		}
	})
}
