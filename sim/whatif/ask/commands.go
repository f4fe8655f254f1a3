package ask

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/loaded"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/story"
	"statefulsim/sim/whatif"
)

// Command is a command of a question, as it was played.
type Command struct {
	Line string
	At   time.Duration // when it began in the first run, counted from the first command
}

// steps reads the commands, and returns them as steps, with their run. Each sees the cluster as those before it have left it. It begins when
// the command before it has ended or, after a fault and after a command that does not end, when the cluster is at rest.
func (q *Question) steps(ctx context.Context, base *scenarios.Scenario, a *Answer) (steps []scenarios.Step, rec run, err error) {
	rec.Recording = &sim.Recording{Scenario: base, Frames: []sim.Frame{{Store: loaded.Of(q.Cluster).View}}}
	for _, line := range q.Lines {
		at, follows := whatif.Asked, false
		if len(steps) > 0 {
			last := rec.Steps[len(steps)-1]
			if at, follows = fork.JustAfter(rec.Virtual), last.Over && isKubectl(steps[len(steps)-1].Do); follows {
				at = last.Until
			}
		}
		open := *rec.Scenario
		open.For = at + 24*time.Hour // the parser wants a step to lie within the run
		c, err := q.parse(line, story.Of(rec.Recording).At(at), &open)
		if err != nil {
			return nil, rec, fmt.Errorf("%s: %w", words.Quoted(line), err)
		}
		c.At, c.Follows = at, follows
		steps, a.Commands = append(steps, c.Step(steps)), append(a.Commands, Command{c.Line, at - whatif.Asked})
		if rec, err = play(ctx, base, steps, q.Seed); err != nil {
			return nil, rec, err
		}
	}
	return steps, rec, nil
}

func isKubectl(do scenarios.Action) bool {
	_, is := do.(scenarios.Kubectl)
	return is
}

// parse reads one command.
func (q *Question) parse(line string, scene *story.Scene, s *scenarios.Scenario) (c fork.Command, err error) {
	line = withUsualFlags(strings.TrimSpace(line))
	bare := strings.TrimPrefix(line, "kubectl ")
	do, _ := cmdline.ParseIn(bare, s.Kinds()) // the terminal's parser words the error
	var files []string
	switch do := do.(type) {
	case cmdline.Apply:
		files = do.Files
	case cmdline.Delete:
		files = do.Files
	}
	if len(files) == 0 {
		c, err = command.Parse(line, scene, s)
	} else {
		c.Do, err = q.withFiles(bare, do, files, s)
	}
	if k, is := c.Do.(scenarios.Kubectl); is && err == nil { // as it was completed, and without its secrets
		if c.Line = kubecmd.Written(k).For(s.CommandContext()).String(); c.Last > 0 {
			c.Line += " for " + c.Last.String()
		}
	}
	return c, err
}

// withUsualFlags completes "drain NODE" as everybody who drains a real node does. After the word kubectl, a command is played as it is.
func withUsualFlags(line string) string {
	rest, drains := strings.CutPrefix(line, "drain ")
	if !drains {
		return line
	}
	rest, length, _ := strings.Cut(rest, " for ")
	for _, flag := range []string{"--ignore-daemonsets", "--delete-emptydir-data"} {
		if !slices.ContainsFunc(strings.Fields(rest), func(word string) bool { return strings.HasPrefix(word, flag) }) {
			rest += " " + flag
		}
	}
	if length != "" {
		rest += " for " + length
	}
	return "drain " + rest
}

// withFiles reads a kubectl command with the files that it names.
func (q *Question) withFiles(line string, do cmdline.Command, files []string, s *scenarios.Scenario) (scenarios.Action, error) {
	given, err := scenarios.GiveManifests(files, false, q.Stdin)
	if err != nil {
		return nil, err
	}
	if apply, is := do.(cmdline.Apply); is { // a directory stands for its files
		named := cmdline.Context(line)
		line = apply.Verb
		for _, file := range given.Files {
			line += " -f " + Quote(file.Name)
		}
		if named != "" {
			line += " --context " + Quote(named)
		}
		if apply.Namespace != "" {
			line += " -n " + apply.Namespace
		}
	}
	steps, err := scenarios.ParseStepWith(s, "{at: 0s, kubectl: "+strconv.Quote(line)+"}", given)
	if problems, is := errors.AsType[scenarios.Problems](err); is && problems[0].Pos.File == "step" { // which the user has not written
		return nil, errors.New(strings.TrimSuffix(fmt.Sprintf("%s: %v", problems[0].What, problems[0].Cure), ": "))
	} else if err != nil {
		return nil, err
	}
	return steps[0].Do, nil
}

// Quote returns an argument that the shell has unquoted as one word of a command.
func Quote(word string) string {
	switch {
	case word != "" && !strings.ContainsAny(word, " \t\"'"):
		return word
	case strings.Contains(word, "'"):
		return strconv.Quote(word)
	}
	return "'" + word + "'"
}

// Lines returns the commands in the arguments of a program: its words with "&&" between commands, or a quoted command in each.
func Lines(args []string) (lines []string) {
	if len(args) == 0 {
		return nil
	}
	quoted := strings.Contains(args[0], " ")
	var all []string
	for i, arg := range args {
		switch {
		case !quoted:
			arg = Quote(arg)
		case i > 0 && arg != "&&" && args[i-1] != "&&" && !strings.HasPrefix(arg, "-") && strings.Contains(arg, " "):
			all = append(all, "&&")
		}
		all = append(all, arg)
	}
	return command.Split(strings.Join(all, " "))
}
