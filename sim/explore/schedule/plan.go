package schedule

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// recess is the time between the events of the rehearsal: about as long as machines and pods need to start again.
const recess = time.Minute

// LeftOut returns the always and never expectations that the search does not check, and the clients that cannot be served.
func (g *Generator) LeftOut() (names []string) {
	for _, c := range g.base.Clients {
		if g.lacksService(c) {
			names = append(names, "client "+c.Name)
		}
	}
	checked := g.Lasting()
	for _, e := range g.base.Expect {
		if (e.Mode == scenarios.Always || e.Mode == scenarios.Never) && !slices.ContainsFunc(checked, func(c scenarios.Expectation) bool { return c.Name == e.Name }) {
			names = append(names, e.Name)
		}
	}
	return names
}

// Calm returns the scenario without any steps.
func (g *Generator) Calm() *scenarios.Scenario {
	calm := *g.base
	calm.For, calm.Recovers, calm.Steps, calm.Breaks, calm.Links = horizon, Patience, nil, nil, nil
	calm.Drill = nil // its steps are left out, too
	calm.Expect = g.Lasting()
	calm.Clients = steady(slices.DeleteFunc(slices.Clone(g.base.Clients), g.lacksService))
	inEachCluster(&calm, func(c *scenarios.Scenario) { c.Runs = unhurried(c.Runs) })
	return &calm
}

// lacksService reports whether only a step of the scenario makes the Service of a client.
func (g *Generator) lacksService(c scenarios.Client) bool {
	return !slices.ContainsFunc(slices.Collect(lang.Initial[*corev1.Service](g.base.In(c.In))), func(s *corev1.Service) bool {
		return s.Name == c.Service && cmp.Or(s.Namespace, corev1.NamespaceDefault) == cmp.Or(c.Namespace, corev1.NamespaceDefault)
	})
}

// Lasting returns the expectations that the search checks.
func (g *Generator) Lasting() []scenarios.Expectation {
	return slices.DeleteFunc(slices.Clone(g.base.Expect), func(e scenarios.Expectation) bool { return !throughout(e) || slices.Contains(g.left, e.Name) })
}

// throughout reports whether an expectation is about the whole run, and not about its end or the time around a step of the scenario. One that
// asks what time it is, or when something happened, counts on the times of these steps.
func throughout(e scenarios.Expectation) bool {
	return (e.Mode == scenarios.Always || e.Mode == scenarios.Never) && len(e.After) == 0 && e.Until == 0 &&
		!slices.Contains(e.That.Uses(), "now") && !strings.Contains(e.That.Text, ".atSeconds")
}

// Busy returns the scenario with ordinary events, once all of its expectations are checked: all nodes lose their power for a while, and then each set is
// restarted and gets more replicas.
func (g *Generator) Busy() *scenarios.Scenario {
	busy := g.Calm()
	quiet := time.Duration(0)
	for _, e := range busy.Expect {
		quiet = max(quiet, e.From)
	}
	add := func(name, in string, after, last time.Duration, do scenarios.Action) {
		step := scenarios.Step{Name: strings.TrimSuffix(name+"-"+in, "-"), In: in, When: g.settled, After: after, For: last, Optional: true, Do: do}
		if n := len(busy.Steps); n > 0 {
			step.When, step.Follows = nil, []string{busy.Steps[n-1].Name}
		}
		busy.Steps = append(busy.Steps, step)
	}
	for _, own := range g.each() {
		add("outage", own.base.Here, quiet, 30*time.Second, scenarios.Crash{Target: scenarios.Target{Kind: scenarios.TargetEveryNode, Text: "every node"}})
		for i, c := range commands(own.base, nil) {
			if c.form == "restart" || c.form == "scale" {
				add(fmt.Sprintf("%s-%d", c.form, i), own.base.Here, recess, 0, kubectlLine(c.line))
			}
		}
	}
	return busy
}

// Leave leaves out the expectation of this name, if there is one.
func (g *Generator) Leave(name string) bool {
	is := slices.ContainsFunc(g.Lasting(), func(e scenarios.Expectation) bool { return e.Name == name })
	if is {
		g.left = append(g.left, name)
	}
	return is
}

// HandOver returns the places of the expectations that were left out, for TakeOver in another process.
func (g *Generator) HandOver() []byte {
	text := fmt.Appendln(nil, len(g.left))
	for _, name := range g.left {
		text = fmt.Appendln(text, slices.IndexFunc(g.base.Expect, func(e scenarios.Expectation) bool { return e.Name == name }))
	}
	return text
}

// TakeOver reads what HandOver has returned.
func (g *Generator) TakeOver(r io.Reader) error {
	var places, i int
	_, err := fmt.Fscanln(r, &places)
	for range places {
		if _, err = fmt.Fscanln(r, &i); err == nil && i < len(g.base.Expect) {
			g.Leave(g.base.Expect[i].Name)
		}
	}
	return err
}

// applied returns a scenario with the manifests that its own steps apply, unless it has a StatefulSet without them.
func applied(base *scenarios.Scenario) *scenarios.Scenario {
	isSet := func(m scenarios.Manifest) bool { _, is := m.Object.(*appsv1.StatefulSet); return is }
	if slices.ContainsFunc(base.Objects, isSet) || len(base.Clusters) > 1 || base.From != nil {
		return base
	}
	whole := *base
	whole.Objects = slices.Clone(base.Objects)
	for _, step := range base.Steps {
		line, _ := step.Do.(scenarios.Kubectl)
		apply, is := line.Do.(cmdline.Apply)
		if !is || slices.ContainsFunc(whole.Objects, isSet) {
			continue
		}
		for _, file := range apply.Files {
			whole.Objects = append(whole.Objects, line.Files[file]...)
		}
	}
	return &whole
}
