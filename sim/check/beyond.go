package check

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/view/inventory"
)

// mayEnd reports whether a server is told something of which nobody here knows all that it understands.
func (b *baseScenario) mayEnd() bool {
	return slices.ContainsFunc(b.Sets, func(s rules.Set) bool {
		c := rules.MainContainer(&s)
		program := b.Program(&s)
		return s.Replicas > 0 && s.Operated() == nil && program != nil && program.Profile.Flags == "" && len(c.Args)+len(c.Env)+len(c.EnvFrom) > 0
	})
}

// beyond is what the card says nothing about, so nobody takes its silence for praise.
func (b *baseScenario) beyond(covered inventory.List) (all []string) {
	// These have advice, an assumption and a question.
	told := []inventory.Reason{inventory.Refused, inventory.UnpulledImage, inventory.UnreadSettings}
	for _, e := range covered.AtLeast(inventory.Note).Without(told...) {
		all = append(all, e.String())
	}
	var programs []string
	for i := range b.Sets {
		c := rules.MainContainer(&b.Sets[i])
		if program := b.Program(&b.Sets[i]); program != nil && b.Sets[i].Replicas > 0 && !slices.Contains(programs, program.Called(c.Image)) {
			programs = append(programs, program.Called(c.Image))
		}
	}
	settings := "the servers' start scripts and what they do with the settings"
	switch len(programs) {
	case 0:
	case 1:
		settings = "the settings of " + programs[0] + ", its start scripts and whether its version is still maintained"
	default:
		settings = "the settings of " + words.And(programs) + ", their start scripts and whether their versions are still maintained"
	}
	rest := ""
	if b.mayEnd() {
		rest = "; any other mistake can still keep a server from starting, whatever the drills say"
	}
	return append(all,
		settings+": sim looks only for well-known mistakes"+rest,
		"whether memory, CPU, disks and storage type suit your data and your load; how long data is kept",
		"passwords, certificates, access rights, and whether network policies let your applications in",
	)
}
