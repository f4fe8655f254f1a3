// Package reproduce says what it takes to repeat a run: the command, and the build of the program.
package reproduce

import (
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/redact/secret"
)

// Run returns the words of the command that repeats a run. named is the file or the built-in scenario from which s was loaded with the choice.
// If s wraps manifests, more has the further arguments that they were read with.
func Run(named string, seed uint64, c scenarios.Choice, s *scenarios.Scenario, more ...string) []string {
	words := slices.Concat([]string{"sim", "run", named}, more, []string{"--seed", strconv.FormatUint(seed, 10)})
	for _, set := range c.Set {
		if path, value, _ := strings.Cut(set, "="); s.Secrets.Has(strings.Trim(value, `"' `)) || s.Secrets.Document(value, false) != value {
			set = path + "=" + secret.Mask
		}
		words = append(words, "--set", set)
	}
	if len(c.Kubernetes) > 0 {
		words = append(words, "--kubernetes", s.Kubernetes.Number())
	}
	if s.Variant != "" {
		words = append(words, "--variant", s.Variant)
	}
	return words
}

// Why returns the command that explains the run of another, which has no flags about alerts.
func Why(run []string) string { return Quoted(append([]string{"sim", "why"}, run[2:]...)) }

// Quoted joins words into a command line, quoted for a shell.
func Quoted(words []string) string { return cmdline.Line(words) }

// setting matches an argument path=value of --set, and a value that is a small number, a duration or a switch.
var setting = lazy.Regexp(`(?s)^((?:--set=)?([^=]*)=)(?:(\d{1,3}(?:\.\d+)?(?:ms|s|m|h)?|true|false)|.*)$`)

// Public returns arguments for a report that others will read. Without the scenario nothing tells which values of --set are secrets, so it
// masks all that could be.
func Public(args []string) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		if parts := setting.FindStringSubmatch(arg); parts != nil && (strings.HasPrefix(arg, "--set=") || i > 0 && args[i-1] == "--set") {
			if parts[3] == "" || strings.HasPrefix(parts[2], "Secret/") {
				args[i] = parts[1] + secret.Mask
			}
		}
	}
	return args
}
