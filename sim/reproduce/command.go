// Package reproduce says what it takes to repeat a run: the command, and the build of the program.
package reproduce

import (
	"regexp"
	"strconv"
	"strings"

	"statefulsim/scenarios"
)

// Run returns the words of the command that repeats a run. named is the file or the built-in scenario from which s was loaded with the choice.
func Run(named string, seed uint64, c scenarios.Choice, s *scenarios.Scenario) []string {
	words := []string{"sim", "run", named, "--seed", strconv.FormatUint(seed, 10)}
	for _, set := range c.Set {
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

var needsNoQuotes = regexp.MustCompile(`^[-A-Za-z0-9_./:=@%+,]+$`)

// Quoted joins words into a command line, quoted for a shell.
func Quoted(words []string) string {
	all := make([]string, len(words))
	for i, word := range words {
		if all[i] = word; !needsNoQuotes.MatchString(word) {
			all[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(all, " ")
}
