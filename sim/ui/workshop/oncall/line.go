package oncall

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/inspect"
)

// verbs are the first words that a learner may type, besides the names of resources. admin stands in for kubectl exec.
var verbs = []string{
	"get", "describe", "logs", "events", "edit", "patch", "delete", "scale", "set", "rollout", "cordon", "uncordon",
	"drain", "taint", "label", "annotate", "apply", "create", "replace", "wait", "api-resources", "config", "admin",
}

// ErrOnlyKubectl refuses what only a simulator could do, such as why, heal or a fault.
var ErrOnlyKubectl = errors.New("on call you have only kubectl")

// Order is the meaning of a line. Exactly one of its fields is set.
type Order struct {
	Question *command.Request // for Look
	Commands []fork.Command   // for Do
	Edit     *session.Edit
}

// Read finds the meaning of a line that the learner types now. files reads those of -f, and may be nil.
func (s *Shift) Read(line string, files command.Files) (Order, error) {
	// The verbs are checked first, because the parser's errors about heal name the faults in force.
	for _, part := range command.Split(line) {
		if verb := verbOf(part); !s.allows(verb) {
			return Order{}, refusal(verb)
		}
	}
	if command.IsEdit(line) {
		return s.readEdit(line)
	}
	meaning, err := s.session.Read(s.story.World(), session.Line{Text: line, At: s.now(), Files: files})
	if err != nil {
		return Order{}, err
	}
	for _, c := range meaning.Commands {
		switch c.Do.(type) {
		case lang.Kubectl, lang.Admin:
		default: // a fault of two words, such as "delete machine"
			return Order{}, ErrOnlyKubectl
		}
	}
	return Order{Question: meaning.Request, Commands: meaning.Commands}, nil
}

func (s *Shift) readEdit(line string) (Order, error) {
	object, err := command.ParseEdit(line, inspect.Thing{}, s.story.At(s.now()), s.Scenario())
	if err != nil {
		return Order{}, err
	}
	edit, err := session.NewEdit(s.Recording(), s.now(), object)
	return Order{Edit: edit}, err
}

// Suggest returns the ways to continue a line.
func (s *Shift) Suggest(line string) []string {
	all := command.Suggest(line, s.story.At(s.now()), s.Scenario())
	return slices.DeleteFunc(all, func(whole string) bool {
		verb := verbOf(whole)
		return !s.allows(verb) || verb == "admin" // its completions are the fixes for the present problem
	})
}

// verbOf returns the word that decides what a command does, or "".
func verbOf(line string) string {
	_, all := cmdline.CutFlag(strings.Fields(line), "namespace")
	if len(all) > 0 && (all[0] == "kubectl" || all[0] == "k") {
		all = all[1:]
	}
	if len(all) == 0 {
		return ""
	}
	return all[0]
}

func (s *Shift) allows(verb string) bool {
	if slices.Contains(verbs, verb) || cmdline.Unsimulated(verb) { // the parser says what to use instead
		return true
	}
	_, err := cmdline.ParseIn("get "+verb, s.session.Base.Kinds())
	return err == nil
}

func refusal(verb string) error {
	if nearest := words.Nearest(verb, verbs); nearest != "" {
		return fmt.Errorf("no command is named %s: did you mean %s?", words.Quoted(verb), words.Quoted(nearest))
	}
	return ErrOnlyKubectl
}
