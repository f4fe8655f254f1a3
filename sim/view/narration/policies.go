package narration

import (
	"statefulsim/controller/words"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/sim/trace"
)

// tellPolicies tells whom NetworkPolicies keep from whom, once for each pair.
func (t *teller) tellPolicies() {
	told := map[[3]string]bool{}
	for i := range t.Rec.Events {
		e := &t.Rec.Events[i]
		v, is := e.Data.(policy.Verdict)
		if !is || e.Kind != trace.KindConnection {
			continue
		}
		from, to := v.From.Name, v.To.Name
		pair := [3]string{v.Policy(), min(from, to), max(from, to)}
		if told[pair] {
			continue
		}
		told[pair] = true
		blocks := v.Policy() + words.Plural(len(v.By), " blocks ", " block ")
		switch v.To.Is {
		case policy.DNS:
			t.sayOf(e, Warn, ref(from), phrase{before: blocks + "the DNS queries of "})
		case policy.APIServer, policy.LockStore:
			t.sayOf(e, Warn, ref(from), phrase{before: blocks + "new connections from ", one: " to " + to})
		default:
			t.sayOf(e, Warn, ref(to), phrase{before: blocks + "new connections from " + from + " to "})
		}
	}
}
