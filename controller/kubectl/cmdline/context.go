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

// UnknownContext stands for the context of a real cluster whose name sim does not know. A shell refuses a command with it until the
// reader sets the variable. A plain $CONTEXT would not do: kubectl takes an empty --context for the current one.
const UnknownContext = "${SIM_CONTEXT:?}"

// ContextHint says how to run commands that have UnknownContext.
const ContextHint = "The input does not name its kubeconfig context. Before you paste a command, run: export SIM_CONTEXT=NAME"

// Program returns how a command for a context begins in a shell. The context "" is left out.
func Program(context string) string {
	switch context {
	case "":
		return "kubectl"
	case UnknownContext:
		return `kubectl --context "` + UnknownContext + `"`
	}
	return "kubectl --context " + Line([]string{context})
}

// NeedsContext reports whether a printed command has UnknownContext.
func NeedsContext(command string) bool {
	return strings.Contains(command, Program(UnknownContext))
}
