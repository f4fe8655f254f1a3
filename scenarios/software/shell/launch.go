package shell

import (
	"path"
	"slices"
	"strings"
)

// launcher is a program that runs the program behind its own arguments.
type launcher struct {
	valued   string // its options that are followed by a value
	operands int    // how many arguments it has itself
}

var launchers = map[string]launcher{
	"exec": {valued: "a"}, "command": {}, "builtin": {}, "busybox": {}, "env": {valued: "uCS"}, "nohup": {}, "setsid": {}, "time": {valued: "fo"},
	"nice": {valued: "n"}, "ionice": {valued: "cnp"}, "stdbuf": {valued: "ioe"}, "sudo": {valued: "ughpCT"}, "gosu": {operands: 1}, "su-exec": {operands: 1},
	"runuser": {valued: "ug"}, "tini": {valued: "pe"}, "dumb-init": {valued: "r"}, "timeout": {valued: "ks", operands: 1},
}

// Launched returns the command that another one runs: that of exec, env, timeout or sudo. of is false if it runs none.
func Launched(words []string) (command []string, of bool) {
	l, is := launchers[path.Base(words[0])]
	left := words[1:]
	if !is || len(left) == 0 || words[0] == "command" && asksWhere(left) {
		return nil, false
	}
	for len(left) > 0 && len(left[0]) > 1 && left[0][0] == '-' {
		option := left[0]
		left = left[1:]
		if option == "--" {
			break
		}
		if option[1] != '-' && strings.ContainsRune(l.valued, rune(option[len(option)-1])) {
			left = left[min(1, len(left)):]
		}
	}
	for path.Base(words[0]) == "env" && len(left) > 0 && strings.Contains(left[0], "=") {
		left = left[1:]
	}
	return left[min(l.operands, len(left)):], true
}

// Innermost returns the command that runs in the end, behind all that only start it.
func Innermost(words []string) []string {
	for len(words) > 0 {
		launched, of := Launched(words)
		if !of {
			break
		}
		words = launched
	}
	return words
}

// asksWhere reports whether the options of "command" have -v or -V: then it runs nothing.
func asksWhere(args []string) bool {
	for _, a := range args {
		if a == "--" || !strings.HasPrefix(a, "-") {
			break
		}
		if strings.ContainsAny(a, "vV") {
			return true
		}
	}
	return false
}

// programs are the shells.
var programs = []string{"sh", "bash", "ash", "dash", "ksh", "zsh"}

// Invocation is how a command runs a script.
type Invocation struct {
	Posix   bool     // the shell is not bash
	Options []string // those of the shell, such as -e
	Text    string   // the script that follows -c
	File    string   // the script's file, if it is one
	Args    []string // the script's name and its arguments
}

// Invoked returns how a shell is called. is is false if the command is no shell.
func Invoked(words []string) (i Invocation, is bool) {
	program, left := path.Base(words[0]), words[1:]
	if program == "su" {
		if at := slices.IndexFunc(left, func(w string) bool { return w == "-c" || w == "--command" }); at >= 0 && at+1 < len(left) {
			return Invocation{Text: left[at+1], Args: []string{program}}, true
		}
		return i, false
	}
	if !slices.Contains(programs, program) {
		return i, false
	}
	i = Invocation{Posix: program != "bash" && program != "zsh", Args: []string{program}}
	text := false
	for len(left) > 0 && len(left[0]) > 1 && (left[0][0] == '-' || left[0][0] == '+') {
		option := left[0]
		i.Options, left = append(i.Options, option), left[1:]
		switch {
		case option == "--":
		case strings.HasPrefix(option, "--"):
			i.Options = i.Options[:len(i.Options)-1]
		default:
			text = text || strings.Contains(option, "c")
			if strings.Contains(option, "o") && len(left) > 0 {
				i.Options, left = append(i.Options, left[0]), left[1:]
			}
			continue
		}
		if option == "--" {
			break
		}
	}
	switch {
	case len(left) == 0:
	case text:
		if i.Text = left[0]; len(left) > 1 {
			i.Args = left[1:]
		}
	default:
		i.File, i.Args = left[0], left
	}
	return i, true
}
