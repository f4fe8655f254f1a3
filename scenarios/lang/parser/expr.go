package parser

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/source"
)

// expr compiles an expression, or reports its errors and returns nil.
func (r *reader) expr(n *source.Node) *condition.Expr {
	before := len(r.Problems)
	text := r.Verbatim(n)
	if len(r.Problems) > before {
		return nil
	}
	if text == "" {
		r.Wrong(n, "the expression is empty", "for example: 'set.mysql.readyReplicas == 3'")
		return nil
	}
	lead := utf8.RuneCountInString(n.Text[:strings.Index(n.Text, text)])
	e := condition.Compile(text, r.factsAt(n), func(line, column int, what string, cure words.Cure) {
		line, column = inside(n, line, column, lead)
		r.Report(n.In.Problem(line, column, what, cure))
	})
	if e != nil {
		e.Pos, e.Cluster = n.Pos(), r.scenario.Here
	}
	return e
}

// inside converts a position in an expression, with lines from 1 and columns from 0, to one in the file. If the scalar's style shifts
// characters, it returns the start of the scalar.
func inside(n *source.Node, line, column, lead int) (int, int) {
	switch {
	case line < 1 || column < 0:
		return n.Line, n.Column
	case n.Style == source.Block:
		at := n.In.Line + n.Line
		return n.Line + line, source.Indentation(n.In.Lines, at) + column + 1
	case line > 1 || n.Style == source.Filled || n.Line == 0:
		return n.Line, n.Column
	case n.Style == source.Quoted:
		lead++
	}
	return n.Line, n.Column + lead + column
}

// fact checks the name that an expression uses as the key of a map of facts, such as pod["mysql-0"]. problem is "" if the scenario has it.
func (k *names) fact(of, name string) (problem string, cure words.Cure) {
	switch of {
	case condition.OfFailure:
		return k.failure(name)
	case "set":
		return k.set(name)
	case "pod":
		return k.pod(name)
	case "peer":
		return k.peerPod(name)
	case "member":
		return k.memberPod(name)
	case "node":
		return k.missing("node", name, k.nodes)
	case "claim":
		return k.claim(name)
	case "resource":
		return k.resource(name)
	case "cronjob":
		return k.located("CronJob", name, func(name string) (string, words.Cure) { return k.absent("CronJob", name, k.cronJobs) })
	case "client":
		return missing("client", name, k.clients)
	case "service":
		var all []string
		for _, namespace := range slices.Sorted(maps.Keys(k.services)) {
			all = append(all, k.services[namespace]...)
		}
		return k.located("Service", name, func(name string) (string, words.Cure) { return k.absent("Service", name, all) })
	}
	return "", ""
}
