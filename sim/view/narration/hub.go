package narration

import (
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
)

// tellOtherCluster tells that another cluster has gone out of reach of an add-on, or is back.
func (t *teller) tellOtherCluster(e *record.Event) {
	tool := string(t.Rec.Scenario.Hub.Tool)
	switch e.Reason {
	case trace.ReasonLeaseEnded:
		t.say(e, Warn, "The lease of ", ref(e.Name), " ends, so clusterset.local no longer leads to its pods")
	case trace.ReasonLeaseRenewed:
		t.say(e, Good, "The lease of ", ref(e.Name), " is renewed, so clusterset.local leads to its pods again")
	case trace.ReasonClusterNotReady:
		t.say(e, Warn, tool, " marks ", ref(e.Name), " as not ready, so that cluster keeps what it has")
	case trace.ReasonClusterReady:
		t.say(e, Good, tool, " reaches ", ref(e.Name), " again, and sends what it has missed")
	}
}

// copying words a step that copies a claim, without who takes it.
func copying(a lang.CopyClaim) string {
	if a.Retain {
		return "copies the claim " + a.Claim + " and its volume to " + a.To + ", and sets the original to Retain"
	}
	return "copies the claim " + a.Claim + " and its volume to " + a.To
}

// division words that Karmada has cut a database into several.
func (t *teller) division() fact {
	for _, d := range why.Divided(t.Rec) {
		return fact{tone: Bad, text: "Karmada split " + d.Set.Name + " into " + words.Count(len(d.Clusters), "database") + " that share no data", harm: words.Count(len(d.Clusters), "separate database")}
	}
	return fact{}
}

// erasedElsewhere words that another cluster has deleted the disk of a volume.
func (t *teller) erasedElsewhere() fact {
	for i := 0; i < len(t.Rec.Events) && t.Rec.All != nil; i++ {
		if erased, is := t.Rec.Events[i].Data.(trace.Erased); is {
			return fact{tone: Bad, text: "The disk of a volume is gone: " + erased.By + " erased it by its reclaim policy", harm: "data erased"}
		}
	}
	return fact{}
}
