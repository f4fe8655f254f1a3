// Package terminal runs the kubectl commands of steps, and puts their output into the trace.
package terminal

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Terminals has the running kubectl commands of all clusters.
type Terminals struct {
	rec     *record.Recording
	running []*terminal // oldest first
}

// New returns terminals that read Kubernetes' Events from the recording.
func New(rec *record.Recording) *Terminals { return &Terminals{rec: rec} }

// Run runs a command of a step in a cluster. It calls ended with the result, at once or later.
func (ts *Terminals) Run(c *cluster.Cluster, a scenarios.Kubectl, step string, ended func(err error)) {
	t := &terminal{all: ts, in: c, step: step, cause: c.Cause, ended: ended}
	shell := kubectl.Terminal{
		Namespace: corev1.NamespaceDefault, Files: filesOf(c, a), Print: t.print, Defined: c.Scenario.Kinds(),
		Events: t.eventsAbout,
	}
	shell.Derive = apiserver.Deriving(c.Scenario, t.allEvents)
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
	if err := checkContext(c.Scenario, a.Context()); err != nil {
		t.end(err)
		return
	}
	if config, is := a.Do.(cmdline.Contexts); is {
		t.end(kubectl.Contexts(config, shell, c.Scenario.ClusterNames(), c.ClusterName))
		return
	}
	if l, is := a.Do.(cmdline.Label); is && l.Annotate && c.Scenario.Served &&
		strings.Contains(a.Line, lang.RunsAnnotation+"=") {
		t.print("Warning: the annotation " + lang.RunsAnnotation +
			" is ignored here: set it with a real kubectl, or in the manifest")
	}
	t.process = kubectl.Start(kubecmd.WithSimulatedClaims(c.Scenario, a.Do), shell)
	ts.running = append(ts.running, t)
	if by := c.Slowness(cluster.APIServer); by > 0 {
		t.next = c.Loop.Push(c.Now()+by, t.proceed)
		return
	}
	t.proceed()
}

// Announced sends a change to the commands that run in its cluster.
func (ts *Terminals) Announced(in *cluster.Cluster, change store.Change) {
	for _, t := range ts.running {
		if t.in == in {
			t.watch(change)
		}
	}
}

// Busy reports whether a command of the step is running.
func (ts *Terminals) Busy(step string) bool { return ts.oldest(step) != nil }

// Interrupt ends the oldest running command of a step, like Ctrl-C. It reports whether there was one.
func (ts *Terminals) Interrupt(step string) bool {
	t := ts.oldest(step)
	if t != nil {
		t.close()
	}
	return t != nil
}

// InterruptAll ends all running commands of a step.
func (ts *Terminals) InterruptAll(step string) {
	for ts.Busy(step) {
		ts.Interrupt(step)
	}
}

func (ts *Terminals) oldest(step string) *terminal {
	for _, t := range ts.running {
		if t.step == step {
			return t
		}
	}
	return nil
}

// filesOf returns a function that returns the objects in the files of a command, but for those that an operator looks
// after.
func filesOf(c *cluster.Cluster, a scenarios.Kubectl) func(name string) []kubectl.Manifest {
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

// checkContext returns an error if a command names a cluster that does not exist. Source: k8s.io/client-go
// tools/clientcmd/client_config.go:getContext.
func checkContext(s *scenarios.Scenario, name string) error {
	if name == "" || slices.Contains(s.ClusterNames(), name) || s.Copies(name) {
		return nil
	}
	return fmt.Errorf("error: context %q does not exist", name)
}
