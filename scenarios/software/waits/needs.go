package waits

import (
	"net/url"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/shell"
)

// Local is the host of an address in the pod itself.
const Local = "localhost"

// Needs returns the servers without which a container's command certainly never succeeds: it asks them until they answer, with any program, or it asks
// once with a known client and fails. It returns none for a command that may start a server of its own.
func Needs(c *corev1.Container, around Surroundings) []Address {
	if startsServer.MatchString(strings.Join(slices.Concat(c.Command, c.Args), " ")) {
		return nil
	}
	return read(c, around, true).needs
}

var (
	// startsServer matches commands that leave a server running.
	startsServer = lazy.Regexp(`\b(?:re)?start\b|_start\b|--fork|daemon|-detached|\b(?:cassandra|elasticsearch|opensearch)\s+-\w*[dpR]|\bssh\s`)
	// errexit matches the options with which a shell ends at the first error.
	errexit = lazy.Regexp(`^-[a-z]*e[a-z]*$|^errexit$`)
)

// need says how a command must succeed.
type need int

const (
	once     need = iota + 1 // the container fails if it does
	repeated                 // a loop ends only when it succeeds
)

// decisive marks the statements of the container's own script whose failure is that of the script.
func (r *reader) decisive(list []*syntax.Stmt, options []string) {
	strict := slices.ContainsFunc(options, errexit.MatchString)
	for i, st := range list {
		if call, is := st.Cmd.(*syntax.CallExpr); is && len(call.Args) > 1 && call.Args[0].Lit() == "set" {
			for _, w := range call.Args[1:] {
				strict = (strict || errexit.MatchString(w.Lit())) && !strings.HasPrefix(w.Lit(), "+")
			}
		}
		joined, is := st.Cmd.(*syntax.BinaryCmd)
		if i == len(list)-1 || strict && !(is && joined.Op == syntax.AndStmt) || is && joined.Op == syntax.OrStmt {
			r.mark(st, once, false)
		}
	}
}

// awaited marks what a loop that certainly runs has to get an answer from, if nothing else ends it.
func (r *reader) awaited(c *syntax.WhileClause) {
	if r.maybe > 0 || r.found.GivesUp > 0 || len(c.Cond) != 1 {
		return
	}
	leaving := slices.DeleteFunc(slices.Clone(c.Do), func(st *syntax.Stmt) bool { return !shell.Leaves(st) })
	if len(leaving) == 0 {
		r.mark(c.Cond[0], repeated, !c.Until)
	}
	if is, known := r.decided(c.Cond[0]); len(leaving) != 1 || !known || is == c.Until {
		return
	}
	switch only := leaving[0].Cmd.(type) {
	case *syntax.BinaryCmd:
		if only.Op == syntax.AndStmt {
			r.mark(only.X, repeated, false)
		}
	case *syntax.IfClause:
		if len(only.Cond) == 1 && (only.Else == nil || !shell.Leaves(&syntax.Stmt{Cmd: only.Else})) {
			r.mark(only.Cond[0], repeated, false)
		}
	}
}

// mark marks the commands that must succeed so that a statement does, or so that it fails.
func (r *reader) mark(st *syntax.Stmt, how need, failing bool) {
	if compares(st) {
		r.markCompared(st, how, failing != st.Negated)
		return
	}
	if st.Negated != failing {
		return
	}
	switch c := st.Cmd.(type) {
	case *syntax.CallExpr:
		r.needed[st] = how
	case *syntax.Subshell:
		if len(c.Stmts) > 0 {
			r.mark(c.Stmts[len(c.Stmts)-1], how, false)
		}
	case *syntax.BinaryCmd:
		if c.Op == syntax.AndStmt || c.Op == syntax.OrStmt && fails([]*syntax.Stmt{c.Y}) || c.Op == syntax.Pipe && greps(c.Y) {
			r.mark(c.X, how, false)
		}
		if c.Op != syntax.OrStmt {
			r.mark(c.Y, how, false)
		}
	}
}

// markCompared marks the command whose output has to be a certain text: [ "$(curl …)" = 200 ].
func (r *reader) markCompared(st *syntax.Stmt, how need, failing bool) {
	var text strings.Builder
	if syntax.NewPrinter().Print(&text, st.Cmd) != nil {
		return
	}
	found := comparison.FindStringSubmatch(text.String())
	if found == nil || failing != (found[1] == "!=" || found[1] == "-ne") {
		return
	}
	syntax.Walk(st, func(n syntax.Node) bool {
		inner, is := n.(*syntax.CmdSubst)
		if is && len(inner.Stmts) == 1 {
			r.mark(inner.Stmts[0], how, false)
		}
		return !is
	})
}

// comparison matches a test that compares one output with the answer of a healthy server.
var comparison = lazy.Regexp(`^\[+ "?\$\([^()]*\)"? (==?|!=|-eq|-ne) ["']?(?:200|PONG|imok)["']? \]+$`)

// greps reports whether a statement succeeds only if its input has something.
func greps(st *syntax.Stmt) bool {
	call, is := st.Cmd.(*syntax.CallExpr)
	return is && len(call.Args) > 0 && call.Args[0].Lit() == "grep" &&
		!slices.ContainsFunc(call.Args, func(w *syntax.Word) bool { return strings.HasPrefix(w.Lit(), "-") && strings.Contains(w.Lit(), "v") })
}

// require records the server of a command that must succeed.
func (r *reader) require(words []string, how need) {
	if how == 0 || r.mayEnd || len(words) == 0 {
		return
	}
	for launched, is := shell.Launched(words); is && len(launched) > 0; launched, is = shell.Launched(words) {
		words = launched
	}
	program := path.Base(words[0])
	if _, isShell := shell.Invoked(words); isShell && !inBash.MatchString(strings.Join(words, " ")) || slices.Contains(textTools, program) ||
		how == once && questions[program] == nil && !slices.Contains(clients, program) {
		return
	}
	if found := serversIn(program, words[1:]); len(found) == 1 && found[0].Port != 0 { // of several, one may do
		r.needs = append(r.needs, found[0])
	}
}

var (
	// textTools take addresses as text, and connect to none.
	textTools = []string{"echo", "printf", "grep", "sed", "awk", "test", "[", "cat"}
	// clients fail if the server does not answer, like the questions.
	clients = []string{"mc", "mongo", "mongosh", "cqlsh", "etcdctl", "kafka-topics", "kafka-topics.sh", "valkey-cli", "clickhouse-client"}
	// usualPorts are those of clients that take a host without one.
	usualPorts = map[string]string{"mongo": "27017", "mongosh": "27017", "valkey-cli": "6379", "clickhouse-client": "9000"}

	loopback = lazy.Regexp(`\b127\.0\.0\.1\b|\b0\.0\.0\.0\b|\[::1\]`)
)

// serversIn returns the servers that the arguments of any client name.
func serversIn(program string, arguments []string) (found []Address) {
	arguments = slices.Clone(arguments)
	for i := range arguments {
		arguments[i] = loopback.ReplaceAllString(arguments[i], Local)
	}
	if m := inBash.FindStringSubmatch(strings.Join(arguments, " ")); m != nil {
		return address(m[1], m[2])
	}
	if asks := questions[program]; asks != nil {
		if found = asks(arguments); found != nil {
			return found
		}
	}
	for _, a := range arguments {
		if _, value, is := strings.Cut(a, "="); is && strings.HasPrefix(a, "-") {
			a = value
		}
		if u, err := url.Parse(a); err == nil && u.Port() != "" && !strings.Contains(u.Host, ",") {
			found = append(found, address(u.Hostname(), u.Port())...)
		} else if one, err := lang.ParseAddress(a); err == nil && one.Port != 0 {
			found = append(found, one)
		}
	}
	if found != nil {
		return found
	}
	return served("--port", usualPorts[program])(arguments)
}
