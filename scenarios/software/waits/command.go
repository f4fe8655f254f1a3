package waits

import (
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/shell"
)

// Surroundings has what a command can read at run time.
type Surroundings struct {
	Namespace string
	Pod       string                              // the pod's name, or "" if there is no pod yet
	ConfigMap func(name string) map[string]string // the data of a ConfigMap; nil if it does not exist
	Secret    func(name string) map[string]string // the same for a Secret; may be nil
}

// namespaceOf is the variable that stands for the pod's namespace. No variable of a shell has such a name.
const namespaceOf = "the namespace"

// Of returns what a container's command waits for, if it clearly does: with a loop that ends when a name resolves or a server answers, or
// with a program that only waits.
func Of(c *corev1.Container, around Surroundings) Wait { return read(c, around, false).found }

// BeforeServing returns the same for a container that serves, until it starts something in the background: that may be its server.
func BeforeServing(c *corev1.Container, around Surroundings) Wait { return read(c, around, true).found }

func read(c *corev1.Container, around Surroundings, serves bool) *reader {
	vars := around.Variables(c)
	var words []string
	for _, argument := range slices.Concat(c.Command, c.Args) {
		words = append(words, Expanded(argument, vars))
	}
	r := &reader{work: shell.Reading(), vars: vars, needed: map[*syntax.Stmt]need{}, serves: serves, pod: around.Pod, set: map[string]string{}, open: map[string]bool{}, named: map[string]bool{}, functions: map[string]*syntax.Stmt{}}
	r.require(words, once)
	r.command(words, false)
	return r
}

var reference = lazy.Regexp(`\$\(([A-Za-z_][A-Za-z0-9_.-]*)\)`)

// longestArgument is how long Linux lets an argument or a variable be (execve(2), MAX_ARG_STRLEN).
const longestArgument = 128 << 10

// Expanded replaces the variables that the kubelet replaces: $(NAME). Values can double from one variable to the next, so those stay as they are
// written that no program could be given.
func Expanded(text string, vars shell.Variables) string {
	room := longestArgument
	return reference.ReplaceAllStringFunc(text, func(written string) string {
		if value, known := vars(written[2 : len(written)-1]); known && len(value) <= room {
			room -= len(value)
			return value
		}
		return written
	})
}

// Variables returns the environment of a container, as far as the manifests define it.
func (a Surroundings) Variables(c *corev1.Container) shell.Variables {
	pod := settings.Pod{Name: a.Pod, Namespace: a.Namespace, Data: a.data}
	defined := corev1.Container{EnvFrom: c.EnvFrom, Env: slices.DeleteFunc(slices.Clone(c.Env), a.knownLater)}
	vars := pod.Env(&defined).Vars
	vars[namespaceOf] = settings.Variable{Value: a.Namespace}
	if _, set := vars["HOSTNAME"]; !set && a.Pod != "" {
		vars["HOSTNAME"] = settings.Variable{Value: a.Pod} // the container runtime sets it
	}
	return func(name string) (string, bool) {
		v, is := vars[name]
		return v.Value, is
	}
}

// data takes an object that is missing for an empty one.
func (a Surroundings) data(ref settings.Ref) (map[string]string, bool) {
	if of := map[string]func(string) map[string]string{"ConfigMap": a.ConfigMap, "Secret": a.Secret}[ref.Kind]; of != nil {
		return of(ref.Name), true
	}
	return nil, true
}

// knownLater reports whether only the kubelet knows the value of a variable.
func (a Surroundings) knownLater(v corev1.EnvVar) bool {
	from := v.ValueFrom
	if from == nil || from.FieldRef == nil {
		return from != nil && from.ConfigMapKeyRef == nil && from.SecretKeyRef == nil
	}
	field := strings.TrimSuffix(strings.TrimPrefix(from.FieldRef.FieldPath, "metadata.labels['"), "']")
	ofName := field == "metadata.name" || field == appsv1.StatefulSetPodNameLabel || field == appsv1.PodIndexLabel
	return field != "metadata.namespace" && (!ofName || a.Pod == "")
}

// reader collects what commands wait for.
type reader struct {
	work      *shell.Budget     // what is not read within it waits for nothing
	vars      shell.Variables   // of the container
	pod       string            // its name, if there is one
	serves    bool              // what it starts in the background ends the waiting
	set       map[string]string // variables that the script sets
	open      map[string]bool   // those of them whose value is not known
	named     map[string]bool   // those of them whose value depends on the pod's name
	functions map[string]*syntax.Stmt
	depth     int // of functions and scripts
	loops     int
	maybe     int    // how many conditions around the present command are undecided
	personal  bool   // one of them depends on the pod's name
	over      string // exit or return, if the script certainly ends here
	after     []*syntax.Stmt
	found     Wait

	needed map[*syntax.Stmt]need // the commands that must succeed
	mayEnd bool                  // the script may have succeeded before the present command
	needs  []Address
}

// namespaceFile is where a container finds its namespace.
var namespaceFile = lazy.Regexp(`^/(var/)?run/secrets/kubernetes\.io/serviceaccount/namespace$`)

// output returns the output of a command if it is the namespace.
func (r *reader) output(c *syntax.CmdSubst) (string, bool) {
	namespace, known := r.vars(namespaceOf)
	if !known || len(c.Stmts) != 1 {
		return "", false
	}
	var words []*syntax.Word
	for _, redirect := range c.Stmts[0].Redirs {
		words = append(words, redirect.Word)
	}
	if call, is := c.Stmts[0].Cmd.(*syntax.CallExpr); is {
		if len(call.Args) > 0 && path.Base(call.Args[0].Lit()) == "hostname" && len(call.Args) == 1+boolean(len(call.Args) > 1 && call.Args[1].Lit() == "-s") {
			return r.value("HOSTNAME")
		}
		words = append(words, call.Args...)
	}
	return namespace, slices.ContainsFunc(words, func(w *syntax.Word) bool { return namespaceFile.MatchString(w.Lit()) })
}

// script reads a script. asked is true if it is repeated until it succeeds.
func (r *reader) script(text string, options []string, asked bool) {
	file := r.work.Read(text)
	if r.depth == 1 {
		r.decisive(file.Stmts, options)
	}
	r.statements(file.Stmts, asked)
	r.over = ""
}

func (r *reader) statements(list []*syntax.Stmt, asked bool) {
	for i, st := range list {
		if r.over == "" {
			r.after = list[i+1:]
			r.statement(st, asked)
		}
	}
}

// perhaps reads what may not run.
func (r *reader) perhaps(list []*syntax.Stmt, asked bool) {
	r.maybe++
	r.statements(list, asked)
	r.maybe--
}

func (r *reader) statement(st *syntax.Stmt, asked bool) {
	if length := max(int(st.End().Offset())-int(st.Pos().Offset()), 0); !r.work.Spend(shell.Step/4+length) || r.serves && st.Background {
		r.over = "exit"
		return
	}
	switch c := st.Cmd.(type) {
	case *syntax.CallExpr:
		r.call(st, c, asked)
	case *syntax.TestClause:
		r.outputs(c, asked)
	case *syntax.DeclClause:
		r.assign(c.Args)
	case *syntax.BinaryCmd:
		joined := c.Op == syntax.AndStmt || c.Op == syntax.OrStmt
		if is, known := r.decided(c.X); known && joined {
			if is == (c.Op == syntax.AndStmt) {
				r.statement(c.Y, asked)
			}
			return
		}
		if joined && r.aboutPod(c.X) {
			r.inDoubt(func() { r.perhaps([]*syntax.Stmt{c.X, c.Y}, asked) }, c.Y)
			return
		}
		before := r.found
		r.statement(c.X, asked || joined && r.ends(c.Op == syntax.AndStmt, c.X, c.Y))
		if c.Op == syntax.OrStmt && r.found.GivesUp > before.GivesUp && !fails([]*syntax.Stmt{c.Y}) {
			r.found = before // it goes on without an answer
		}
		r.perhaps([]*syntax.Stmt{c.Y}, asked)
	case *syntax.Block:
		r.statements(c.Stmts, asked)
	case *syntax.Subshell:
		r.perhaps(c.Stmts, asked)
	case *syntax.WhileClause:
		endless := !counts(c) || fails(r.after)
		if endless {
			r.awaited(c)
		}
		for _, condition := range c.Cond {
			r.statement(condition, endless && (c.Until || condition.Negated || compares(condition)))
		}
		r.turn(c.Do, endless)
	case *syntax.ForClause:
		r.each(c)
	case *syntax.IfClause:
		r.choose(c)
	case *syntax.CaseClause:
		r.match(c)
	case *syntax.FuncDecl:
		r.functions[c.Name.Value] = c.Body
	}
}

// turn reads what a loop repeats. An endless one ends only when something answers, or with an error.
func (r *reader) turn(list []*syntax.Stmt, endless bool) {
	outside := r.loops
	r.loops = (r.loops + 1) * boolean(endless)
	r.perhaps(list, false)
	r.loops = outside
}

// each reads a loop once for each of its words. It asks each time, and then goes on, so that it waits for nothing unless an error follows.
func (r *reader) each(c *syntax.ForClause) {
	words, is := c.Loop.(*syntax.WordIter)
	count, counted := c.Loop.(*syntax.CStyleLoop)
	endless := fails(r.after) || counted && count.Cond == nil
	if !is {
		r.turn(c.Do, endless)
		return
	}
	values, known := r.work.Known(words.Items, r.value, r.output)
	if !known || len(values) == 0 || len(values) > mostWords {
		r.open[words.Name.Value] = true
		r.turn(c.Do, endless)
		return
	}
	for _, value := range values {
		r.set[words.Name.Value] = value
		r.turn(c.Do, endless)
	}
}

// mostWords is how many words of a loop are read one by one: more are a number of attempts.
const mostWords = 9

// choose reads the branches of an if that can run.
func (r *reader) choose(c *syntax.IfClause) {
	if len(c.Cond) == 0 { // else
		r.statements(c.Then, false)
		return
	}
	if is, known := r.decided(c.Cond[len(c.Cond)-1]); known && len(c.Cond) == 1 {
		if is {
			r.statements(c.Then, false)
		} else if c.Else != nil {
			r.choose(c.Else)
		}
		return
	}
	read := func() {
		r.statements(c.Cond, r.ends(true, c.Cond[len(c.Cond)-1], c.Then...))
		r.perhaps(c.Then, false)
		if c.Else != nil {
			r.maybe++
			r.choose(c.Else)
			r.maybe--
		}
	}
	if !r.aboutPod(c.Cond...) {
		read()
		return
	}
	branches := slices.Clone(c.Then)
	for other := c.Else; other != nil; other = other.Else {
		branches = append(branches, other.Then...)
	}
	r.inDoubt(read, branches...)
}

// value returns a variable of the script or of the container.
func (r *reader) value(name string) (string, bool) {
	if r.open[name] {
		return "", false
	}
	if value, is := r.set[name]; is {
		return value, true
	}
	return r.vars(name)
}

// assign sets variables. In a part that may not run, their values are no longer known.
func (r *reader) assign(all []*syntax.Assign) {
	for _, a := range all {
		if a.Name == nil || a.Naked {
			continue
		}
		text, known := "", a.Array == nil && a.Index == nil && !a.Append
		if known && a.Value != nil {
			quoted := &syntax.Word{Parts: []syntax.WordPart{&syntax.DblQuoted{Parts: a.Value.Parts}}}
			if len(a.Value.Parts) == 1 && a.Value.Lit() == "" {
				quoted = a.Value
			}
			var words []string
			words, known = r.work.Known([]*syntax.Word{quoted}, r.value, r.output)
			text = strings.Join(words, " ")
		}
		r.set[a.Name.Value], r.open[a.Name.Value] = text, !known || r.maybe > 0
		r.named[a.Name.Value] = r.personal || a.Value != nil && r.mentionsPod(a.Value)
	}
}

func boolean(is bool) int {
	if is {
		return 1
	}
	return 0
}

// ends reports whether a question ends the loop around it: nc -z db 5432 && break. then says whether the part runs if it succeeds.
func (r *reader) ends(then bool, question *syntax.Stmt, part ...*syntax.Stmt) bool {
	return r.loops > 0 && then != question.Negated && shell.Leaves(part...)
}

// compares reports whether a statement is a test, which can compare the output of a command.
func compares(st *syntax.Stmt) bool {
	if c, is := st.Cmd.(*syntax.CallExpr); is && len(c.Args) > 0 {
		return c.Args[0].Lit() == "[" || c.Args[0].Lit() == "test"
	}
	_, is := st.Cmd.(*syntax.TestClause)
	return is
}

// call reads a command, and the files that it reads or writes.
func (r *reader) call(st *syntax.Stmt, c *syntax.CallExpr, asked bool) {
	words := r.work.Texts(c.Args, r.value, r.output)
	if len(c.Args) == 0 {
		r.assign(c.Assigns)
	}
	if len(words) > 0 && r.functions[words[0]] != nil && r.depth < deepest {
		r.callFunction(r.functions[words[0]], words[1:], asked)
		return
	}
	if len(words) > 0 && r.maybe == 0 && (words[0] == "exit" || words[0] == "return") {
		r.over = words[0]
	}
	r.require(words, r.needed[st])
	r.mayEnd = r.mayEnd || len(words) > 0 && (words[0] == "exec" || (words[0] == "exit" || words[0] == "return") && !fails([]*syntax.Stmt{st}))
	r.outputs(c, asked)
	if r.command(words, asked); !asked {
		return
	}
	for _, redirect := range st.Redirs {
		if m := inBash.FindStringSubmatch(strings.Join(r.work.Texts([]*syntax.Word{redirect.Word}, r.value, r.output), "")); m != nil {
			r.add(Wait{For: address(m[1], m[2])})
			r.require([]string{"bash", m[0]}, r.needed[st])
		}
	}
}

// callFunction reads a function with its arguments.
func (r *reader) callFunction(body *syntax.Stmt, arguments []string, asked bool) {
	var before [9]string
	for i := range 9 {
		before[i] = r.set[strconv.Itoa(i+1)]
		r.set[strconv.Itoa(i+1)] = strings.Join(arguments[min(i, len(arguments)):min(i+1, len(arguments))], "")
	}
	r.depth++
	r.statement(body, asked)
	r.depth--
	for i := range 9 {
		r.set[strconv.Itoa(i+1)] = before[i]
	}
	if r.over == "return" {
		r.over = ""
	}
}

// deepest is how deep functions and scripts may be nested.
const deepest = 8

// outputs reads the commands in $(…) if a loop asks for their output.
func (r *reader) outputs(c syntax.Command, asked bool) {
	syntax.Walk(c, func(n syntax.Node) bool {
		inner, is := n.(*syntax.CmdSubst)
		if is && asked {
			r.statements(inner.Stmts, true)
		}
		return !is
	})
}

// command reads one command. A question that is not repeated is not a wait, since the container fails if it fails.
func (r *reader) command(words []string, asked bool) {
	if len(words) == 0 || r.depth == deepest {
		return
	}
	r.depth++
	defer func() { r.depth-- }()
	program, arguments := path.Base(words[0]), words[1:]
	script, isShell := shell.Invoked(words)
	launched, launches := shell.Launched(words)
	switch waits := waiters[program]; {
	case isShell && script.File != "": // such as wait-for-it.sh
		r.command(script.Args, asked)
	case isShell:
		r.script(script.Text, arguments, asked)
	case launches:
		if own := len(arguments) - len(launched); program == "timeout" && !asked && own > 0 {
			r.found.GivesUp = seconds(arguments[own-1])
		}
		r.command(launched, asked)
	case waits != nil:
		r.add(waits(arguments))
	case asked:
		r.question(program, arguments)
	}
}

// inBash matches a connection that bash opens by itself.
var inBash = lazy.Regexp(`/dev/tcp/([^/\s]+)/(\d+)`)

// question reads a command that is repeated until it succeeds.
func (r *reader) question(program string, arguments []string) {
	if m := inBash.FindStringSubmatch(program + " " + strings.Join(arguments, " ")); m != nil {
		r.add(Wait{For: address(m[1], m[2])})
	} else if asks := questions[program]; asks != nil {
		r.add(Wait{For: asks(arguments)})
	}
}

// add adds what another command waits for.
func (r *reader) add(w Wait) {
	for _, a := range w.For {
		if r.work.SpendEach(len(r.found.For), shell.Element) && a.Host != Local && !slices.Contains(r.found.For, a) {
			r.found.For = append(r.found.For, a)
			r.found.GivesUp = max(r.found.GivesUp, w.GivesUp)
		}
	}
}

// seconds parses "30", "30s" or "2m".
func seconds(text string) time.Duration {
	if n, err := strconv.Atoi(text); err == nil {
		return time.Duration(n) * time.Second
	}
	length, err := time.ParseDuration(text)
	if err != nil {
		return 0
	}
	return length
}
