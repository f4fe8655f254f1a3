package workload

import (
	"slices"
	"strings"

	"statefulsim/scenarios/software/settings"
)

// Script is the commands that a start, a hook or a probe may run, without the messages that it prints.
type Script []Command

// Command is one of them.
type Command struct {
	*settings.Command
	Line string // its words, and the input of a program

	plain string
}

var alike = strings.NewReplacer("-", "_", ".", "_")

// plain makes the spellings of a word alike: --force-members and FORCE_MEMBERS.
func plain(text string) string { return alike.Replace(strings.ToLower(text)) }

func commandOf(c *settings.Command) Command {
	line := strings.Join(c.Words, " ")
	if !c.Builtin && c.Input != "" {
		line += " " + c.Input
	}
	return Command{c, line, plain(line)}
}

func scriptOf(ways []*settings.Way) (s Script) {
	seen := map[string]bool{}
	for _, way := range ways {
		for i := range way.Commands {
			c := &way.Commands[i]
			if key := strings.Join(c.Words, "\x00") + c.Input; !seen[key] && c.Program() != "echo" && c.Program() != "printf" {
				seen[key], s = true, append(s, commandOf(c))
			}
		}
	}
	return s
}

// Typed returns a command line that a person gives to a tool.
func Typed(line string) Script {
	if words := strings.Fields(line); len(words) > 0 {
		return Script{commandOf(&settings.Command{Words: words})}
	}
	return nil
}

// Of returns the commands that run one of some programs; nil if there are none.
func (s Script) Of(programs ...string) Script {
	return s.Where(func(c Command) bool { return slices.Contains(programs, c.Program()) })
}

// Where returns the commands for which something holds; nil if there are none.
func (s Script) Where(holds func(Command) bool) (some Script) {
	for _, c := range s {
		if holds(c) {
			some = append(some, c)
		}
	}
	return some
}

// Uses reports whether a command has one of some phrases among its words or in its input, in any spelling.
func (s Script) Uses(phrases ...string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool {
		phrase = plain(phrase)
		return slices.ContainsFunc(s, func(c Command) bool { return strings.Contains(c.plain, phrase) })
	})
}

// Matches reports whether a pattern matches the line of a command.
func (s Script) Matches(pattern interface{ MatchString(string) bool }) bool {
	return slices.ContainsFunc(s, func(c Command) bool { return pattern.MatchString(c.Line) })
}

// Value returns what the last command that has one of some flags or assignments gives it, or "". They may be in a statement for a server.
func (s Script) Value(names ...string) (value string) {
	for _, c := range s {
		words := strings.FieldsFunc(c.Line, func(r rune) bool { return strings.ContainsRune(" \t\n=;\"'(){}", r) })
		for i := range len(words) - 1 {
			word := "_" + plain(strings.TrimSuffix(words[i], ":"))
			if slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(word, "_"+plain(name)) }) {
				value = strings.TrimRight(words[i+1], ",")
			}
		}
	}
	return value
}
