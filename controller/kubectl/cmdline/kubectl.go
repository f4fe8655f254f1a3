// Package cmdline parses kubectl command lines. It does not execute them.
package cmdline

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// Command is a parsed command line: one of the types of this package that have the method command.
type Command interface{ command() }

// Problem says what is wrong with a command line, and how to fix it.
type Problem struct {
	What string
	Cure words.Cure

	Syntax bool // no other objects or kinds would make the line right

	// Cure is for a step of a scenario. These let a prompt give its own advice.
	Shell rune   // the character that only a shell understands
	Field string // what a command that is not simulated would change
}

func (p *Problem) Error() string { return p.What }

func wrongf(cure words.Cure, format string, args ...any) error {
	return &Problem{What: fmt.Sprintf(format, args...), Cure: cure}
}

// ofSyntax marks an error, which may be nil, as one of syntax.
func ofSyntax(err error) error {
	if p, is := err.(*Problem); is {
		p.Syntax = true
	}
	return err
}

// unsimulatedVerbs maps kubectl commands that are not simulated to what to use instead.
var unsimulatedVerbs = map[string]string{
	"attach": "expectations can check the state of the process", "autoscale": "apply -f with a HorizontalPodAutoscaler", "cp": "nothing to use instead: a simulated disk " +
		"has no files but those of the process",
	"debug": "expectations can check the state of the process", "edit": "patch, or apply -f FILE",
	"events": "get events", "exec": "run a command of a database with admin:, or put it into a Job: create -f FILE, then wait job/NAME; expectations can check a process, and kill: ends it",
	"expose": "apply -f with a Service", "logs": "sim run --timeline writes shows what each process does", "port-forward": "clients: can access a " +
		"Service from outside the cluster",
	"run": "apply -f with a manifest of the pod", "top": "there are no resource metrics",
}

// Unsimulated reports whether a word is a kubectl command that Parse rejects with an alternative.
func Unsimulated(verb string) bool { return unsimulatedVerbs[verb] != "" }

// Parse parses a command line, with or without the word kubectl. An error is a *Problem.
func Parse(line string) (Command, error) { return ParseIn(line, kinds.BuiltIn()) }

// ParseIn is Parse for a scenario that has these custom kinds.
func ParseIn(line string, defined kinds.Catalog) (Command, error) {
	args, err := Words(line)
	if err != nil {
		return nil, ofSyntax(err)
	}
	if len(args) > 0 && args[0] == "kubectl" {
		args = args[1:]
	}
	if _, args, err = cutContext(args); err != nil {
		return nil, err
	}
	if len(args) == 0 {
		return nil, wrongf("scale statefulset/mysql --replicas=5", "the command is empty")
	}
	parse, known := verbs[args[0]]
	if cure := unsimulatedVerbs[args[0]]; cure != "" {
		return nil, ofSyntax(wrongf(cure, "kubectl %s is not simulated", args[0]))
	}
	if !known {
		return nil, ofSyntax(wrongf(words.Suggest(args[0], sortedKeys(verbs)), "kubectl %s is not simulated", words.Quoted(args[0])))
	}
	command, err := parse(input{args[1:], defined})
	if p, is := err.(*Problem); is && p.Syntax && args[0] == "patch" && unquotedPatch.MatchString(line) {
		return nil, ofSyntax(wrongf(`-p '{"spec": {"replicas": 5}}'`, "the patch needs single quotes around it"))
	}
	return command, err
}

// unquotedPatch matches a patch that Words splits at its spaces, or strips of its double quotes.
var unquotedPatch = lazy.Regexp(`\s(-p|--patch)[\s=]*(` +
	`[{\[]\S*"|` + // {"a":1}
	`[{\[](\S*[^\s}\]])?\s|` + // {a: 1}
	`"[{\[]+")`) // "{"a":1}"

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// Words splits a line into words like a POSIX shell, but without expansion.
func Words(line string) ([]string, error) {
	var args []string
	var word strings.Builder
	started, quote := false, rune(0)
	escaped := false
	for _, c := range line {
		switch {
		case escaped:
			if quote == '"' && !strings.ContainsRune("\"\\$`", c) {
				word.WriteRune('\\')
			}
			word.WriteRune(c)
			escaped = false
		case c == '\\' && quote != '\'':
			escaped, started = true, true
		case quote != 0 && c == quote:
			quote = 0
		case quote != 0:
			word.WriteRune(c)
		case c == '\'' || c == '"':
			quote, started = c, true
		case strings.ContainsRune(" \t\n", c):
			if started {
				args, started = append(args, word.String()), false
				word.Reset()
			}
		case strings.ContainsRune("|&;<>$`", c):
			return nil, &Problem{
				What: words.Quoted(string(c)) + " is shell syntax", Shell: c,
				Cure: "write one kubectl command per step, or quote the character if it is part of an argument",
			}
		default:
			word.WriteRune(c)
			started = true
		}
	}
	if quote != 0 || escaped {
		return nil, wrongf("add the closing quote", "the command has an unclosed quote")
	}
	if started {
		args = append(args, word.String())
	}
	return args, nil
}

var needsNoQuotes = lazy.Regexp(`^[-A-Za-z0-9_./:=@%+,]+$`)

// Line joins words so that a shell, or Words, splits them again.
func Line(words []string) string {
	all := make([]string, len(words))
	for i, word := range words {
		if all[i] = word; !needsNoQuotes.MatchString(word) {
			all[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(all, " ")
}
