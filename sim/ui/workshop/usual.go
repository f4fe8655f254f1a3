package workshop

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/yaml"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/source"
)

// Usual returns the usual wrong solution that a failed solution is an example of, or nil. It has the same changes or a line like them, and perhaps
// others, and it fails in the same way. When its steps happen does not matter.
func Usual(ctx context.Context, task *lang.Task, solution *scenarios.Scenario, failed *Verdict) (*lang.Attempt, error) {
	if failed.Failed == nil && failed.drill == nil {
		return nil, nil
	}
	theirs := changes(task.Trap, solution)
	for i := range task.Wrong {
		wrong := &task.Wrong[i]
		if usual := changes(task.Trap, wrong.Run); len(usual) == 0 || !contains(theirs, usual) && !adds(theirs, wrong.Like) {
			continue
		}
		v, err := CheckSeed(ctx, wrong.Run, max(failed.seed, 1))
		if err != nil {
			return nil, err
		}
		v.Why = append(misplaced(task, wrong.Run), v.Why...)
		if slices.Equal(names(v), names(failed)) {
			return wrong, nil
		}
	}
	return nil, nil
}

func names(v *Verdict) (names []string) {
	for _, f := range v.Why {
		names = append(names, f.What)
	}
	return names
}

// changes returns how often each line is in one scenario more often than in another. What is missing counts as negative.
func changes(from, to *scenarios.Scenario) map[string]int {
	changed := lines(to)
	for line, n := range lines(from) {
		changed[line] -= n
	}
	maps.DeleteFunc(changed, func(_ string, n int) bool { return n == 0 })
	return changed
}

func contains(all, some map[string]int) bool {
	for line, n := range some {
		if all[line] != n {
			return false
		}
	}
	return true
}

// adds reports whether a new line matches a pattern, which may be nil.
func adds(changed map[string]int, like *regexp.Regexp) bool {
	for line, n := range changed {
		if n > 0 && like != nil && like.MatchString(line) {
			return true
		}
	}
	return false
}

// lines returns how often each line is in a scenario, written without the names and the times of its steps.
func lines(s *scenarios.Scenario) map[string]int {
	timeless := *s
	timeless.Steps = slices.Clone(s.Steps)
	for i := range timeless.Steps {
		timeless.Steps[i] = lang.Step{Do: s.Steps[i].Do}
	}
	var b strings.Builder
	_ = printer.Write(&b, &timeless) // a strings.Builder never fails
	found := map[string]int{}
	for line := range strings.SplitSeq(b.String(), "\n") {
		found[line]++
	}
	for _, line := range alertLines(s) {
		found[line]++
	}
	return found
}

// alertLines returns each alerting rule as "EXPRESSION for DURATION". In a file the two are on different lines, and "for: 0s" alone does not say
// which rule it is about.
func alertLines(s *scenarios.Scenario) (all []string) {
	for _, f := range s.Alerts.Rules {
		var file struct {
			Groups []struct{ Rules []struct{ Expr, For string } }
		}
		_ = yaml.Unmarshal(source.ToUTF8(f.Data), &file) // rules of another shape are compared by their text alone
		for _, group := range file.Groups {
			for _, rule := range group.Rules {
				wait, err := time.ParseDuration(cmp.Or(rule.For, "0s"))
				if err == nil {
					all = append(all, strings.Join(strings.Fields(rule.Expr), " ")+" for "+wait.String())
				}
			}
		}
	}
	return all
}
