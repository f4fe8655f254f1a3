package terminal

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/store"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
)

// terminal is a running kubectl command with its output.
type terminal struct {
	all     *Terminals
	in      *cluster.Cluster
	step    string
	cause   int
	process kubectl.Process
	next    *engine.Event
	last    time.Duration // when the latest change arrives, since changes arrive in order
	ended   func(err error)
}

func (t *terminal) print(line string, says ...any) { t.tell(trace.VerbPrint, line, says...) }

func (t *terminal) tell(verb, line string, says ...any) {
	e := trace.Event{Verb: verb, Kind: trace.KindTerminal, Name: t.step, Detail: line, Level: trace.Normal}
	if len(says) > 0 {
		e.Data = says[0]
	}
	t.in.Tell(e)
}

// proceed lets the command continue.
func (t *terminal) proceed() {
	if t.next != nil {
		t.next.Cancel()
		t.next = nil
	}
	t.in.Because(t.cause, "kubectl", func() {
		api := t.in.API()
		again, done, err := time.Duration(0), true, kubectl.Unreachable(apiserver.Address)
		if api.Down == nil {
			before := api.View()
			again, done, err = t.process.Proceed(api)
			t.in.Operate(before)
		}
		switch {
		case done:
			t.end(err)
		case again > 0:
			t.next = t.in.Loop.Push(t.in.Now()+again, t.proceed)
		}
	})
}

// end prints the error of a command that is over, if it has one.
func (t *terminal) end(err error) {
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			t.print(line)
		}
	}
	t.close()
	t.ended(err)
}

// watch sends a change to the command.
func (t *terminal) watch(c store.Change) {
	at := max(t.in.Now()+t.in.Latency("watch", "kubectl")+t.in.Slowness(cluster.APIServer), t.last+1)
	t.last = t.in.Loop.Push(at, func() {
		if t.process == nil {
			return
		}
		t.process.Hear(c)
		t.proceed()
	}).At
}

// close ends the command, like Ctrl-C.
func (t *terminal) close() {
	if t.next != nil {
		t.next.Cancel()
	}
	t.process = nil
	t.all.running = slices.DeleteFunc(t.all.running, func(other *terminal) bool { return other == t })
}
