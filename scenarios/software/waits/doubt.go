package waits

import (
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

// matches reports whether a text matches a pattern of the shell.
func (r *reader) matches(glob, text string) (is, known bool) {
	expression, err := r.work.Expression(glob, len(text))
	if err != nil {
		return false, false
	}
	is, err = regexp.MatchString(expression, text)
	return is, err == nil
}

// match reads the branch of a case that runs, or all of them if that is not known.
func (r *reader) match(c *syntax.CaseClause) {
	text, known := r.work.Known([]*syntax.Word{c.Word}, r.value, r.output)
	for _, item := range c.Items {
		is := false
		for _, glob := range r.work.Texts(item.Patterns, r.value, r.output) {
			fits, sure := r.matches(glob, strings.Join(text, " "))
			is, known = is || fits, known && sure
		}
		if known && is {
			r.statements(item.Stmts, false)
			return
		}
	}
	if known {
		return
	}
	var branches []*syntax.Stmt
	for _, item := range c.Items {
		branches = append(branches, item.Stmts...)
	}
	read := func() {
		for _, item := range c.Items {
			r.perhaps(item.Stmts, false)
		}
	}
	if r.mentionsPod(c.Word) {
		r.inDoubt(read, branches...)
		return
	}
	read()
}

// inDoubt reads what depends on the pod's name in a way that is not known. Nothing there is a wait, and neither is what follows if the script may end there: most
// such scripts let the first pod go on, and it would wait for itself.
func (r *reader) inDoubt(read func(), branches ...*syntax.Stmt) {
	found, personal := r.found, r.personal
	r.personal = true
	read()
	r.found, r.personal = found, personal
	if shell.Leaves(branches...) {
		r.over = "exit"
	}
}

// aboutPod reports whether conditions depend on the pod's name.
func (r *reader) aboutPod(conditions ...*syntax.Stmt) bool {
	return slices.ContainsFunc(conditions, func(st *syntax.Stmt) bool { return r.mentionsPod(st) })
}

// mentionsPod reports whether a part of a script reads the pod's name, or a variable that depends on it.
func (r *reader) mentionsPod(part syntax.Node) (is bool) {
	if r.pod == "" {
		return false
	}
	syntax.Walk(part, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.ParamExp:
			value, _ := r.value(n.Param.Value)
			is = is || r.named[n.Param.Value] || r.work.Spend(len(value)) && strings.Contains(value, r.pod)
		case *syntax.Lit:
			is = is || n.Value == "hostname" || n.Value == "/etc/hostname"
		}
		return !is
	})
	return is
}

// fails reports whether statements certainly end a script or a function with an error.
func fails(list []*syntax.Stmt) bool {
	for _, st := range list {
		if block, is := st.Cmd.(*syntax.Block); is {
			return fails(block.Stmts)
		}
		call, is := st.Cmd.(*syntax.CallExpr)
		if !is {
			return false
		}
		if len(call.Args) > 0 && (call.Args[0].Lit() == "exit" || call.Args[0].Lit() == "return") {
			return len(call.Args) > 1 && call.Args[1].Lit() != "0"
		}
	}
	return false
}

// counts reports whether a loop ends after a number of attempts, and what follows it runs all the same.
func counts(c *syntax.WhileClause) bool {
	if slices.ContainsFunc(c.Cond, func(st *syntax.Stmt) bool { return comparesNumbers(st) }) {
		return true
	}
	is := false
	for _, st := range c.Do {
		syntax.Walk(st, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.IfClause:
				is = is || len(n.Cond) > 0 && comparesNumbers(n.Cond[len(n.Cond)-1]) && shell.Leaves(n.Then...)
			case *syntax.BinaryCmd:
				is = is || comparesNumbers(n.X) && shell.Leaves(n.Y)
			}
			return !is
		})
	}
	return is
}

// comparesNumbers reports whether a condition compares variables as numbers, rather than what a command prints.
func comparesNumbers(condition *syntax.Stmt) (is bool) {
	syntax.Walk(condition, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.CmdSubst:
			return false
		case *syntax.ArithmCmd:
			is = true
		case *syntax.Stmt:
			call, simple := n.Cmd.(*syntax.CallExpr)
			is = is || simple && compares(n) && !slices.ContainsFunc(call.Args, printed) && slices.ContainsFunc(call.Args, func(w *syntax.Word) bool { return numeric.MatchString(w.Lit()) })
		case *syntax.BinaryTest:
			is = is || numeric.MatchString(n.Op.String())
		}
		return true
	})
	return is
}

// printed reports whether a word has the output of a command.
func printed(w *syntax.Word) (is bool) {
	syntax.Walk(w, func(n syntax.Node) bool {
		_, found := n.(*syntax.CmdSubst)
		is = is || found
		return !is
	})
	return is
}

// numeric matches the operators that compare numbers.
var numeric = lazy.Regexp(`^-(eq|ne|lt|le|gt|ge)$`)
