package parser

import (
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// operator refuses options of an operator that do not fit its database. n is the mapping of the process.
func (r *reader) operator(n *source.Node, p *lang.Process) {
	at, o := n.Get("operator"), p.Operator
	if at == nil {
		return
	}
	if (o.Budget == lang.BudgetPrimary || o.Budget == lang.BudgetRoles) && !p.Leads() {
		r.Wrong(at, "this operator keeps a budget for the primary, but "+p.Name()+" has none", "choose another operator, or add budget: one to its options")
	}
	if o.ScaleDown == lang.ScaleDownDrainFirst && p.Is().Divides && !slices.Contains([]string{"kafka", "elasticsearch", "opensearch"}, p.Preset) {
		r.Wrong(at, "scaleDown: drainFirst is simulated only for kafka, elasticsearch and opensearch, not for "+p.Name(),
			"write scaleDown: whenEmpty, and move the data with an admin step")
	}
	if old := n.Get("switchover"); old != nil && p.Kind == lang.Replicated {
		r.Wrong(old, "switchover does not apply to a set with the key operator", "write operator: {drain: switchover} or {drain: none}")
	}
}
