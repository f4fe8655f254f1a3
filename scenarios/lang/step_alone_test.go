package lang_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// TestStepsAreReadAlone parses each step of the embedded scenarios by itself, and adds it to the steps before it.
func TestStepsAreReadAlone(t *testing.T) {
	for _, summary := range scenarios.All() {
		runs, err := scenarios.Find(summary.Name)
		require.NoError(t, err)
		for _, s := range runs {
			for i, step := range s.Steps {
				before := *s
				before.Steps = s.Steps[:i]
				if slices.ContainsFunc(s.Steps[i:], func(later scenarios.Step) bool { return slices.Contains(step.Follows, later.Name) }) { // one that a variant adds
					before.Steps = slices.Concat(s.Steps[:i], s.Steps[i+1:])
				}
				if k, is := step.Do.(scenarios.Kubectl); is && len(k.Files) > 0 {
					continue // the files are next to the scenario
				}
				read, err := scenarios.ParseStep(&before, step.String())
				require.NoError(t, err, "%s: %s", s.Name, step)
				require.Len(t, read, 1)
				if strings.HasPrefix(step.Name, "step ") { // a file counts a sequence as one step, and a run counts its parts
					read[0].Name = step.Name
				}
				require.Equal(t, essence(reflect.ValueOf(step)), essence(reflect.ValueOf(read[0])), "%s: %s", s.Name, step)
			}
		}
	}
}

func TestStepThatDoesNotFit(t *testing.T) {
	s, err := scenarios.Single(scenarios.Find("primary-crash"))
	require.NoError(t, err)
	for text, want := range map[string]string{
		"{at: 1s, kill: mysql-7}":                "step:1:16: there is never a pod named \"mysql-7\"",
		"{at: 1s, kil: mysql-0}":                 "did you mean \"kill\"?",
		"{at: 1s, kubectl: delete pod mysql-9}":  "there is never a pod named \"mysql-9\"",
		"{at: 1s, heal: cut}":                    "no step is named \"cut\"",
		"{at: 1s, kill: mysql-0}\n---\n{at: 2s}": "this is not one step",
		"":                                       "this is not one step",
		"{at: 1s":                                "this is not YAML",
		"{at: 24h, kill: mysql-0}":               "the run ends at",
		"{name: a, sequence: []}":                "does not say when it begins",
		strings.Repeat("[", 5000):                "nested more than 100 deep",
	} {
		_, err := scenarios.ParseStep(s, text)
		require.ErrorContains(t, err, want, text)
	}
}
