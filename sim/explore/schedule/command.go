package schedule

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// command is a kubectl command that users may run at any time, with the command that undoes it; "" if there is nothing to undo.
type command struct{ form, line, undo string }

// forms are the forms of commands, all with the same probability.
var forms = []string{"delete", deleteQuickly, "scale", "restart", "drain"}

const deleteQuickly = "delete in a second" // other words would change the random draws

// commands returns all commands that are possible in a scenario.
func commands(base *scenarios.Scenario, pods []string) (all []command) {
	for _, pod := range pods {
		pod = forKubectl(pod)
		all = append(all, command{"delete", "delete pod " + pod, ""}, command{deleteQuickly, "delete pod " + pod + " --grace-period=1", ""})
	}
	for set := range lang.Initial[*appsv1.StatefulSet](base) {
		name := forKubectl(within(base, set) + set.Name)
		scale := "scale statefulset " + name + " --replicas="
		all = append(all, command{"scale", scale + fmt.Sprint(identity.Replicas(set)+3), scale + fmt.Sprint(identity.Replicas(set))},
			command{"restart", "rollout restart statefulset " + name, ""})
	}
	for _, n := range base.Cluster.Nodes {
		all = append(all, command{"drain", "drain " + n.Name + " --ignore-daemonsets --delete-emptydir-data --force --timeout=30s", "uncordon " + n.Name})
	}
	return all
}

// forKubectl returns the arguments for a name that may have a namespace.
func forKubectl(name string) string {
	if namespace, name, has := strings.Cut(name, "/"); has {
		return name + " -n " + namespace
	}
	return name
}

// command draws a command of a form.
func (g *Generator) command(dice *drawer, form string) command {
	var all []command
	for _, c := range g.choices {
		if c.form == form {
			all = append(all, c)
		}
	}
	return all[dice.below(form, len(all))]
}

func kubectlLine(line string) scenarios.Kubectl {
	do, err := cmdline.Parse(line)
	if err != nil {
		panic(err) // the lines are constants
	}
	return scenarios.Kubectl{Line: line, Do: do}
}

// untilUndone is the time until a command is undone: long enough for three more pods.
const untilUndone = 20 * time.Second

// undoing returns steps that undo commands after all other steps are over, when no fault can prevent it. The first step that each follows is
// the one that it undoes.
func (g *Generator) undoing(steps []scenarios.Step) (undo []scenarios.Step) {
	for _, step := range steps {
		line, is := step.Do.(scenarios.Kubectl)
		if !is {
			continue
		}
		choices := g.in(step.In).choices
		c := choices[slices.IndexFunc(choices, func(c command) bool { return c.line == line.Line })]
		if c.undo == "" {
			continue
		}
		follows := []string{step.Name}
		for _, other := range steps {
			if other.Name != step.Name {
				follows = append(follows, other.Name)
			}
		}
		undo = append(undo, scenarios.Step{Name: step.Name + "-undo", In: step.In, Follows: follows, After: untilUndone, Optional: true, Do: kubectlLine(c.undo)})
	}
	return undo
}
