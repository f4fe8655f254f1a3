package world

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/trace"
)

// terminal is a running kubectl command with its output.
type terminal struct {
	in      *watched
	step    string
	cause   int
	process kubectl.Process
	next    *engine.Event
	last    time.Duration // when the latest change arrives, since changes arrive in order
	ended   func(err error)
}

// kubectl runs a command. It calls ended with the result, at once or later.
func (c *watched) kubectl(a scenarios.Kubectl, step string, ended func(err error)) {
	t := &terminal{in: c, step: step, cause: c.Cause, ended: ended}
	shell := kubectl.Terminal{Namespace: corev1.NamespaceDefault, Files: c.filesOf(a), Print: t.print, Defined: c.Scenario.Kinds(), Events: c.eventsAbout}
	shell.Derive = apiserver.Deriving(c.Scenario, c.allEvents)
	if c.Secrets != nil {
		shell.Redact = func(document string) string { return c.Secrets.Document(document, false) }
	}
	typed := kubecmd.Written(a)
	if c.Scenario.From != nil {
		typed = typed.For(c.Scenario.CommandContext())
		// The steps of other scenarios rely on the order by name.
		shell.Arrival = func(pod store.Key) uint64 { return c.Dice.At("eviction", pod.String(), 0) }
	}
	t.tell(trace.VerbType, typed.String(), a)
	if err := c.world.context(a.Context()); err != nil {
		t.end(err)
		return
	}
	if config, is := a.Do.(cmdline.Contexts); is {
		t.end(kubectl.Contexts(config, shell, c.Scenario.ClusterNames(), c.ClusterName))
		return
	}
	if l, is := a.Do.(cmdline.Label); is && l.Annotate && c.Scenario.Served && strings.Contains(a.Line, lang.RunsAnnotation+"=") {
		t.print("Warning: the annotation " + lang.RunsAnnotation + " is ignored here: set it with a real kubectl, or in the manifest")
	}
	t.process = kubectl.Start(a.Do, shell)
	c.terminals = append(c.terminals, t)
	if by := c.Slowness(cluster.APIServer); by > 0 {
		t.next = c.Loop.Push(c.Now()+by, t.proceed)
		return
	}
	t.proceed()
}

// filesOf returns a function that returns the objects in the files of a command, but for those that an operator looks after.
func (c *watched) filesOf(a scenarios.Kubectl) func(name string) []kubectl.Manifest {
	apply, applies := a.Do.(cmdline.Apply)
	return func(name string) (objects []kubectl.Manifest) {
		c.Foresee(a.Files[name], apply.Namespace)
		for _, m := range a.Files[name] {
			if !applies || !c.LeftToOperator(m, apply.Namespace) {
				objects = append(objects, kubectl.Manifest{Object: apiserver.Served(c.Scenario, m), Text: m.JSON()})
			}
		}
		return objects
	}
}

func (t *terminal) print(line string, says ...any) { t.tell(trace.VerbPrint, line, says...) }

func (t *terminal) tell(verb, line string, says ...any) {
	e := Event{Verb: verb, Kind: trace.KindTerminal, Name: t.step, Detail: line, Level: Normal}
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
	c := t.in
	for i := range c.terminals {
		if c.terminals[i] == t {
			c.terminals = append(c.terminals[:i:i], c.terminals[i+1:]...)
			return
		}
	}
}

// terminalsOf returns the running commands of a step.
func (w *world) terminalsOf(step string) (all []*terminal) {
	for _, c := range w.clusters {
		for _, t := range c.terminals {
			if t.step == step {
				all = append(all, t)
			}
		}
	}
	return all
}
