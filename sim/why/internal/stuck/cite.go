package stuck

import (
	"strings"

	"statefulsim/sim/view/inspect"
)

// citation is the general rule that the Rule of a finding begins with.
type citation struct {
	rule    string
	length  int    // of that beginning, with the words that lead on to the specifics
	Instead string // stands for those words if the specifics are shown alone
}

// Cite makes Rule a general rule, a joint such as ", but ", and the specifics of the case. Further specifics may be appended.
func (f *Finding) Cite(general inspect.Rule, joint, specifics string) {
	f.Rule, f.Cited = general.Text+joint+specifics, citation{rule: general.Text + ".", length: len(general.Text + joint)}
}

// Overrule replaces Rule, which may have begun with a general rule.
func (f *Finding) Overrule(rule string) { f.Rule, f.Cited = rule, citation{} }

// Apart returns the general rule that Rule begins with, and the specifics of this case. Either may be empty.
func (f *Finding) Apart() (rule, here string) {
	if f.Cited.rule == "" || f.Cited.length > len(f.Rule) {
		return "", f.Rule
	}
	return f.Cited.rule, capitalized(strings.TrimSpace(f.Cited.Instead + f.Rule[f.Cited.length:]))
}
