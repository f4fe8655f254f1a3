package cmdline

import (
	"strings"

	"statefulsim/controller/words"
)

// Contexts is kubectl config get-contexts, or with Current kubectl config current-context.
type Contexts struct{ Current bool }

func (Contexts) command() {}

func parseConfig(args input) (Command, error) {
	switch line := strings.Join(args.words, " "); {
	case line == "get-contexts", line == "current-context":
		return Contexts{Current: line == "current-context"}, nil
	case strings.HasPrefix(line, "use"):
		return nil, wrongf("add --context to each command, or in: to the step", "kubectl config use-context is not simulated: each step has a terminal of its own")
	default:
		return nil, wrongf("config get-contexts, or config current-context", "kubectl config %s is not simulated", words.Quoted(line))
	}
}

// Context returns the value of a command line's flag --context, or "".
func Context(line string) string {
	args, _ := Words(line)
	context, _, _ := cutContext(args)
	return context
}

// cutContext separates the flag --context from the other words. Every command has it, before or after its verb.
func cutContext(args []string) (context string, rest []string, err error) {
	for i := 0; i < len(args); i++ {
		name, text, joined := strings.Cut(args[i], "=")
		if name != "--context" {
			rest = append(rest, args[i])
			continue
		}
		if !joined && i+1 < len(args) {
			i++
			text = args[i]
		}
		if context = text; context == "" {
			return "", nil, wrongf("--context west", "the flag --context needs a value")
		}
	}
	return context, rest, nil
}
