package upgrade

import (
	"fmt"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/whatif"
)

// Command is a command of a plan. In JSON it is its line for a shell.
type Command struct{ kubecmd.Command }

// MarshalText implements encoding.TextMarshaler.
func (c Command) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// commands returns a line for the cluster of the rehearsal.
func (r *rehearsal) commands(line kubecmd.Line) (all []Command) {
	for _, c := range line.For(r.dump.CommandContext()) {
		all = append(all, Command{c})
	}
	return all
}

// typed returns the fix that is some commands.
func typed(commands []Command) (f fix.Fix) {
	for _, c := range commands {
		f = f.Then(fix.Typed(kubecmd.Line{c.Command}))
	}
	return f
}

// after returns a trial that begins with some changes.
func (r *rehearsal) after(changes []*Change) *try.Trial {
	t := try.New(r.base, whatif.Asked)
	t.Typing = time.Second // an assumption
	for _, c := range changes {
		t.Apply(c.fix)
	}
	return t
}

// byProvider returns the trial of the provider's upgrade after some changes.
func (r *rehearsal) byProvider(changes []*Change) *try.Trial {
	return r.after(changes).Then(scenarios.Step{Name: "upgrade-1", Do: r.step})
}

// trial returns the trial of a whole plan, and the index of the first step of each wave.
func (p *planner) trial(plan *Plan) (t *try.Trial, waveAt []int) {
	var joins []fix.Fix
	for i, like := range plan.NewNodes {
		joins = append(joins, fix.ByHand("", lang.JoinNode{Name: fmt.Sprintf("%s-new-%d", like, i+1), Like: like}))
	}
	t = p.after(plan.First).Apply(joins...).Apply(typed(plan.Cordon))
	for _, w := range plan.Waves {
		waveAt = append(waveAt, len(t.Scenario.Steps))
		wave := typed(w.Commands)
		if p.Provider.inPlace() {
			restart := fix.ByHand("", lang.RestartKubelet{Target: targetOf(w.Nodes)})
			wave = wave.Settling(sim.KubeletUpgrade).Then(restart)
		}
		t.Apply(wave.Then(typed(w.Uncordon), typed(plan.Wait)))
	}
	if !p.Provider.inPlace() {
		t.Apply(fix.ByHand("", lang.DeleteMachine{Target: targetOf(namesOf(p.nodes()))}))
	}
	for _, c := range plan.First {
		t.Apply(c.fix.Undoing())
	}
	return t, waveAt
}
