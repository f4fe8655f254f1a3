package why

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// program matches the commands that a shell runs: they begin with the name of a program, and not with a statement in capitals or a call.
var program = regexp.MustCompile(`^[a-z/][\w./-]*( |$)`)

// remedy returns what a member recommends as a cure. It is a line for a shell if each of its commands is one.
func (s *scan) remedy(r trace.Remedy) Cure {
	warning := ""
	if r.Loses {
		warning = danger + "this can lose acknowledged writes"
	}
	if len(r.Steps) == 0 {
		return Cure{hand: r.Note, Note: warning, Loses: r.Loses, Danger: r.Loses}
	}
	var lines, stopped []string
	c, shell, doable := Cure{Loses: r.Loses, Danger: r.Loses, Fallback: r.Fallback}, true, true
	for _, order := range r.Steps {
		one := ordered(order)
		lines, c.Do = append(lines, one.line), append(c.Do, one.Do...)
		c.uses = append(c.uses, one.Commands()...)
		shell, doable = shell && one.Typed(), doable && one.Do != nil
		if order.Pod != "" && MemberIn(s.Frame, order.Pod) == nil && !slices.Contains(stopped, order.Pod) {
			stopped = append(stopped, order.Pod)
		}
	}
	if shell {
		c.line = cmp.Or(meeting(r.Steps), strings.Join(lines, and))
	} else {
		c.hand = told(r.Steps)
	}
	if !doable {
		c.Do = nil
	}
	notes := []string{warning, r.AtStart}
	if stopped != nil && r.AtStart == "" {
		notes = append(notes, "while the container of "+words.And(stopped)+" is not running, the command has to be part of its next startup")
	}
	c.Note = strings.Join(slices.DeleteFunc(append(notes, r.Note), func(note string) bool { return note == "" }), "; ")
	return c
}

// told describes the commands of a remedy that is no line for a shell. It names a command once for all pods that get it in a row.
func told(orders []trace.Order) string {
	var steps, pods []string
	for i, order := range orders {
		one := ordered(order)
		if one.Typed() {
			steps = append(steps, one.line)
			continue
		}
		if pods = append(pods, order.Pod); i+1 == len(orders) || orders[i+1].Command != order.Command {
			steps, pods = append(steps, "on "+words.And(pods)+": "+inRedisTerms(order.Command)), nil
		}
	}
	return strings.Join(steps, "; then ")
}

// ordered returns one command of a remedy as a cure.
func ordered(order trace.Order) Cure {
	if order.Pod == "" {
		line := strings.Replace(order.Command+" ", " -n default ", " ", 1) // as all other cures are written
		return typed("kubectl " + strings.TrimSpace(strings.TrimPrefix(line, "kubectl ")))
	}
	namespace, name := trace.SplitName(order.Pod)
	c := Cure{Do: []lang.Action{lang.Admin{Target: lang.Target{Kind: lang.TargetPod, Name: name, Text: name}, Command: order.Command}}}
	if name != order.Pod {
		name += " -n " + namespace
	}
	switch line := forRedis(order); {
	case line != "":
		c.line = "kubectl exec " + name + " -- " + line
	case !program.MatchString(order.Command):
		// a statement for the database's own client
	case strings.ContainsAny(order.Command, "|;&<>") && !strings.ContainsAny(order.Command, `'"`): // which the shell of the person would act on
		c.line = "kubectl exec " + name + " -- sh -c '" + order.Command + "'"
	default:
		c.line = "kubectl exec " + name + " -- " + order.Command
	}
	return c
}
