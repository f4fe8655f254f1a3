// Package command parses the command lines of the terminal program: kubectl commands, and faults in the words of the scenario language. It also
// completes lines, and builds the menus of things.
package command

import (
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/view/story"
)

// Parse parses a command line typed at an instant: a kubectl command, with or without the word kubectl, or a fault in the words of the scenario
// language. The error says what is wrong, and what to type instead; for an ambiguous name it has type *Ambiguous. The
// command is for the cluster that s shows.
func Parse(line string, scene *story.Scene, s *lang.Scenario) (fork.Command, error) {
	return ParseWith(line, scene, s, nil)
}

// ParseWith is Parse for a user whose files can be read.
func ParseWith(line string, scene *story.Scene, s *lang.Scenario, files Files) (fork.Command, error) {
	t := newParser(scene, s)
	t.files = files
	return t.command(line)
}

// ParseStored is Parse for a line from a link, where nobody can be asked. An ambiguous name means what it does in a scenario file.
func ParseStored(line string, scene *story.Scene, s *lang.Scenario) (fork.Command, error) {
	t := newParser(scene, s)
	t.stored = true
	return t.command(line)
}

// Check returns what is wrong with a command or a request in any cluster: its first word, its quotes, its duration, the flags of kubectl, or its
// patch. Names and kinds are not checked.
func Check(line string) error {
	line, _, err := cutLength(line)
	if err != nil {
		return err
	}
	all, err := divided(line)
	if err != nil || len(all) == 0 || strings.HasPrefix(all[0], "--context") {
		return err
	}
	rest, _ := verbFirst(pieces(line))
	if isRequest(rest) || isResource(all, kinds.BuiltIn()) {
		return nil
	}
	if v, _, err := verbAt(all); err != nil || v != nil {
		return err
	}
	if rest, _, err = cmdline.CutDryRun(rest); err != nil {
		return worded(err)
	}
	do, err := cmdline.Parse(strings.Join(rest, " "))
	if problem, is := errors.AsType[*cmdline.Problem](err); is && problem.Syntax {
		return worded(problem)
	} else if _, ok := objectsOf(do); !ok {
		return errFiles
	}
	return nil
}

func (t *parser) command(line string) (fork.Command, error) {
	d := fork.Command{At: fork.JustAfter(t.scene.At), Line: strings.TrimSpace(line), In: t.scenario.Here}
	rest, last, err := cutLength(d.Line)
	if err != nil {
		return d, err
	}
	if d.Do, err = t.action(t.withStepNumber(rest)); err != nil {
		return d, err
	}
	if d.Last = last; last == 0 {
		d.Last = usually(d.Do)
	}
	if k, is := d.Do.(lang.Kubectl); is && k.Files != nil {
		return d, nil // it was checked with its files
	} else if is && !t.stored {
		d.Line = t.scenario.Secrets.Kubectl(d.Line) // a saved scenario quotes the line
	}
	return d, t.check(&d)
}

// parser knows the world at the instant at which a line is typed.
type parser struct {
	scene    *story.Scene
	scenario *lang.Scenario
	objects  []object            // the objects that commands can refer to
	names    map[string][]string // the names of objects by kind, as they are typed
	homes    homes
	files    Files // may be nil
	stored   bool  // nobody types the line, so an ambiguous name is no error
}

func newParser(scene *story.Scene, s *lang.Scenario) *parser {
	t := &parser{scene: scene, scenario: s, objects: objectsIn(scene), names: map[string][]string{}}
	t.homes = homesOf(t.objects)
	for _, o := range t.objects {
		t.names[o.kind] = append(t.names[o.kind], t.homes.called(o.kind, o.namespace, o.name))
	}
	return t
}

// healsNumber matches a line that heals a step by its number.
var healsNumber = lazy.Regexp(`^heal +step[- ]([0-9]+)$`)

// withStepNumber lets "heal step-2" and "heal step 2" mean the step that has no name of its own.
func (t *parser) withStepNumber(line string) string {
	if found := healsNumber.FindStringSubmatch(line); found != nil && !slices.Contains(t.healable(), "step-"+found[1]) {
		return "heal " + quotedName("step "+found[1])
	}
	return line
}

// cutLength removes "for 30s" from the end of a line.
func cutLength(line string) (rest string, last time.Duration, err error) {
	all := pieces(line)
	n := len(all)
	if n < 3 || all[n-2] != "for" {
		return line, 0, nil
	}
	text := all[n-1]
	if last, err = time.ParseDuration(text); err != nil || last <= 0 {
		return "", 0, mistake(words.Quoted(text)+" is not a duration", "write it like for 30s or for 1m30s")
	}
	return strings.Join(all[:n-2], " "), last, nil
}

// usually returns how long an action lasts if the line does not say; 0 means until it is healed. The language gives a reboot a minute.
func usually(do lang.Action) time.Duration {
	if _, is := do.(lang.Reboot); is {
		return time.Minute
	}
	return 0
}

// mistake returns an error that says what is wrong, and what to type instead.
func mistake(what, cure string) error {
	if cure == "" {
		return errors.New(words.Printable(what))
	}
	return errors.New(words.Printable(what + ": " + cure))
}

// action parses a line without the duration at its end.
func (t *parser) action(line string) (lang.Action, error) {
	all, err := divided(line)
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, mistake("the line is empty", "kill mysql-0, cut node-a, or a kubectl command")
	}
	v, rest, err := verbAt(all)
	switch {
	case err != nil:
		return nil, err
	case v == nil:
		rest, _ = verbFirst(pieces(line))
		rest = slices.DeleteFunc(rest, func(word string) bool { return word == "--dry-run=none" })
		return t.kubectl(strings.Join(rest, " "))
	case v.read != nil:
		return v.read(t, rest)
	}
	return t.fault(v.key, rest)
}

// verbAt is verbOf with an error for an unknown word. There is no verb for a command of kubectl.
func verbAt(all []string) (v *verb, rest []string, err error) {
	v, rest = verbOf(all)
	switch {
	case v != nil && (v.read != nil || v.key != ""):
		return v, rest, nil
	case v != nil, cmdline.Unsimulated(all[0]), cmdline.Known(all[0]), all[0] == "kubectl", all[0] == "k":
		return nil, nil, nil
	}
	known := slices.Concat(verbWords(), commonTables)
	for _, r := range Requests {
		known = append(known, r.Word)
	}
	fix := "try scale, delete, drain, kill, crash, cut or heal"
	if nearest := words.Nearest(all[0], known); nearest != "" && nearest != all[0] {
		fix = words.DidYouMean(all[0], known)
	}
	return nil, nil, mistake("no command is named "+words.Quoted(all[0]), fix)
}

// divided splits a line into words, and removes the quotes. Text in quotes is one word.
func divided(line string) (all []string, err error) {
	for _, piece := range pieces(line) {
		var word strings.Builder
		var quoting words.Quoting
		for _, c := range piece {
			if quoting.Read(c) {
				continue
			}
			word.WriteRune(c)
		}
		if quoting.Open() {
			return nil, mistake("a quote is not closed", "close it")
		}
		all = append(all, word.String())
	}
	return all, nil
}

// pieces splits a line into words, and keeps the quotes.
func pieces(line string) []string {
	var quoting words.Quoting
	return strings.FieldsFunc(line, func(c rune) bool {
		quoted := quoting.Open()
		quoting.Read(c)
		return !quoted && (c == ' ' || c == '\t')
	})
}

// Split returns the commands of a line that has && between them.
func Split(line string) (commands []string) {
	all := pieces(line)
	if !slices.Contains(all, "&&") {
		return []string{line}
	}
	for at := slices.Index(all, "&&"); at >= 0; at = slices.Index(all, "&&") {
		commands, all = append(commands, strings.Join(all[:at], " ")), all[at+1:]
	}
	if len(all) == 0 { // a line of a printed block ends with &&
		return commands
	}
	return append(commands, strings.Join(all, " "))
}

// check validates the command as a step of the scenario, as will happen when the saved file is read.
func (t *parser) check(d *fork.Command) error {
	with := fork.Named(t.scenario.In(""))
	_, err := scenarios.ParseStep(with, d.Step(with.Steps).String())
	var problems scenarios.Problems
	if errors.As(err, &problems) {
		return mistake(problems[len(problems)-1].What, problems[len(problems)-1].Cure)
	}
	return err
}

// missing is refused for the objects of a scene, whose names may have a namespace. what is the kind in the error.
func (t *parser) missing(what, kind, name string) error {
	if t.homes.has(kind, name) {
		return nil
	}
	return refused(what, name, t.names[kind])
}

// refused returns an error if no object of a kind has the name now, and nil otherwise.
func refused(kind, name string, known []string) error {
	if slices.Contains(known, name) {
		return nil
	}
	cure := words.DidYouMean(name, known)
	if len(known) == 0 {
		cure = "there is none"
	}
	return mistake("no "+kind+" is named "+words.Quoted(name)+" now", cure)
}
