package member

import (
	"maps"
	"slices"

	"statefulsim/sim/internal/workload"
)

// Copy answers with what the member has.
func (n *Node) Copy(answer workload.Reply) {
	answer(workload.Copy{Rows: n.protocol.History(), Position: workload.Position{Term: n.state.Term, Index: n.state.Applied}, Standby: n.Options.Leads() && !n.primary}, nil)
}

// Load writes the rows of a copy as a client would, one register after the other.
func (n *Node) Load(c workload.Copy, answer workload.Reply) {
	keys := slices.Sorted(maps.Keys(c.Rows))
	var load func(at int)
	load = func(at int) {
		for at < len(keys) && len(c.Rows[keys[at]]) == 0 {
			at++
		}
		if at == len(keys) {
			answer(workload.Loaded{Created: len(keys)}, nil)
			return
		}
		open := len(c.Rows[keys[at]])
		for _, value := range c.Rows[keys[at]] {
			n.Serve(workload.Write{Key: keys[at], Value: value}, func(_ any, err error) {
				if err != nil {
					answer(nil, err)
				} else if open--; open == 0 {
					load(at + 1)
				}
			})
		}
	}
	load(0)
}
