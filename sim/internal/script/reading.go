package script

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/shell"
)

// reading looks through a command and the scripts that it runs, without running them. It reads each script once.
type reading struct {
	*shell.Budget
	p    *Program
	seen map[string]bool
}

// deepest is how deep a reading follows scripts.
const deepest = 8

func (p *Program) reading() *reading { return &reading{shell.Reading(), p, map[string]bool{}} }

// script returns the commands of the script that a command runs.
func (r *reading) script(words []string) (all []shell.Command, is bool) {
	inner, is := r.p.scriptOf(words, stream{})
	if !is || r.seen[inner.Text] {
		return nil, is
	}
	r.seen[inner.Text] = true
	return r.Commands(inner.Text, r.p.env.Vars), true
}

// each visits the commands of the container, or those of the scripts that they run.
func (p *Program) each(visit func(words []string)) {
	if p.listed == nil {
		p.listed = p.reading().list([][]string{}, p.env.Command, 0)
	}
	for _, words := range p.listed {
		visit(words)
	}
}

func (r *reading) list(all [][]string, words []string, depth int) [][]string {
	if depth == deepest || len(words) == 0 {
		return all
	}
	if launched, of := shell.Launched(words); of {
		return r.list(all, launched, depth+1)
	}
	commands, is := r.script(words)
	if !is {
		return append(all, words)
	}
	for _, c := range commands {
		all = r.list(all, c.Words, depth+1)
	}
	return all
}

// once answers a question about the scripts of the pod only the first time: a loop may ask it at each turn.
func (p *Program) once(question string, answer func() bool) bool {
	if p.answers == nil {
		p.answers = map[string]bool{}
	}
	if _, known := p.answers[question]; !known {
		p.answers[question] = answer()
	}
	return p.answers[question]
}

// script returns what the reader of scripts finds in the container's command.
func (env Environment) script() settings.Script {
	if env.Script != nil {
		return env.Script()
	}
	return settings.Alone(&corev1.Container{Command: env.Command}).Script("")
}

// uses reports whether a command, or a script that it runs, uses one of these programs.
func (p *Program) uses(words []string, programs map[string]bool) bool {
	return p.reading().uses(words, programs, 0)
}

func (r *reading) uses(words []string, programs map[string]bool, depth int) bool {
	if depth == deepest || len(words) == 0 {
		return false
	}
	if launched, of := shell.Launched(words); of {
		return r.uses(launched, programs, depth+1)
	}
	if e := executed(words); e != nil {
		return r.uses(e.command, programs, depth+1)
	}
	if commands, is := r.script(words); is {
		return slices.ContainsFunc(commands, func(c shell.Command) bool { return restoresText(c) || r.uses(c.Words, programs, depth+1) })
	}
	return savesSnapshot(words) || isUnsimulated(words) || slices.ContainsFunc(words, func(w string) bool { return isProgram(w) && programs[path.Base(w)] })
}

// firstOf returns the first of some programs, each with an optional subcommand, that the container's scripts contain;
// "" if there is none. find, xargs and kubectl run a program that is among their arguments.
func (p *Program) firstOf(programs ...string) (found string) {
	p.each(func(words []string) {
		runsOthers := shell.Command{Words: words}.Is("find", "xargs", "kubectl")
		for i := 0; i < len(words) && found == "" && (i == 0 || runsOthers); i++ {
			for _, program := range programs {
				name, subcommand, _ := strings.Cut(program, " ")
				if path.Base(words[i]) == name && (subcommand == "" || slices.Contains(words[i:], subcommand)) {
					found = program
				}
			}
		}
	})
	return found
}
