package rules

import (
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
)

// The option operator in the words of --runs, and the keys in it.
var (
	operatorOption = lazy.Regexp(`,operator=(\{[^}]*\}|[\w-]*)`)
	operatorPreset = lazy.Regexp(`(?:^|preset: *)([\w-]+)`)
	operatorBudget = lazy.Regexp(`budget: *(\w+)`)
)

// HasOperator reports whether an operator updates and scales the set.
func (s *Set) HasOperator() bool { return operatorOption.MatchString(s.Runs) }

// getsBudget reports whether the set's operator creates a budget for it.
func (s *Set) getsBudget() bool {
	option := operatorOption.FindStringSubmatch(s.Runs)
	if option == nil {
		return false
	}
	if budget := operatorBudget.FindStringSubmatch(option[1]); budget != nil {
		return budget[1] != lang.BudgetNone
	}
	preset := operatorPreset.FindStringSubmatch(option[1])
	return preset == nil || lang.DefaultOperator(preset[1]).Budget != lang.BudgetNone
}
